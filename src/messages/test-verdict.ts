// The two sentences that sum up the test of a manifest.
import type { Text } from "./format.ts"
import type { GateState } from "../worker/protocol/path.ts"
import type { Choices, ListedAssumption, StartReport, Symptom } from "../worker/protocol/start-test.ts"

const hasGate = ({ tracks }: StartReport, expected: GateState): boolean =>
  tracks.some(({ gates }) => gates.some(({ state }) => state === expected))

const suspectsIn = ({ assumptions }: StartReport, choices: Choices): readonly ListedAssumption[] =>
  assumptions.filter(({ id, isSuspect }) => isSuspect && choices[id] === undefined)

export function verdictOf(report: StartReport, choices: Choices, t: Text): string {
  const { objects, findings, tracks, assumptions, notices, observations } = report
  const certain = findings.filter(({ isCertain }) => isCertain).length
  const suspects = suspectsIn(report, choices).length
  const isChanged = assumptions.some(({ id }) => choices[id] !== undefined)
  if (findings.length > 0 && isChanged) return t("resilience>verdict>changed", { count: findings.length })
  if (certain > 0) return t("resilience>verdict>faults", { count: certain })
  if (findings.length > 0) return t("resilience>verdict>possible", { count: findings.length })
  if (notices.length > 0) return t(objects === 0 ? "resilience>verdict>notYet" : "resilience>verdict>partly")
  if (objects === 0) return t(observations.length > 0 ? "resilience>verdict>output" : "resilience>verdict>nothing")
  if (observations.length > 0) return t("resilience>verdict>elsewhere")
  if (suspects > 0) return t("resilience>verdict>doubts", { count: suspects })
  if (hasGate(report, "waiting")) return t("resilience>verdict>waiting")
  if (tracks.length === 0) return t("resilience>verdict>valid")
  return t(hasGate(report, "assumed") ? "resilience>verdict>assumed" : "resilience>verdict>works")
}

/** For tracks that have not stopped. */
export function summaryOf(report: StartReport, choices: Choices, symptom: Symptom | undefined, t: Text): string {
  const suspect = suspectsIn(report, choices).find(({ symptoms }) => !symptom || symptoms.includes(symptom))
  if (suspect) return t("resilience>summary>doubt", { text: suspect.text })
  if (hasGate(report, "waiting")) return t("resilience>summary>waiting")
  return t(hasGate(report, "assumed") ? "resilience>summary>assumed" : "resilience>summary>passed")
}
