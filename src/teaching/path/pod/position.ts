// How far a Pod has got: the earliest gate of its reasons.
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { allReasons, isCause, type Reason } from "../../diagnosis/cause.ts"
import { podKey } from "../../diagnosis/facts/pods.ts"
import { gatesBySubject } from "../../diagnosis/gates.ts"
import { rootCauses } from "../../diagnosis/root-causes.ts"
import type { DiagnosisContext } from "../../diagnosis/rule.ts"
import { podNotes } from "../../diagnosis/rules/pod/pod-notes.ts"
import { killedByProbe } from "../../diagnosis/rules/pod/probes.ts"

export type PodGateName = (typeof gatesBySubject.pod)[number]

export interface Position {
  readonly gate: PodGateName
  readonly cause: Reason
  readonly container: Container | undefined
}

const gateOf = ({ gate }: Reason): PodGateName | undefined => gatesBySubject.pod.find((name) => name === gate)
const rankOf = (gate: PodGateName): number => gatesBySubject.pod.indexOf(gate)

/** Undefined if nothing blocks the Pod. Of several containers, the one that has got least far counts. */
export function positionOf(pod: Pod, ctx: DiagnosisContext): Position | undefined {
  const blockers = ctx.blockersOf(podKey(pod))
  const notes = blockers.length > 0 ? podNotes(pod, ctx) : []
  const positions = blockers.flatMap((blocker) => {
    const gate = gateOf(blocker)
    if (!gate || blocker.role === "effect") return []
    const container = containerNameIn([blocker])
    const own = notes.filter(({ about }) => [undefined, container].includes(textAt(about, "container") || undefined))
    // A container that a probe keeps killing is running, and not ready, for most of the time.
    const kills = gate === "ready" && container ? own.filter((note) => isCause(note, killedByProbe)) : []
    return kills.length > 0 ? positionAt("running", kills, own, pod) : positionAt(gate, [blocker], own, pod)
  })
  // Without a node, every reason that names no later gate is about scheduling, such as that of a claim.
  const unplaced = blockers.filter((blocker) => rankOf(gateOf(blocker) ?? "scheduled") === rankOf("scheduled"))
  const scheduling = !pod.spec.nodeName && unplaced.length > 0 ? [positionAt("scheduled", unplaced, [], pod)] : []
  const rank = ({ gate, cause }: Position): number => rankOf(gate) + (cause.isWaiting ? 0.5 : 0)
  return [...scheduling, ...positions].toSorted((a, b) => rank(a) - rank(b))[0]
}

const containerNameIn = (reasons: readonly Reason[]): string | undefined =>
  allReasons(reasons)
    .map(({ about }) => textAt(about, "container"))
    .findLast(Boolean)

function positionAt(gate: PodGateName, reasons: readonly Reason[], notes: readonly Reason[], pod: Pod): Position {
  const causes = rootCauses(reasons, notes)
  // The Pod only waits for an init container that keeps failing, but its exit is a stop.
  const exit = allReasons(reasons).findLast(({ program, isWaiting }) => program === "fails" && !isWaiting)
  const cause =
    causes.find(({ role }) => role === "remedy") ??
    causes.find(({ isWaiting }) => !isWaiting) ??
    exit ??
    causes[0] ??
    (reasons[0] as Reason)
  const containers = [...(pod.spec.initContainers ?? []), ...pod.spec.containers]
  return { gate, cause, container: containers.find(({ name }) => name === containerNameIn(reasons)) }
}
