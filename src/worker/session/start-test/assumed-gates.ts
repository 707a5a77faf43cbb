// Which gates of a track were passed only because of an assumption.
import { listAt, nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { words } from "../../../teaching/diagnosis/phrases.ts"
import type { Gate, Track } from "../../../teaching/path/contract.ts"
import type { Assumption, Choices } from "../../../teaching/resilience/assumptions/contract.ts"
import type { Preparation } from "../../../teaching/resilience/assumptions/preparation.ts"
import { routedServices, selects } from "../../../teaching/resilience/assumptions/services.ts"
import { kindOf, namespaceOf } from "../../../teaching/resilience/manifest.ts"
import { podSpecOf } from "../../../teaching/resilience/pod-specs.ts"

/** An object, and those of the text that a request to it or its Pods go through. */
function objectsBehind(object: JsonObject, track: Track, it: Preparation): readonly JsonObject[] {
  const isBeside = (other: JsonObject): boolean => namespaceOf(other) === namespaceOf(object)
  const claimNames = listAt(podSpecOf(object), "volumes").map((volume) =>
    textAt(volume, "persistentVolumeClaim", "claimName"),
  )
  const claims = it
    .all("PersistentVolumeClaim")
    .filter((claim) => isBeside(claim) && claimNames.includes(nameOf(claim)))
  const hasClaims = claims.length + listAt(object, "spec", "volumeClaimTemplates").length > 0
  // A route has a track for each rule, and the gate of its Service names that.
  const word = track.gates.find(({ name }) => name === "service")?.word
  const backends = routedServices(object).filter(({ name }) => typeof word === "string" && word.split(":")[0] === name)
  const next = [
    ...it.all("Service").filter((service) => backends.some(({ name }) => name === nameOf(service))),
    ...it.objects.filter((other) => selects(object, other)),
  ]
  return [
    object,
    ...claims,
    ...(hasClaims ? it.all("PersistentVolume") : []),
    ...next.flatMap((each) => objectsBehind(each, track, it)),
  ]
}

/** The workloads whose Pods a track leads to. */
export const workloadsBehind = (object: JsonObject, track: Track, it: Preparation): readonly JsonObject[] =>
  objectsBehind(object, track, it).filter((each) => podSpecOf(each) !== undefined)

export function assumptionsBehind(object: JsonObject, track: Track, it: Preparation): readonly Assumption[] {
  const objects = objectsBehind(object, track, it)
  const word = track.gates.find(({ name }) => name === "service")?.word
  const isOtherBackend = ({ gate }: Assumption): boolean =>
    gate?.name === "service" && typeof word === "string" && word.split(":")[0] !== gate.word
  return it.assumptions.filter(
    (assumption) =>
      !isOtherBackend(assumption) &&
      assumption.fields.some(({ kind, name }) =>
        objects.some((each) => kindOf(each) === kind && nameOf(each) === name),
      ),
  )
}

/** What is behind something that was supplied, or what a stand-in does next, is not known either. */
const followers: Readonly<Record<string, readonly Gate["name"][]>> = {
  running: ["ready", "completed"],
  service: ["pods", "port"],
  pods: ["port"],
}

export function withAssumedGates(track: Track, assumptions: readonly Assumption[], choices: Choices): Track {
  const holding = assumptions.filter(({ id }) => choices[id] !== false)
  const marked = (gate: Gate): Gate => {
    const own = holding.filter((each) => each.gate?.name === gate.name)
    const earlier = holding.filter((each) => followers[each.gate?.name ?? ""]?.includes(gate.name))
    const [first] = [...own, ...earlier]
    if (gate.state !== "passed" || gate.isSuspect || !first || choices[first.id] !== undefined) return gate
    const sentences = (own.length > 0 ? own : earlier).slice(0, 2).map(({ text }) => words("assumed", { text }))
    const isStandInPort = first.control === "port"
    return {
      name: gate.name,
      state: "assumed",
      word: isStandInPort ? gate.word : (own[0]?.gate?.word ?? words("assumed-word")),
      sentences,
    }
  }
  return { ...track, gates: track.gates.map(marked) }
}
