// A bad release is two ordinary steps: `kubectl set image`, and a fault that hits only containers with the new image.
import type { JsonObject } from "../../../core/base/json.ts"
import { text, textAt } from "../../../core/base/json-path.ts"
import { stepAddition } from "./additions.ts"
import type { Workload } from "./inventory.ts"
import { durationText, itemsOf, objectOf, references, secondsOf, startOf } from "./spec.ts"
import type { Edit } from "./yaml-edit.ts"

export interface Release {
  /** "deployment/web". */
  readonly object: string
  readonly namespace: string
  readonly container: string
  readonly image: string
}

/** The faults that the form offers as a release's defect, with settings under which users notice them. */
const defects = {
  CrashLoop: {},
  ReadinessFail: {},
  MemoryLeak: { with: { mibPerSecond: 100 } },
  PodLatency: { with: { delay: "200ms" } },
} as const

export type Defect = keyof typeof defects
export const defectKinds = Object.keys(defects) as readonly Defect[]

/** A defect that shows during the rollout only stalls it, while the old Pods keep serving. */
const rolloutSeconds = 45

const commandOf = ({ object, namespace, container, image }: Release): string =>
  `set image ${object} ${container}=${image}${namespace === "default" ? "" : ` -n ${namespace}`}`

export function readRelease({ kubectl }: JsonObject): Release | undefined {
  const [, object, container = "", image = "", namespace = "default"] =
    /^set image (\w+\/[\w.-]+) ([\w-]+)=(\S+)(?: -n ([\w-]+))?$/.exec(text(kubectl)) ?? []
  return object === undefined ? undefined : { object, namespace, container, image }
}

/** A guess at the next version: 1.27 becomes 1.28, and 1.0 becomes 2.0. */
function nextImage(image: string): string {
  const [, name, major = "", minor = "", variant = ""] =
    /^(.*:v?)(\d+)(?:\.(\d+))?(?:\.\d+)?([^/]*)$/.exec(image.replace(/@.*/, "")) ?? []
  if (name === undefined) return `${image.replace(/(:[^/]*|@.*)$/, "")}:2.0`
  const version = Number(minor) > 0 ? `${major}.${Number(minor) + 1}` : `${Number(major) + 1}${minor && ".0"}`
  return name + version + variant
}

/** A release of each container that can be rolled out. */
export const releasesOf = (workloads: readonly Workload[]): readonly Release[] =>
  workloads
    .filter(({ kind }) => kind !== "ReplicaSet")
    .flatMap(({ kind, name, namespace, containers }) =>
      containers.map((each) => ({
        object: `${kind.toLowerCase()}/${name}`,
        namespace,
        container: each.name,
        image: nextImage(each.image),
      })),
    )

/**
 * The indexes of the steps whose fault is tied to the image of the release at `index`. If several releases ship that
 * image in one namespace, a fault belongs to the last one before it, or else to the first.
 */
export function defectsOf(spec: JsonObject, index: number): readonly number[] {
  const steps = itemsOf(spec, "timeline")
  const releases = steps.map((step) => readRelease(objectOf(step["do"])))
  return steps.flatMap((step, i) => {
    const image = textAt(step, "fault", "target", "image")
    const namespace = textAt(step, "fault", "target", "namespace") || "default"
    const owners = releases.flatMap((each, j) => (each?.image === image && each.namespace === namespace ? [j] : []))
    return (owners.findLast((j) => j < i) ?? owners[0]) === index ? [i] : []
  })
}

const faultOf = (kind: Defect, { image, namespace }: Release): JsonObject => ({
  kind,
  target: { image, ...(namespace !== "default" && { namespace }) },
  ...defects[kind],
})

const defectAddition = (spec: JsonObject, release: Release, start: number, kind: Defect): Edit =>
  stepAddition(spec, "defect", durationText(start + rolloutSeconds), { fault: faultOf(kind, release) })

export function releaseAddition(spec: JsonObject, at: string, release: Release): readonly Edit[] {
  const [path, step = {}] = stepAddition(spec, "release", at, { do: { kubectl: commandOf(release) } })
  const released = { ...spec, timeline: [...itemsOf(spec, "timeline"), step] }
  return [[path, step], defectAddition(released, release, secondsOf(at) ?? 0, "CrashLoop")]
}

/** Moves the step at `index` to another time. A release takes its defects along. */
export function moveEdits(spec: JsonObject, index: number, at: string | undefined): readonly Edit[] {
  const steps = itemsOf(spec, "timeline")
  const shift = (secondsOf(at) ?? 0) - (secondsOf(steps[index]?.["at"]) ?? 0)
  const followers = defectsOf(spec, index).flatMap((i): readonly Edit[] => {
    const start = secondsOf(steps[i]?.["at"])
    return start === undefined ? [] : [[["timeline", i, "at"], durationText(Math.max(0, start + shift))]]
  })
  return [[["timeline", index, "at"], at], ...followers]
}

/** Changes the release of the step at `index`. Its defects follow it. */
export const releaseEdits = (spec: JsonObject, index: number, after: Release): readonly Edit[] => [
  [["timeline", index, "do", "kubectl"], commandOf(after)],
  ...defectsOf(spec, index).flatMap((i): readonly Edit[] => [
    [["timeline", i, "fault", "target", "image"], after.image],
    [["timeline", i, "fault", "target", "namespace"], after.namespace === "default" ? undefined : after.namespace],
  ]),
]

/** Gives the release of the step at `index` this defect, or none. */
export function defectEdits(
  spec: JsonObject,
  index: number,
  release: Release,
  kind: Defect | undefined,
): readonly Edit[] {
  const steps = itemsOf(spec, "timeline")
  const name = textAt(steps[index], "name")
  const [defect] = defectsOf(spec, index)
  if (defect === undefined) return kind ? [defectAddition(spec, release, startOf(steps, name) ?? 0, kind)] : []
  if (kind) return [[["timeline", defect, "fault"], faultOf(kind, release)]]
  return [...references(spec, "timeline", textAt(steps[defect], "name"), name), [["timeline", defect], undefined]]
}
