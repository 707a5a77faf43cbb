// The timeline of a post-mortem.
import { plus, seconds, type Micros } from "../../../../core/base/time.ts"
import type { TypedCommand } from "../../../../worker/protocol/lesson.ts"
import type { IncidentRecord, Release } from "../../../../worker/protocol/metrics.ts"
import { outageInterval, type ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import { changeText } from "../../../../worker/protocol/changes.ts"

export type Milestone = { readonly at: Micros } & (
  | { readonly type: "mitigated" | "fixed" }
  /** `text` is empty if the scenario does not say what happened. */
  | { readonly type: "began"; readonly text: string }
  | { readonly type: "alert"; readonly name: string }
  | { readonly type: "outage"; readonly count: number }
  | { readonly type: "release"; readonly release: Release }
  | { readonly type: "command"; readonly line: string }
)

/** A commit's time is in whole seconds, and must not come before the command that made it. */
const secondOf = ({ at }: Milestone): number => Math.floor(at / seconds(1))

/** An outage is timed coarsely, which can put it just before its command. */
const commandAround = (changes: readonly TypedCommand[], from: Micros): Micros | undefined =>
  changes.find(({ at }) => at > from && at < from + outageInterval)?.at

/** Where only some requests fail, the last failure can come a few seconds before the repair. */
const afterFirstChange = ([first]: readonly TypedCommand[], at: Micros): Micros =>
  first && first.at > at && first.at < at + seconds(30) ? first.at : at

export function milestonesOf(
  run: ScenarioRunView,
  record: IncidentRecord | undefined,
  changes: readonly TypedCommand[],
): readonly Milestone[] {
  const { begunAt, startedAt = begunAt, openedAt = startedAt, endedAt = Infinity, timeToMitigate, timeToFix } = run
  const beganAt = run.diagnosis?.beganAt
  const milestones: Milestone[] = []
  if (run.diagnosis && beganAt !== undefined)
    milestones.push({ type: "began", at: beganAt, text: changeText(run.diagnosis) })
  for (const { at, line } of changes) milestones.push({ type: "command", at, line })
  for (const release of record?.axis.releases ?? []) milestones.push({ type: "release", at: release.at, release })
  for (const { name, firedAt } of record?.alerts.slice(0, 1) ?? [])
    milestones.push({ type: "alert", at: firedAt, name })
  for (const { from, lostRequests } of run.ownOutages?.outages ?? [])
    milestones.push({ type: "outage", at: commandAround(changes, from) ?? from, count: lostRequests })
  if (timeToMitigate !== undefined)
    milestones.push({ type: "mitigated", at: afterFirstChange(changes, plus(openedAt, timeToMitigate)) })
  if (timeToFix !== undefined) milestones.push({ type: "fixed", at: plus(openedAt, timeToFix) })
  return milestones.filter(({ at }) => at >= startedAt && at <= endedAt).toSorted((a, b) => secondOf(a) - secondOf(b))
}
