import type { ReactNode } from "react"
import { useWorld } from "../../cluster/engine/world.ts"
import { spanText } from "../../platform/time.ts"
import { useText } from "../../widgets/text.ts"

interface Props {
  readonly dueAt: number
  readonly title: string | undefined
}

/** The time until the scenario's step that a goal waits for. */
export function Countdown({ dueAt, title }: Props): ReactNode {
  const t = useText()
  const left = useWorld(({ now }) => Math.ceil((dueAt - now) / 1_000_000) * 1_000_000)
  const event = title ?? t("lesson>check>openingStep")
  return (
    <span role="timer" aria-live="off" className="tabular-nums">
      {left > 0
        ? t("lesson>check>countdown", { event, time: spanText(t, left) })
        : t("lesson>check>imminent", { event })}
    </span>
  )
}
