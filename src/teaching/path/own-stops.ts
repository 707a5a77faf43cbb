// Every cause that names a gate is on its object's path, also one that no track asks for.
import type { Reason } from "../diagnosis/cause.ts"
import { gatesBySubject, type GateName } from "../diagnosis/gates.ts"
import { words } from "../diagnosis/phrases.ts"
import { rootCauses } from "../diagnosis/root-causes.ts"
import type { DiagnosisContext, Subject } from "../diagnosis/rule.ts"
import { endOf, type Gate, type Track } from "./contract.ts"
import { gateAt, upToEnd } from "./tracks.ts"

export function withOwnStops(tracks: readonly Track[], subject: Subject, ctx: DiagnosisContext): readonly Track[] {
  return ctx
    .blockersOf(subject.key)
    .filter((each) => each.subject === subject.key && each.gate && !each.isWaiting && each.role !== "effect")
    .reduce((shown, blocker) => withStop(shown, blocker, subject), tracks)
}

function withStop(tracks: readonly Track[], blocker: Reason, { key, kind, name }: Subject): readonly Track[] {
  const [first, ...others] = tracks
  if (first?.subject === "object") return tracks
  const order: readonly GateName[] = first && first.subject !== "lesson" ? gatesBySubject[first.subject] : []
  const rankOf = (gate: GateName | undefined): number => order.findIndex((each) => each === gate)
  const [cause = blocker] = rootCauses([blocker])
  if (!first || !blocker.gate || rankOf(blocker.gate) < 0) {
    const created: Gate = {
      name: "created",
      state: "passed",
      sentences: [words("object-stored", { kind: kind.kind, name })],
    }
    const gates = [created, gateAt("effect", cause)]
    return [{ id: `${key} effect`, subject: "object", label: `${kind.kind} ${name}`, gates }, ...tracks]
  }
  const hasStoppedByThen = (track: Track): boolean =>
    endOf(track)?.state === "stopped" && rankOf(endOf(track)?.name) <= rankOf(blocker.gate)
  if (tracks.some(hasStoppedByThen)) return tracks
  const gates = [...first.gates.filter((gate) => gate.name !== blocker.gate), gateAt(blocker.gate, cause)]
  return [{ ...first, gates: upToEnd(gates.toSorted((a, b) => rankOf(a.name) - rankOf(b.name))) }, ...others]
}
