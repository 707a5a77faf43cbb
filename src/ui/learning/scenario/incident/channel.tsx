import type { ReactNode } from "react"
import type { Micros } from "../../../../core/base/time.ts"
import { useText } from "../../../widgets/text.ts"
import { TextWithCode } from "../../../widgets/text-with-code.tsx"
import { TimeLink } from "../time-link.tsx"

/** A message has no time until the past has been simulated. */
type Messages = readonly { readonly at?: Micros; readonly text: string }[]

/** More would push the goals out of view. */
const unfoldedMax = 4

/** What colleagues have said, newest first, so that the report is next to the alert. */
export function Channel({ messages }: { readonly messages: Messages }): ReactNode {
  const t = useText()
  const earlier = messages.slice(0, -unfoldedMax)
  return (
    <section
      aria-label={t("scenario>said")}
      hidden={messages.length === 0}
      className="grid gap-1 text-body"
      data-testid="channel"
    >
      <div aria-live="polite">{listOf(messages.slice(-unfoldedMax))}</div>
      {earlier.length > 0 && (
        <details>
          <summary className="cursor-pointer text-small leading-6 text-muted hover:text-text">
            {t("incident>earlier", { count: earlier.length })}
          </summary>
          {listOf(earlier)}
        </details>
      )}
    </section>
  )
}

const listOf = (messages: Messages): ReactNode => (
  <ul className="grid gap-1.5">
    {messages.toReversed().map(({ at, text }) => (
      <li key={`${at} ${text}`} className="flex items-baseline gap-2">
        {at === undefined ? (
          <span aria-hidden="true" className="shrink-0 font-mono text-tiny text-muted">
            ··:··:··
          </span>
        ) : (
          <TimeLink at={at} />
        )}
        <span className="min-w-0 wrap-anywhere">
          <TextWithCode text={text} />
        </span>
      </li>
    ))}
  </ul>
)
