// What follows from an image's content: its IDs, its files and how it runs.
import { derived } from "../../../core/base/memo.ts"
import type { ImageConfig, Layer, ImageContent } from "./content-types.ts"
import { defaultPath, type Image } from "./image.ts"
import { findImage, type Found } from "./index.ts"
import { digestOfName } from "../../../core/api/images/digests.ts"
import { digestOf, parseReference } from "../../../core/api/images/reference.ts"

type FoundImage = Extract<Found, { type: "image" }>

export const layersOf = ({ history }: ImageContent): readonly Layer[] => history.flatMap(({ layer }) => layer ?? [])

/** The image ID, which is the digest of its configuration. */
export const imageIdOf = derived(({ from, config, history }: ImageContent): string =>
  digestOf(JSON.stringify([from, config, history.map((each) => [each.createdBy, each.createdAt, each.layer?.digest])])),
)

/** The digest of the image's manifest, by which a registry knows it. */
export const manifestDigestOf = (content: ImageContent): string =>
  content.config ? digestOf(`manifest ${imageIdOf(content)}`) : digestOfName(content.from)

/** A base image counts as one layer. */
export const baseLayerDigest = ({ from }: ImageContent): string => digestOf(`layer ${from}`)

const scratch: Image = {
  repository: "scratch",
  tags: /^$/,
  sizeBytes: 0,
  entrypoint: [],
  cmd: [],
  commands: false,
  own: () => undefined,
}

const baseOf = derived(({ from, declared }: ImageContent): FoundImage => {
  const reference = parseReference(from)
  const found = "error" in reference ? undefined : findImage(reference, false, declared ? [declared] : [])
  return found?.type === "image" ? found : { type: "image", image: scratch }
})

/** The usual ratio of a layer's size on disk to its compressed size. */
const compression = 2.7

/** The catalogue has one compressed size for each repository, that of its full variant. */
export function baseDownloadBytes(content: ImageContent): number {
  const { sizeBytes, repository } = baseOf(content).image
  const tag = (content.declared?.from ?? content.from).replace(/^.*:/, "")
  const isDistribution = /\/(alpine|bash|debian)$/.test(repository)
  return Math.round(sizeBytes * (isDistribution ? 1 : tag.includes("alpine") ? 0.15 : tag.includes("slim") ? 0.2 : 1))
}

export const baseDiskBytes = (content: ImageContent): number => Math.round(baseDownloadBytes(content) * compression)

const layerBytes = (content: ImageContent): number => layersOf(content).reduce((sum, each) => sum + each.sizeBytes, 0)

export const diskBytes = (content: ImageContent): number => baseDiskBytes(content) + layerBytes(content)

export const downloadBytes = (content: ImageContent): number =>
  baseDownloadBytes(content) + Math.round(layerBytes(content) / compression)

/** The runnable image, with its layers merged. */
export const imageOfContent = derived((content: ImageContent): FoundImage => {
  const base = baseOf(content)
  if (!content.config) return base
  const { env, user, workingDir, entrypoint, cmd } = content.config
  const files = { ...base.image.files }
  const owners = { ...base.image.owners }
  for (const layer of layersOf(content)) {
    for (const path of layer.removed) {
      delete files[path]
      delete owners[path]
    }
    Object.assign(files, layer.files)
    Object.assign(owners, layer.owners)
  }
  const settings = { env, user, workingDir: workingDir || "/", entrypoint, cmd }
  return { ...base, image: { ...base.image, ...settings, files, owners, sizeBytes: downloadBytes(content) } }
})

export function configOf(content: ImageContent): ImageConfig {
  if (content.config) return content.config
  const { env = {}, user = "", workingDir = "", entrypoint, cmd } = baseOf(content).image
  return {
    env: { PATH: defaultPath, ...env },
    user,
    workingDir,
    entrypoint,
    cmd,
    exposedPorts: [],
    volumes: [],
    labels: {},
  }
}
