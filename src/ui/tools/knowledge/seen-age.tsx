import type { ReactNode } from "react"
import type { Seen } from "../../../worker/protocol/knowledge.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { ageText } from "../../platform/time.ts"

/** How long ago a command showed an object. */
export function SeenAge({
  seen,
  className = "text-tiny",
}: {
  readonly seen: Seen
  readonly className?: string
}): ReactNode {
  const t = useText()
  const age = useWorld(({ now }) => ageText(Math.max(0, now - seen.at)))
  return (
    <span className={`whitespace-nowrap text-muted ${className}`} data-testid="seen" data-stale={seen.stale}>
      {t(seen.stale ? "knowledge>stale" : "knowledge>seen", { age })}
    </span>
  )
}
