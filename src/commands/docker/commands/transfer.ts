// pull and push.
import { print, printError } from "../../../machine/command-kit/effects.ts"
import type { ImageContent } from "../../../machine/containers/images/content-types.ts"
import {
  baseDownloadBytes,
  baseLayerDigest,
  downloadBytes,
  imageIdOf,
  imageOfContent,
  layersOf,
  manifestDigestOf,
} from "../../../machine/containers/images/content.ts"
import type { Reference } from "../../../core/api/images/reference.ts"
import type { PushRefusal, PushRequest, PushResponse } from "../../../machine/containers/registry/protocol.ts"
import { manifestsMax } from "../../../machine/containers/registry/repositories.ts"
import { isLoopbackHost } from "../../../machine/containers/images/absent.ts"
import { familiarName, noRegistryError } from "../../../machine/containers/runtime/errors.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { Failure, flag, type Command, type ToolName } from "../cli.ts"
import { findImage, hexOf, referenceFrom, shortId, storeImage } from "../names.ts"
import { onLaptop } from "../operations.ts"
import {
  askRegistry,
  download,
  resolveImage,
  storedCredentials,
  transfer,
  unreachableRegistry,
} from "../registry-client.ts"

type Say = (text: string) => NetworkRun<void>

export function* silent(): NetworkRun<void> {
  yield* print("")
}

/** Lowest first. */
export const layerDigestsOf = (content: ImageContent): readonly string[] => [
  ...(content.from === "" ? [] : [baseLayerDigest(content)]),
  ...layersOf(content).map(({ digest }) => digest),
]

const lines = (texts: readonly string[]): string => texts.map((text) => `${text}\n`).join("")

/** Podman's report of a transfer in either direction. */
const copying = (content: ImageContent): string =>
  lines([
    "Getting image source signatures",
    ...layerDigestsOf(content).map((digest) => `Copying blob ${shortId(digest)} done`),
    `Copying config ${shortId(imageIdOf(content)).slice(0, 10)} done`,
    "Writing manifest to image destination",
  ])

export const standInNotice = (name: string): string =>
  `Orrery: the image ${familiarName(name)} is not simulated. A placeholder with a shell stands in for it.\n`

export function* pullImage(tool: ToolName, reference: Reference, say: Say): NetworkRun<ImageContent> {
  const { host, repository, tag, full } = reference
  if (tool === "podman") yield* say(`Trying to pull ${full}...\n`)
  const content = yield* resolveImage(reference)
  const digest = reference.digest || manifestDigestOf(content)
  const images = yield* onLaptop("images")
  const isCurrent = images.some(({ id }) => id === imageIdOf(content))
  const present = images.flatMap((each) => layerDigestsOf(each.content))
  if (tool === "docker")
    yield* say(`${reference.digest ? full : tag}: Pulling from ${repository.slice(host.length + 1)}\n`)
  if (!isCurrent) yield* download(content)
  yield* storeImage(content, [`${repository}@${digest}`, ...(reference.digest ? [] : [full])])
  const layers = layerDigestsOf(content).map(
    (each) => `${shortId(each)}: ${present.includes(each) ? "Already exists" : "Pull complete"}`,
  )
  const status = `Status: ${isCurrent ? "Image is up to date" : "Downloaded newer image"} for ${familiarName(full)}`
  yield* say(tool === "podman" ? copying(content) : lines([...(isCurrent ? [] : layers), `Digest: ${digest}`, status]))
  if (imageOfContent(content).standIn) yield* printError(standInNotice(content.from))
  return content
}

function* noteDefaultTag(tool: ToolName, name: string, say: Say): NetworkRun<void> {
  if (tool === "docker" && !/[:@][^/]*$/.test(name)) yield* say("Using default tag: latest\n")
}

export const platformFlag = flag("platform", "text")

export function checkPlatform(platform: string): void {
  if (!/^(linux(\/(amd64|x86_64))?|amd64)?$/.test(platform))
    throw new Failure(`the platform ${platform} is not simulated: every machine is linux/amd64`)
}

export const pull: Command = {
  names: ["pull", "image pull"],
  usage: "NAME[:TAG|@DIGEST]",
  summary: "Download an image from a registry",
  args: [1, 1],
  flags: [flag("quiet,q"), platformFlag],
  *run({ tool, args: [name = ""], flags }) {
    checkPlatform(flags.text("platform"))
    const reference = referenceFrom(name)
    const say = flags.bool("quiet") ? silent : print
    yield* noteDefaultTag(tool, name, say)
    const content = yield* pullImage(tool, reference, say)
    yield* print(`${tool === "docker" ? reference.full : hexOf(imageIdOf(content))}\n`)
    return 0
  },
}

const pushErrors: Readonly<Record<Exclude<PushRefusal, "no registry">, string>> = {
  denied: "denied: requested access to the resource is denied",
  "no credentials": "no basic auth credentials",
  "bad credentials": "unauthorized: authentication required",
  full: `denied: the simulated registry holds at most ${manifestsMax} images`,
}

/** Returns the digests of the layers that the repository had. */
function* sendPush(request: PushRequest, { host, full }: Reference): NetworkRun<readonly string[]> {
  const response = yield* askRegistry<PushResponse>(request)
  if (response.type === "accepted") return response.existing
  if (response.type === "unreachable") throw unreachableRegistry(full, response.error)
  if (response.type !== "no registry") throw new Failure(pushErrors[response.type])
  const advice = isLoopbackHost(host)
    ? "\nOrrery: a registry on the laptop is not simulated. Push to registry.internal."
    : ""
  throw unreachableRegistry(full, noRegistryError(host) + advice)
}

export function* pushImage(tool: ToolName, content: ImageContent, reference: Reference, say: Say): NetworkRun<void> {
  const { repository, tag, full } = reference
  const request = { reference: full, content, credentials: yield* storedCredentials(reference) }
  const existing = yield* sendPush({ type: "check layers", ...request }, reference)
  yield* transfer(
    downloadBytes(content) - (existing.includes(baseLayerDigest(content)) ? baseDownloadBytes(content) : 0),
  )
  yield* sendPush({ type: "put manifest", ...request }, reference)
  const digest = manifestDigestOf(content)
  yield* storeImage(content, [`${repository}@${digest}`])
  const layers = layerDigestsOf(content)
    .map((each) => `${shortId(each)}: ${existing.includes(each) ? "Layer already exists" : "Pushed"}`)
    .toReversed()
  const manifestBytes = 318 + 209 * layers.length
  yield* say(
    tool === "podman" ? copying(content) : lines([...layers, `${tag}: digest: ${digest} size: ${manifestBytes}`]),
  )
}

export const push: Command = {
  names: ["push", "image push"],
  usage: "NAME[:TAG]",
  summary: "Upload an image to a registry",
  args: [1, 2],
  flags: [flag("quiet,q")],
  *run({ tool, args: [name = "", destination], flags }) {
    if (tool === "docker" && destination !== undefined) throw new Failure("docker: 'docker push' requires 1 argument")
    const found = yield* findImage(tool, name)
    const reference = referenceFrom(destination?.replace(/^docker:\/\//, "") ?? found?.name ?? name)
    if (reference.digest) throw new Failure("cannot push a digest reference")
    const say = flags.bool("quiet") ? silent : print
    yield* noteDefaultTag(tool, name, say)
    if (tool === "docker") yield* say(`The push refers to repository [${reference.repository}]\n`)
    if (!found || (found.name === undefined && destination === undefined)) {
      const images = yield* onLaptop("images")
      const hasOtherTag = images.some(({ tags }) => tags.some((tag) => tag.startsWith(`${reference.repository}:`)))
      const message = hasOtherTag
        ? `tag does not exist: ${familiarName(reference.full)}`
        : `An image does not exist locally with the tag: ${familiarName(reference.repository)}`
      throw new Failure(message, { podman: `${name}: image not known` })
    }
    yield* pushImage(tool, found.image.content, reference, say)
    if (flags.bool("quiet") && tool === "docker") yield* print(`${reference.full}\n`)
    return 0
  },
}
