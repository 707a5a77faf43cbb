// Tells a fault of the text, which stops it on any cluster, from a stop that the reader's cluster may not have.
import type { JsonObject } from "../../../core/base/json.ts"
import { referenceOf } from "../../../machine/containers/images/index.ts"
import { isMisspelling } from "../../../machine/containers/images/misspellings.ts"
import type { Words } from "../../../teaching/diagnosis/phrases.ts"
import type { Gate } from "../../../teaching/path/contract.ts"
import type { Assumption } from "../../../teaching/resilience/assumptions/contract.ts"
import { claimsIn, referencesOf } from "../../../teaching/resilience/assumptions/references.ts"
import type { RunTrack } from "./run.ts"

/** The assumption that a stop may follow from, or else whether there is any doubt. */
export type Doubt = Assumption | boolean

export const keyOf = (words: Words | undefined): string => (typeof words === "object" ? words.say : "")

const valuesOf = ({ evidence }: Gate): readonly Words[] =>
  (evidence?.rows ?? []).flatMap(({ left, right }) => [left?.value ?? "", right?.value ?? ""])

const quotes = (gate: Gate, pattern: RegExp): boolean =>
  valuesOf(gate).some((value) => typeof value === "string" && pattern.test(value))

/** What a simulated program prints when it needs the world outside, or something that is not simulated. */
const outsideError =
  /not simulated|Orrery|bad address|resolve|unreachable|no such host|not found in upstream|timed out|command not found|: not found|no secret|forbidden/i

/** Here, a claim's volume is empty. */
const hasClaim = (object: JsonObject): boolean =>
  claimsIn(object).length > 0 || referencesOf(object).some(({ kind }) => kind === "PersistentVolumeClaim")

type Circumstances = Pick<RunTrack, "assumptions" | "object">

export function doubtAbout(gate: Gate, circumstances: Circumstances): Doubt {
  const certainty = gate.cause?.certainty
  return certainty !== "certain" && (doubtAt(gate, circumstances) || certainty === "doubtful")
}

function doubtAt(gate: Gate, { assumptions, object }: Circumstances): Doubt {
  const path = gate.evidence?.field?.path ?? ""
  const otherInput = assumptions.find(({ changesInput }) => changesInput)
  const standIn = (control: Assumption["control"]): Assumption | undefined =>
    assumptions.find((each) => each.control === control)
  switch (gate.name) {
    case "environment":
    case "service":
    case "pods":
    case "metrics":
    case "validation":
    case "etcd":
      return false
    // A stand-in answers a webhook's calls.
    case "created":
    case "mutation":
    case "admission":
      return !gate.evidence || quotes(gate, /webhook/) || gate.evidence.cards[0].kind === "Webhook"
    // The text's own claims and volumes must fit each other. Most other reasons are about our nodes.
    case "scheduled":
      return !/claimName|accessModes|storage|volumeName|volumeMode/.test(path)
    case "volumes":
      return !/configMap|secret/.test(path)
    case "network":
      return path === ""
    // Orrery does not know every tag.
    case "image": {
      const [image] = valuesOf(gate)
      const reference = typeof image === "string" ? referenceOf(image) : undefined
      return reference !== undefined && !isMisspelling(reference.repository)
    }
    case "port":
      return standIn("port") ?? otherInput ?? valuesOf(gate).some((value) => keyOf(value) === "path/none")
    case "init":
    case "running":
    case "ready":
    case "completed":
      return (
        otherInput ??
        (standIn("exitCode") !== undefined ||
          hasClaim(object) ||
          gate.state !== "stopped" ||
          quotes(gate, outsideError))
      )
    default:
      return true
  }
}
