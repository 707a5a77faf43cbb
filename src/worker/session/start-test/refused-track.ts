// The track of an object that never got into the cluster.
import { nameOf } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { alone, cardOf, fact } from "../../../teaching/diagnosis/evidence.ts"
import type { GateName, PathSubject } from "../../../teaching/diagnosis/gates.ts"
import { words } from "../../../teaching/diagnosis/phrases.ts"
import { endOf, type Gate, type Track } from "../../../teaching/path/contract.ts"
import { workloadKinds } from "../../../teaching/path/pod/workload-tracks.ts"
import { unreached } from "../../../teaching/path/tracks.ts"
import { fieldIn } from "../../../teaching/resilience/assumptions/preparation.ts"
import { kindOf, namespaceOf } from "../../../teaching/resilience/manifest.ts"
import type { Finding } from "../../protocol/start-test.ts"

interface Refusal {
  /** In Kubernetes' own words. */
  readonly message: string
  /** The field that it is about. */
  readonly path?: string
  readonly advice?: string | undefined
  /** A "doubt" is about a text that is accepted, but is unlikely to say what its author means. */
  readonly type?: "syntax" | "invalid" | "doubt"
}

export const trackIdOf = (object: JsonObject): string => `${kindOf(object)}/${nameOf(object)}/${namespaceOf(object)}`

/** The gates of the track that the object would have had, so that a repair is seen to go on from there. */
function gatesFor(kind: string): readonly [PathSubject, GateName, ...GateName[]] {
  if (kind === "Pod" || workloadKinds.includes(kind))
    return ["pod", "created", "scheduled", "network", "image", "running"]
  if (kind === "Service") return ["request", "service", "pods", "port"]
  if (kind === "Ingress") return ["request", "route", "service", "pods", "port"]
  return ["api", "validation", "admission", "etcd"]
}

export function refusedTrack(object: JsonObject, { message, path = "", advice, type = "invalid" }: Refusal): Track {
  const name = `${kindOf(object)} ${nameOf(object)}`.trim()
  const [subject, first, ...later] = gatesFor(kindOf(object))
  const field = message.includes(path) ? undefined : path.split(".").slice(-2).join(".")
  const context = type === "syntax" ? type : !advice && field ? "field" : ""
  const opening = words("invalid", { object: name || "this object", field: field ?? "", context })
  const gate: Gate = {
    name: first,
    state: "stopped",
    word: words(type === "doubt" ? "doubtful" : "invalid-word"),
    ...(type === "doubt" && { isSuspect: true }),
    sentences: [
      ...(type === "doubt" && advice !== undefined ? [] : [opening]),
      ...(advice === undefined ? [] : [advice]),
    ],
    evidence: {
      cards: [name === "" ? { kind: words("text"), name: "" } : cardOf(object)],
      rows: message === "" ? [] : [alone(fact(field ?? words("error"), message), true)],
      field: fieldIn(object, path),
      command: type === "doubt" ? undefined : "kubectl apply --dry-run=server -f FILE",
    },
  }
  return { id: trackIdOf(object), subject, label: name || words("text"), gates: [gate, ...later.map(unreached)] }
}

export const refused = (object: JsonObject, line: number, refusal: Refusal): Finding => ({
  line,
  isCertain: refusal.type !== "doubt",
  track: refusedTrack(object, refusal),
})

/** Stops a request's track at the Pods of its Service, which a refused workload would have had. */
export function withoutPods(track: Track, workload: Track): Track {
  const at = track.gates.findIndex(({ name, state }) => name === "pods" && state !== "unreached")
  const refusal = endOf(workload)
  if (at < 0 || !refusal) return track
  const pods: Gate = { ...refusal, name: "pods", word: words("ready-of", { ready: 0, all: 0 }) }
  const later = track.gates.slice(at + 1).map(({ name }) => unreached(name))
  return { ...track, gates: [...track.gates.slice(0, at), pods, ...later] }
}
