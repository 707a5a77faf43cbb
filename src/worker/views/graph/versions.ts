// Numbers the versions of each image, for their colours. The number belongs to the image and not to a workload, so a
// preview or a canary differs from the stable workload beside it.
import { groupBy } from "../../../core/base/group.ts"
import type { Journal } from "../../../world/cluster/journal/journal.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import { shortImage } from "./replicas.ts"

export type ImageVersion = Pick<GraphObject, "image" | "version">

/** The tag `latest` says nothing. */
export function imageVersionOf(reference: string | undefined): ImageVersion {
  const [image, tag] = shortImage(reference).split(":")
  return { image: image || undefined, version: tag === "latest" ? undefined : tag }
}

/** The images with which a Pod has been ready, in the order in which that first happened. */
export function readyImagesIn(journal: Journal | undefined): readonly ImageVersion[] {
  const references = new Set<string>()
  for (const entry of journal ? [...journal.earliest.values(), ...journal.entries.values()] : [])
    if (entry.type === "status" && entry.status?.pod && entry.status.look === "ready")
      references.add(entry.status.pod.image)
  return [...references].map(imageVersionOf)
}

/**
 * A version that has not been ready has the next number without keeping it, so a misspelt tag takes none from the right
 * one. If a rollout's new Pods would have the number of its old ones, they have the next until it ends.
 */
export function withVersionIndexes(
  objects: readonly GraphObject[],
  ready: readonly ImageVersion[],
): readonly GraphObject[] {
  const byImage = groupBy(ready, ({ image = "" }) => image)
  const indexOf = ({ image = "", version }: GraphObject): number => {
    const versions = [...new Set(byImage.get(image)?.map((each) => each.version))]
    return versions.includes(version) ? versions.indexOf(version) : versions.length
  }
  const nameOf = (object: GraphObject): string => `${object.workload} ${indexOf(object)}`
  const replaced = new Set(objects.filter(({ revision }) => revision?.stage === "old").map(nameOf))
  return objects.map((object) => {
    if (object.image === undefined) return object
    const versionIndex = indexOf(object) + Number(object.revision?.stage === "new" && replaced.has(nameOf(object)))
    return versionIndex === 0 ? object : { ...object, versionIndex }
  })
}
