// What follows from an image's content: its IDs, its files and how it runs.
import { derived } from "../../../core/base/memo.ts"
import type { ImageConfig, Layer, ImageContent } from "./content-types.ts"
import { defaultPath, type Image } from "./image.ts"
import { findImage, type Found } from "./index.ts"
import { digestOfName } from "../../../core/api/images/digests.ts"
import { digestOf, parseReference } from "../../../core/api/images/reference.ts"
import { baseName } from "../../../core/base/base-name.ts"
import { asBuiltStandIn } from "../../../core/api/images/stand-in.ts"
import { assumedStepsIn, assumedStepsPath, isOpaqueProgram } from "../programs/stand-in/assumed-steps.ts"
import { builtPrograms } from "./stand-in.ts"
import { pathFrom } from "../../command-kit/paths.ts"

type FoundImage = Extract<Found, { type: "image" }>

export const layersOf = ({ history }: ImageContent): readonly Layer[] => history.flatMap(({ layer }) => layer ?? [])

/** The image ID, which is the digest of its configuration. */
export const imageIdOf = derived(({ from, config, history }: ImageContent): string =>
  digestOf(JSON.stringify([from, config, history.map((each) => [each.createdBy, each.createdAt, each.layer?.digest])])),
)

/** The digest of the image's manifest, by which a registry knows it. */
export function manifestDigestOf(content: ImageContent): string {
  if (!content.config) return digestOfName(content.from)
  const digest = digestOf(`manifest ${imageIdOf(content)}`)
  return unsimulatedProgramOf(content) === undefined ? digest : asBuiltStandIn(digest)
}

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
  const found = "error" in reference ? undefined : findImage(reference, declared ? [declared] : [])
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
  const image = { ...base.image, ...settings, files, owners, sizeBytes: downloadBytes(content) }
  if (content.history.every(({ createdBy }) => createdBy === "")) return { ...base, image }
  const build = assumedStepsPath in files ? "incomplete" : "complete"
  return { ...base, build, image: { ...image, own: builtPrograms(base.image) } }
})

/** What the build of an image assumed to succeed. */
export const assumedStepsOf = (content: ImageContent): readonly string[] =>
  assumedStepsIn(imageOfContent(content).image.files?.[assumedStepsPath])

const otherLanguages = /^(python[\d.]*|flask|gunicorn|uvicorn|java|dotnet|go|ruby|bundle|rails)$/

/** The program that a built image starts, if its command alone shows that a placeholder will run instead. */
export function unsimulatedProgramOf(content: ImageContent): string | undefined {
  const { image, build, standIn } = imageOfContent(content)
  const command = [...image.entrypoint, ...image.cmd].join(" ").replace(/^\/bin\/sh -c (exec )?/, "")
  const [file = "", ...args] = command.split(" ")
  if (!build || args.includes("http.server")) return undefined
  const mayHaveAny = build === "incomplete" || standIn !== undefined
  const name = baseName(file)
  if (otherLanguages.test(name))
    return args.length > 0 && (mayHaveAny || image.extra?.includes(name)) ? name : undefined
  return isOpaqueProgram(image.files?.[pathFrom(image.workingDir ?? "/", file)]) ? file : undefined
}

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
