import type { ReactNode } from "react"
import { useText } from "./text.ts"

const warnedMinutes = [1, 5, 10, 30]

/** The latest warning that is due, in minutes, or undefined while there is plenty of time. */
export const warningMinutes = (secondsLeft: number): number | undefined =>
  warnedMinutes.find((minutes) => secondsLeft <= minutes * 60)

/** Tells a screen reader that the clock runs, and when little time is left. The timer itself is silent. */
export function TimeWarning({ minutes }: { readonly minutes: number | undefined }): ReactNode {
  const t = useText()
  return (
    <output className="sr-only">
      {minutes === undefined ? t("time>clockRuns") : t("time>littleTime", { count: minutes })}
    </output>
  )
}
