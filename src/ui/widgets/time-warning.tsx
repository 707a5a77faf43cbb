import { useState, type ReactNode } from "react"
import { useText } from "./text.ts"

const warnedMinutes = [1, 5, 10, 30]

/** The latest warning that is due, in minutes, or undefined while there is plenty of time. */
export const warningMinutes = (secondsLeft: number): number | undefined =>
  warnedMinutes.find((minutes) => secondsLeft <= minutes * 60)

interface Props {
  readonly minutes: number | undefined
  /** What it says until the next warning is due. */
  readonly atFirst?: string
}

/** Tells a screen reader when little time is left. The timer itself is silent. */
export function TimeWarning({ minutes, atFirst }: Props): ReactNode {
  const t = useText()
  // A warning that was due from the start would overstate the time.
  const [initial] = useState(minutes)
  const isDue = minutes !== undefined && minutes !== initial
  // An empty `output` would be read as "status bar".
  return (
    <span aria-live="polite" className="sr-only" data-unspoken>
      {isDue ? t("time>littleTime", { count: minutes }) : atFirst}
    </span>
  )
}
