import { Check, Copy } from "lucide-react"
import { memo, useState } from "react"
import { withoutManagedFields } from "../../../core/base/managed-fields.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { useText } from "../../widgets/text.ts"
import { yamlLines, yamlText, type Token } from "../../tools/editor/object-yaml.ts"
import { tryCopy } from "../../cluster/engine/try-copy.ts"

const tokenClasses: Readonly<Record<Token["type"], string>> = {
  key: "text-accent",
  text: "",
  number: "font-medium",
  word: "font-medium italic",
  mark: "text-muted",
}

/** Read-only YAML with subtle highlighting. */
export const YamlView = memo(function YamlView({
  object,
  name,
}: {
  readonly object: JsonObject
  readonly name: string
}) {
  const t = useText()
  const [copied, setCopied] = useState(false)
  const shown = withoutManagedFields(object)
  const Icon = copied ? Check : Copy
  const copy = async (): Promise<void> => {
    setCopied(await tryCopy(yamlText(shown)))
    setTimeout(() => setCopied(false), 1500)
  }
  return (
    <div className="relative">
      <button
        type="button"
        className="absolute top-1.5 right-1.5 inline-flex items-center gap-1 rounded bg-surface px-1.5 py-0.5 text-small text-muted hover:bg-hover hover:text-text"
        onClick={() => void copy().catch(() => setCopied(false))}
      >
        <Icon size={13} aria-hidden="true" />
        {t(copied ? "panel>copied" : "panel>copy")}
      </button>
      {/* Long lines scroll horizontally, so the box is focusable for keyboard users. */}
      <pre
        translate="no"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        aria-label={t("panel>yamlOf", { name })}
        data-testid="yaml"
        className="overflow-x-auto rounded-card border border-line bg-surface p-2.5 leading-[17px]"
      >
        {yamlLines(shown).map((tokens, line) => (
          <code key={line} className="block min-h-[17px]">
            {tokens.map(({ type, text }, i) => (
              <span key={i} className={tokenClasses[type]}>
                {text}
              </span>
            ))}
          </code>
        ))}
      </pre>
    </div>
  )
})
