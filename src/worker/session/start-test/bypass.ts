// Takes a fault out of a copy of the text, so that the next run gets further. It is no repair, and is never shown.
import { stepsTo, type Step } from "../../../core/base/field-path.ts"
import { listAt, nameOf, textAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { focusOf, type Gate } from "../../../teaching/path/contract.ts"
import { kindOf } from "../../../teaching/resilience/manifest.ts"
import { podLabelsOf, podSpecOf } from "../../../teaching/resilience/pod-specs.ts"
import type { Finding } from "../../protocol/start-test.ts"

type Steps = readonly Step[]

function replacedIn(parent: Json | undefined, [step, ...rest]: Steps, value: Json | undefined): Json | undefined {
  if (step === undefined) return value
  if (Array.isArray(parent))
    return (parent as readonly Json[])
      .flatMap((item, i) => (i === step ? [replacedIn(item, rest, value)] : [item]))
      .filter((item) => item !== undefined)
  const { [step]: old, ...others } = isObject(parent) ? parent : {}
  const next = replacedIn(old, rest, value)
  return next === undefined ? others : { ...others, [step]: next }
}

/** A copy with another value in one place, or without that place. */
export const replaced = (object: JsonObject, steps: Steps, value: Json | undefined): JsonObject =>
  steps.length === 0 ? object : (replacedIn(object, steps, value) as JsonObject)

/** Fields that a Pod starts without. */
const dispensable =
  /Probe$|^(affinity|lifecycle|nodeSelector|resources|securityContext|serviceAccountName|priorityClassName)$/

function withoutFault(object: JsonObject, { evidence }: Gate, all: readonly JsonObject[]): JsonObject {
  const steps = stepsTo(object, evidence?.field?.path ?? "")
  const upTo = (pattern: RegExp, more = 0): Steps | undefined => {
    const at = steps.findIndex((step) => pattern.test(String(step)))
    return at < 0 || at + more >= steps.length ? undefined : steps.slice(0, at + more + 1)
  }
  if (kindOf(object) === "Service") {
    const pod = evidence?.cards[1]?.name ?? ""
    const meant = all.findLast((each) => podSpecOf(each) && `${pod}-`.startsWith(`${nameOf(each)}-`))
    return meant && steps[1] === "selector" ? replaced(object, ["spec", "selector"], podLabelsOf(meant)) : object
  }
  if (!podSpecOf(object)) return object
  const volume = upTo(/^volumes$/, 1)
  if (volume)
    return replaced(object, volume, {
      name: textAt(listAt(podSpecOf(object), "volumes")[Number(volume.at(-1))], "name"),
      emptyDir: {},
    })
  if (steps.at(-1) === "image") return replaced(object, steps, "registry.example.com/stand-in:1")
  const place = upTo(/^env(From)?$/, 1) ?? upTo(dispensable)
  return place ? replaced(object, place, undefined) : object
}

/** Undefined if none of the faults can be taken out. */
export function withoutFaults(
  objects: readonly JsonObject[],
  findings: readonly Finding[],
): readonly JsonObject[] | undefined {
  const gates = findings.flatMap(({ track }) => focusOf(track) ?? [])
  const next = objects.map((object) => {
    const gate = gates.find(
      ({ evidence }) => evidence?.field?.kind === kindOf(object) && evidence.field.name === nameOf(object),
    )
    return gate ? withoutFault(object, gate, objects) : object
  })
  return next.some((object, i) => object !== objects[i]) ? next : undefined
}
