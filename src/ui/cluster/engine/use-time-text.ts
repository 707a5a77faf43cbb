import { useMemo } from "react"
import { clockText, elapsedText, type TimeText } from "../../platform/time.ts"
import { useWorld } from "./world.ts"

/** Writes the time since the start or, in an incident, the time of day, which its alerts, graphs and commits have. */
export function useTimeText(): TimeText {
  const epoch = useWorld(({ booted, scenarioRun }) => (scenarioRun?.hasPast ? booted?.epochMicros : undefined))
  return useMemo(() => (epoch === undefined ? elapsedText : (at) => clockText(epoch, at)), [epoch])
}
