// Picks the root causes out of a tree of reasons.
import { groupBy } from "../../core/base/group.ts"
import { allReasons, explaining, isCause, type Reason } from "./cause.ts"
import { loopbackOnly } from "./rules/pod/pod-notes.ts"
import { killedNotListening, probePort } from "./rules/pod/probes.ts"

const causesMax = 4

/** One plain sentence for each distinct root cause. Empty if the blockers are already just that. */
export function causesOf(blockers: readonly Reason[], notes: readonly Reason[]): readonly Reason[] {
  const causes = rootCauses(blockers, notes)
  const isRepetition =
    blockers.every(({ reasons }) => reasons.length === 0) &&
    causes.every((cause) => [...blockers, ...notes].some(({ say }) => say === cause.say))
  return isRepetition ? [] : causes.slice(0, causesMax)
}

/** One of each kind. Notes count only as the explanation of something that is blocked. */
export function rootCauses(blockers: readonly Reason[], notes: readonly Reason[] = []): readonly Reason[] {
  const roots = [...fromLogs(blockers, notes), ...blockers.flatMap(rootsOf).map((root) => behindProbe(root, notes))]
  const specific = roots.filter(({ role }) => role !== "vague")
  const kinds = groupBy(specific.length > 0 ? specific : roots, ({ say, about }) => `${say} ${about["context"] ?? ""}`)
  return [...kinds.values()].flatMap((alike) => alike.slice(0, 1))
}

function rootsOf(each: Reason): readonly Reason[] {
  if (each.role === "effect") return []
  if (each.meaning) return [each.meaning]
  const below = each.reasons.flatMap(rootsOf).map((root) => explaining(each, root))
  return below.length > 0 && each.role !== "final" ? below : [{ ...each, reasons: [] }, ...below]
}

/** The note takes the symptom's place on a path. */
const inPlaceOf = (symptom: Reason, note: Reason): Reason => ({
  ...explaining(symptom, note),
  isWaiting: symptom.isWaiting,
})

/** A log explains only a program's own behaviour, and not, for example, a Pod that cannot be scheduled. */
function fromLogs(blockers: readonly Reason[], notes: readonly Reason[]): readonly Reason[] {
  const failure = allReasons(blockers).findLast(({ program }) => program)
  return failure ? notes.flatMap(({ meaning }) => (meaning ? inPlaceOf(failure, meaning) : [])) : []
}

/** If the port of a refused probe is open on the loopback address, the port itself is right. */
function behindProbe(root: Reason, notes: readonly Reason[]): Reason {
  const isOnLoopback = (note: Reason): boolean =>
    isCause(note, loopbackOnly) && String(note.about["port"]) === root.about["port"]
  const note = isCause(root, probePort, killedNotListening) ? notes.find(isOnLoopback) : undefined
  return note ? inPlaceOf(root, note) : root
}

/** The first root cause that waiting will not remove, if any. */
export function lastingCause(blockers: readonly Reason[]): Reason | undefined {
  const causes = rootCauses(blockers)
  if (causes.some(({ role }) => role === "remedy")) return undefined
  return causes.find(({ isWaiting, isInconclusive }) => !isWaiting && !isInconclusive)
}
