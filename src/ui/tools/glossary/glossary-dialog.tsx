import { X } from "lucide-react"
import { useState, type ReactNode } from "react"
import { useText } from "../../widgets/text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import { Window } from "../../widgets/window.tsx"
import { searchGlossary } from "./find.ts"
import { closeDialog } from "../../view-state/settings.ts"

/** The searchable list of all terms. */
export function GlossaryDialog(): ReactNode {
  const t = useText()
  const [query, setQuery] = useState("")
  const entries = searchGlossary(query)
  return (
    <Window
      title={t("glossary>title")}
      className="flex h-150 w-[min(620px,calc(100vw-24px))] flex-col"
      testId="glossary"
      close={closeDialog}
    >
      <input
        type="search"
        value={query}
        aria-label={t("glossary>search")}
        placeholder={t("glossary>search")}
        className="mt-3 rounded-card border border-line bg-canvas px-2.5 py-1.5 placeholder:text-muted"
        onChange={(event) => setQuery(event.currentTarget.value)}
      />
      <IconButton icon={X} label={t("help>close")} className="absolute top-3 right-4" onClick={closeDialog} />
      <output className="py-2 text-small text-muted">{t("glossary>count", { count: entries.length })}</output>
      <dl key={query} className="min-h-0 overflow-y-auto">
        {entries.map(({ id, term, definition, url }) => (
          <div key={id} className="border-t border-line py-2 pr-2">
            <dt className="font-semibold">{term}</dt>
            <dd>
              {definition}{" "}
              <a
                href={url}
                target="_blank"
                rel="noreferrer"
                className="text-small whitespace-nowrap text-accent underline underline-offset-2"
              >
                {t("glossary>docs")}
              </a>
            </dd>
          </div>
        ))}
      </dl>
    </Window>
  )
}
