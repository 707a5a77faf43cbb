// Rewrites a track of the test's cluster for the owner of the text, whose own cluster has other Pods.
import { nameOf } from "../../../core/base/json-path.ts"
import { mapStrings, type JsonObject } from "../../../core/base/json.ts"
import type { Evidence, Fact, Field } from "../../../teaching/diagnosis/evidence.ts"
import type { Words } from "../../../teaching/diagnosis/phrases.ts"
import type { Gate, Track } from "../../../teaching/path/contract.ts"
import { podsOf } from "../../../teaching/resilience/assumptions/images.ts"
import { kindOf } from "../../../teaching/resilience/manifest.ts"
import { podSpecOf } from "../../../teaching/resilience/pod-specs.ts"

export interface Reader {
  readonly objects: readonly JsonObject[]
  readonly lineAt: (field: Field) => number | undefined
  /** Takes passwords and the values of Secrets out of a text. */
  readonly hideSecrets: (text: string) => string
}

/** The letters and digits of generated names. */
const generated = "[bcdfghjklmnpqrstvwxz24-9]"

/** Replaces the generated names of each workload's Pods. */
function withPodsAs(text: string, objects: readonly JsonObject[], nameFor: (workload: JsonObject) => string): string {
  const workloads = objects.filter((object) => podSpecOf(object) && !["Pod", "StatefulSet"].includes(kindOf(object)))
  return workloads.reduce((rest, workload) => {
    const name = nameOf(workload).replaceAll(/\W/g, "\\$&")
    const pattern = new RegExp(`(?<![\\w-])${name}(-test|-\\d{8}|-${generated}{6,10})?-${generated}{5}(?![\\w-])`, "g")
    return rest.replaceAll(pattern, () => nameFor(workload))
  }, text)
}

export function forReader(track: Track, { objects, lineAt, hideSecrets }: Reader): Track {
  const general = (text: string): string =>
    hideSecrets(withPodsAs(text, objects, (workload) => `${nameOf(workload)}-…`))
  const sentenceOf = (sentence: Words): Words =>
    typeof sentence === "string" ? hideSecrets(sentence) : { ...sentence, about: mapStrings(sentence.about, general) }
  const factOf = ({ label, value }: Fact): Fact => ({
    label: sentenceOf(label),
    value: typeof value === "string" ? general(value) : sentenceOf(value),
  })
  const evidenceOf = ({ cards: [left, right], rows, field, command }: Evidence): Evidence => {
    const first = { ...left, name: general(left.name) }
    return {
      cards: right ? [first, { ...right, name: general(right.name) }] : [first],
      rows: rows.map((row) => ({
        ...row,
        ...(row.left && { left: factOf(row.left) }),
        ...(row.right && { right: factOf(row.right) }),
      })),
      field: field && { ...field, applied: undefined, line: lineAt(field) },
      command:
        command &&
        hideSecrets(
          withPodsAs(command, objects, (object) => (command.includes(" debug ") ? "POD" : podsOf({ object }))),
        ),
    }
  }
  const gateOf = (gate: Gate): Gate => ({
    ...gate,
    sentences: gate.sentences.map(sentenceOf),
    evidence: gate.evidence && evidenceOf(gate.evidence),
  })
  return { ...track, label: sentenceOf(track.label), gates: track.gates.map(gateOf) }
}
