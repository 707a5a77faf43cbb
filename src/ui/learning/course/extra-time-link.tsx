import { useId, useState, type ReactNode } from "react"
import { parseTimeFactor, timeFactorMax } from "../../../core/base/time-factor.ts"
import { LinkField } from "../../widgets/link-field.tsx"
import { useText } from "../../widgets/text.ts"
import { extraTimeParameter } from "../../navigation/extra-time-parameter.ts"

/** Offers an instructor the variant of a link that gives one student extra time. `link` has a query. */
export function ExtraTimeLink({ link }: { readonly link: string }): ReactNode {
  const t = useText()
  const [typed, setTyped] = useState("1.5")
  const hint = useId()
  const factor = parseTimeFactor(typed)
  return (
    <details className="w-full text-small" data-testid="extra-time-offer">
      <summary className="cursor-pointer py-1 text-muted hover:text-text">{t("extraTime>link>title")}</summary>
      <label className="mt-1 flex items-center gap-2">
        {t("extraTime>link>factor")}
        <input
          type="number"
          min={1}
          max={timeFactorMax}
          step="any"
          value={typed}
          aria-invalid={factor === undefined}
          aria-describedby={hint}
          onChange={({ currentTarget }) => setTyped(currentTarget.value)}
          className="w-20 rounded-card border border-line-strong bg-canvas px-2 py-1 text-right tabular-nums"
        />
      </label>
      <p id={hint} aria-live="polite" className={`mt-1.5 ${factor === undefined ? "text-failed" : "text-muted"}`}>
        {factor === undefined ? t("extraTime>rule", { max: timeFactorMax }) : t("extraTime>link>about")}
      </p>
      {factor !== undefined && (
        <LinkField
          link={link.replace(/#|$/, `&${extraTimeParameter}=${factor}$&`)}
          label={t("extraTime>link>label")}
          isPrimary={false}
          testId="extra-time"
        />
      )}
    </details>
  )
}
