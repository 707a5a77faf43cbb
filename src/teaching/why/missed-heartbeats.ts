import { parseInstant } from "../../core/base/instant.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Input } from "../../core/sim/recording.ts"
import { hostOf, type Evidence, type HostId } from "../../core/sim/types.ts"
import { textAt } from "../../core/base/json-path.ts"
import { faults, type FaultKind } from "../../world/scenarios/faults/index.ts"
import type { StepView, ScenarioRunView } from "../../world/scenarios/view.ts"
import { requestInputs, requestScenarioRun, type HistoryQuery } from "./history-requests.ts"
import type { Sentence } from "./contract.ts"
import { remark, sentenceOfStep, sentenceOfInput } from "./sentences.ts"

/** A missed heartbeat: the host, the process that should have sent it, and the last one received. */
interface MissedHeartbeat {
  readonly host: string
  readonly process: string
  /**
   * When the kubelet last renewed its Lease, or "" if it never did. Undefined for an etcd member, which has no Lease.
   */
  readonly renewed: string | undefined
}

/** The missed heartbeats that a decision is based on. */
export function missedHeartbeatsOf({ say, about }: Evidence): readonly MissedHeartbeat[] {
  if (say === "node-lifecycle/silent")
    return [{ host: textAt(about, "name"), process: "kubelet", renewed: textAt(about, "renewed") }]
  if (say === "etcd/leaderless")
    return textAt(about, "silent")
      .split(", ")
      .map((host) => ({ host, process: "etcd", renewed: undefined }))
  return []
}

/**
 * Explains missed heartbeats. They cannot be traced like other effects, because no event causes a message to be absent.
 * Instead this reports the last heartbeat, and then the user's input or scenario fault that stopped the process, if
 * there was one.
 */
export function* explainMissedHeartbeat(
  { host, process, renewed }: MissedHeartbeat,
  before: Micros,
  epochMicros: number,
  nameOf: (host: HostId) => string,
): HistoryQuery<readonly Sentence[]> {
  const stopped = (yield* requestInputs())
    .filter(({ at }) => at < before)
    .reduce<Input | undefined>(
      (last, input) =>
        stops(input, host, process, nameOf) ? input : restores(input, host, process, nameOf) ? undefined : last,
      undefined,
    )
  const at = ((parseInstant(renewed ?? "") ?? NaN) - epochMicros) as Micros
  const lastHeartbeat =
    renewed === undefined
      ? []
      : [
          remark(
            "why/last-heard",
            Number.isFinite(at) ? at : before,
            { host, renewed: renewed.slice(11, 19), ...(renewed === "" ? { context: "never" } : {}) },
            `hosts/${host}`,
          ),
        ]
  const silenced = silencedBy(yield* requestScenarioRun(), host, before)
  if (silenced && silenced.at > (stopped?.at ?? 0)) return [...lastHeartbeat, silenced]
  return stopped ? [...lastHeartbeat, sentenceOfInput(stopped, nameOf)] : lastHeartbeat
}

/** The scenario fault that made the machine unreachable, or a notice that the scenario hides the cause. */
function silencedBy(scenarioRun: ScenarioRunView | undefined, host: string, before: Micros): Sentence | undefined {
  const step = scenarioRun?.steps.findLast(
    ({ act, at, machines, recoveredAt }) =>
      at < before && machines.includes(host) && isSilencing(act) && (recoveredAt ?? before) >= before,
  )
  if (step) return sentenceOfStep(step)
  return scenarioRun?.hasHiddenSteps ? remark("why/hidden", scenarioRun.startedAt ?? scenarioRun.begunAt) : undefined
}

function isSilencing(act: StepView["act"]): boolean {
  const fault = Object.hasOwn(faults, act) ? faults[act as FaultKind] : undefined
  return fault?.hits === "machines" && fault.silences === true
}

const stopping = [
  "host/crash",
  "host/hang",
  "host/restart",
  "host/reimage",
  "process/kill",
  "process/stop",
  "process/hang",
]
const restoring: Readonly<Record<string, readonly string[]>> = {
  "host/resume": ["host"],
  "process/start": ["process"],
  "process/resume": ["process"],
}

/** Whether an input stops that process, or cuts its machine off. */
export function stops(input: Input, host: string, process: string, nameOf: (host: HostId) => string): boolean {
  const { body } = input
  if (body.type === "net/rule")
    return body.rule.effect.type === "partition" && (body.rule.from.includes(host) || body.rule.to.includes(host))
  return stopping.includes(body.type) && touches(input, host, process, nameOf)
}

export function restores(input: Input, host: string, process: string, nameOf: (host: HostId) => string): boolean {
  const { body } = input
  if (body.type === "net/unrule") return body.id.endsWith(host)
  return body.type in restoring && touches(input, host, process, nameOf)
}

/** Whether an input targets that machine, or that process on it. */
function touches({ to, body }: Input, host: string, process: string, nameOf: (host: HostId) => string): boolean {
  return (
    nameOf(hostOf(to)) === host && (body.type.startsWith("host/") || ("process" in body && body.process === process))
  )
}
