import type { ReactNode } from "react"
import { useText } from "../../../widgets/text.ts"
import type { TallySpan } from "../layout/content.ts"
import { useScene } from "../scene.ts"

/** A count above this has its thousands abbreviated, so that it keeps to its room. */
const exactMax = 9_999

/** How many of a source's requests were served, or lost. */
export function Tally({ span: { source, outcome, width, size } }: { readonly span: TallySpan }): ReactNode {
  const t = useText()
  const count = useScene(({ diagram }) => diagram.tallies?.[source]?.[outcome] ?? 0)
  const number = count > exactMax ? `${Math.floor(count / 1_000)}k` : count
  // Losses that have ended are not red, or they would be blamed on whatever happens next.
  const isLosing = useScene(
    ({ diagram }) => diagram.visits?.sources.find(({ id }) => id === source)?.lost !== "earlier",
  )
  const tone =
    count === 0 ? "text-muted" : outcome === "lost" && isLosing ? "font-semibold text-problem" : "font-medium"
  return (
    <span
      className={`shrink-0 text-center ${tone}`}
      style={{ minWidth: width, fontSize: size }}
      data-testid={`${outcome}-${source}`}
      data-count={count}
    >
      {t(`views>source>${outcome}`, { number })}{" "}
    </span>
  )
}
