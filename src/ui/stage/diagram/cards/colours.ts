// The colour of each version. It belongs to the image, so that a preview or a canary beside its stable workload is green
// too.
import type { GraphObject, ObjectGraph } from "../../../../worker/protocol/diagram.ts"
import { versionColour } from "../../../widgets/version-colour.ts"

/** By image, the versions that have run, oldest first. A version keeps its colour when earlier ones go. */
const versionsThatRan = new Map<string, readonly string[]>()
/** The images and versions whose Pods have been seen. A retired ReplicaSet of any other is taken to have run. */
const seenWithPods = new Set<string>()

/** Call when another cluster opens. */
export function forgetVersions(): void {
  versionsThatRan.clear()
  seenWithPods.clear()
}

/** An object without an image, such as a custom resource, stands for itself. */
export const imageOf = ({ image, workload }: GraphObject): string => image ?? workload

function noteVersions({ objects }: ObjectGraph): void {
  const revisionOf = ({ revision }: GraphObject): number => revision?.number ?? Number.MAX_SAFE_INTEGER
  const candidates = objects.filter(({ role }) => role === "pod" || role === "revision")
  for (const object of candidates.toSorted((a, b) => revisionOf(a) - revisionOf(b))) {
    const { role, look, revision, version = "" } = object
    const [image, versions = []] = [imageOf(object), versionsThatRan.get(imageOf(object))]
    const tagged = `${image}:${version}`
    if (role === "pod") seenWithPods.add(tagged)
    const hasRun =
      role === "pod"
        ? look === "ready" || look === "completed"
        : revision?.stage === "retired" && !seenWithPods.has(tagged)
    if (hasRun && !versions.includes(version)) versionsThatRan.set(image, [...versions, version])
  }
}

/**
 * Returns the colour of an object's image in a version. A version that has not run yet has the next colour without
 * keeping it, so that a misspelt tag does not take the green of the right one.
 */
export function versionColours(graph: ObjectGraph): (object: GraphObject, version: string | undefined) => string {
  noteVersions(graph)
  return (object, version = "") => {
    const versions = versionsThatRan.get(imageOf(object)) ?? []
    return versionColour(versions.includes(version) ? versions.indexOf(version) : versions.length)
  }
}
