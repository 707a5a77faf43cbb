// Finds images and containers by the names and IDs that users type.
import type { LocalContainer } from "../../machine/containers/daemon/records.ts"
import { internalHost, hasNoRegistry } from "../../machine/containers/images/absent.ts"
import type { ImageContent } from "../../machine/containers/images/content-types.ts"
import { imageIdOf } from "../../machine/containers/images/content.ts"
import { referenceOf } from "../../machine/containers/images/index.ts"
import { parseReference, type Reference } from "../../core/api/images/reference.ts"
import { familiarName } from "../../machine/containers/runtime/errors.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import { daemonError, Failure, type ToolName } from "./cli.ts"
import { imagesMax, type LocalImage } from "./image-store.ts"
import { onLaptop } from "./operations.ts"
import { askRegistry } from "./registry-client.ts"

export const hexOf = (digest: string): string => digest.replace(/^sha256:/, "")
export const shortId = (id: string): string => hexOf(id).slice(0, 12)

export const displayName = (tool: ToolName, full: string): string => (tool === "docker" ? familiarName(full) : full)

export function referenceFrom(name: string): Reference {
  const reference = parseReference(name)
  if ("error" in reference) throw new Failure(reference.error)
  return reference
}

/** The name for a new tag. Podman puts a name without a registry under localhost, and Docker under docker.io. */
export function newTag(tool: ToolName, name: string): Reference {
  const reference = referenceFrom(name)
  if (reference.digest) throw new Failure("refusing to create a tag with a digest reference")
  const hasHost = name.startsWith(`${reference.host}/`)
  return tool === "podman" && !hasHost ? referenceFrom(`localhost/${name}`) : reference
}

/** `name` is the full name that matched, and absent for an ID. */
export interface Match {
  readonly image: LocalImage
  readonly name?: string
}

export function* findImage(tool: ToolName, given: string): NetworkRun<Match | undefined> {
  const images = yield* onLaptop("images")
  for (const candidate of tool === "podman" ? [`localhost/${given}`, given] : [given]) {
    const reference = referenceOf(candidate)
    const name = reference?.digest ? `${reference.repository}@${reference.digest}` : (reference?.full ?? "")
    const image = images.find(({ tags, digests }) => tags.includes(name) || digests.includes(name))
    if (image) return { image, name }
  }
  const [image, other] = images.filter(({ id }) => hexOf(given) !== "" && hexOf(id).startsWith(hexOf(given)))
  return image && !other ? { image } : undefined
}

export function* imageNamed(tool: ToolName, name: string): NetworkRun<Match> {
  const found = yield* findImage(tool, name)
  if (found) return found
  throw daemonError(`No such image: ${familiarName(referenceOf(name)?.full ?? name)}`, `${name}: image not known`)
}

/** Stores an image under these full names, and returns its ID. */
export function* storeImage(content: ImageContent, names: readonly string[]): NetworkRun<string> {
  if (yield* onLaptop("addImage", content, names)) return imageIdOf(content)
  throw daemonError(`the simulated laptop holds at most ${imagesMax} images: remove some with "docker image prune"`)
}

/** Names an image of the user's own. Nodes then cannot pull that name until it is pushed. */
export function* tagImage(content: ImageContent, tags: readonly Reference[]): NetworkRun<string> {
  const names = tags.map(({ full }) => full)
  const id = yield* storeImage(content, names)
  for (const { host, repository } of tags) {
    const mayGetStandIn = host !== internalHost && !hasNoRegistry(host)
    if (mayGetStandIn && repository !== referenceOf(content.from)?.repository)
      yield* askRegistry({ type: "reserve", repository })
  }
  return id
}

export function* findContainer(name: string): NetworkRun<LocalContainer | undefined> {
  const containers = yield* onLaptop("containers")
  const [first, other] = containers.filter(({ id }) => name !== "" && id.startsWith(name))
  return containers.find((each) => each.name === name) ?? (other ? undefined : first)
}

export function* containerNamed(name: string): NetworkRun<LocalContainer> {
  const found = yield* findContainer(name)
  if (found) return found
  throw daemonError(`No such container: ${name}`, `no container with name or ID "${name}" found: no such container`)
}
