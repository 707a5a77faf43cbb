import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { plugin, scoreMax } from "../framework.ts"

const mebibyte = 1024 * 1024
/**
 * For scoring, the weighted size of a Pod's images on a node is clamped to at least `minThreshold`, and to at most
 * `maxContainerThreshold` for each image of the Pod.
 */
const minThreshold = 23 * mebibyte
const maxContainerThreshold = 1_000 * mebibyte

/**
 * Prefers nodes that already have the Pod's images. An image is weighted by its size and by the share of nodes that
 * have it, so that a single node with the image does not attract all Pods.
 */
export const imageLocality = plugin<undefined, readonly string[]>({
  name: "ImageLocality",
  preScore: (pod) => ({ state: imagesOf(pod) }),
  score(_pod, { images }, names, snapshot) {
    const all = Math.max(1, snapshot.nodes.length)
    let sum = 0
    for (const name of names) {
      const size = images[name]
      if (size !== undefined) sum += Math.trunc(size * (snapshot.nodesWithImage(name) / all))
    }
    const maxThreshold = maxContainerThreshold * names.length
    return Math.trunc(
      (scoreMax * (Math.min(Math.max(sum, minThreshold), maxThreshold) - minThreshold)) / (maxThreshold - minThreshold),
    )
  },
})

const imagesOf = ({ spec }: Pod): readonly string[] => {
  const containers = [...(spec.initContainers ?? []), ...(spec.containers ?? [])].map(({ image = "" }) => image)
  const volumes = (spec.volumes ?? []).flatMap((volume) => (volume.image ? [volume.image.reference ?? ""] : []))
  return [...containers, ...volumes].map(imageName)
}

/** Normalizes an image name as nodes report it, adding ":latest" if there is no tag or digest. */
export const imageName = (image: string): string =>
  image.lastIndexOf(":") <= image.lastIndexOf("/") ? `${image}:latest` : image
