// The images that were pushed, on the registry's disk. A manifest never changes; a tag points to one of them.
import { prefixEnd } from "../../../core/base/table.ts"
import type { Disk, ReadableDisk } from "../../../core/sim/types.ts"
import { hasNoRegistry } from "../images/absent.ts"
import type { ImageContent } from "../images/content-types.ts"
import { baseLayerDigest, downloadBytes, layersOf, manifestDigestOf, unsimulatedProgramOf } from "../images/content.ts"
import { findImage, referenceOf } from "../images/index.ts"
import type { Reference } from "../../../core/api/images/reference.ts"
import { authorizePull, whyNotPush, type RegistryData } from "./accounts.ts"
import { hashOfCredentials, type Credentials } from "./credentials.ts"
import type { PushRequest, PushResponse, RegistryResponse } from "./protocol.ts"

export const manifestsMax = 200

const manifestsRoot = "manifests/"
const manifestKey = (repository: string, digest: string): string => `${manifestsRoot}${repository}@${digest}`
const tagsRoot = "tags/"
const tagKey = ({ repository, tag }: Reference): string => `${tagsRoot}${repository}:${tag}`
const reservedKey = (repository: string): string => `reserved/${repository}`

const valuesBelow = (disk: Disk, prefix: string): readonly ImageContent[] =>
  Array.from(disk.entries(prefix, prefixEnd(prefix)), ([, value]) => value as ImageContent)

const manifestsOf = (disk: Disk, repository: string): readonly ImageContent[] =>
  valuesBelow(disk, manifestKey(repository, ""))

/** The full name of each tag that was pushed, with the digest that it points to. */
export const pushedTags = (disk: ReadableDisk): readonly (readonly [name: string, digest: string])[] =>
  Array.from(disk.entries(tagsRoot, prefixEnd(tagsRoot)), ([key, digest]) => [
    key.slice(tagsRoot.length),
    digest as string,
  ])

export const reserve = (disk: Disk, repository: string): void => disk.write(reservedKey(repository), true)

export function manifestFor(data: RegistryData, name: string, credentials: readonly Credentials[]): RegistryResponse {
  const reference = referenceOf(name)
  if (!reference) return { type: "no repository" }
  const access = authorizePull(data, reference, credentials)
  if (access === "no credentials" || access === "bad credentials") return { type: access }
  const response = lookUp(data, reference)
  return response.type === "manifest" && access !== "public"
    ? { ...response, accepted: hashOfCredentials(access) }
    : response
}

function lookUp({ disk, declared }: RegistryData, reference: Reference): RegistryResponse {
  const { repository } = reference
  const digest = reference.digest || ((disk.read(tagKey(reference)) as string | undefined) ?? "")
  const content = disk.read(manifestKey(repository, digest)) as ImageContent | undefined
  if (content) {
    const isStandIn = unsimulatedProgramOf(content) !== undefined
    return {
      type: "manifest",
      sizeBytes: downloadBytes(content),
      content,
      ...(isStandIn && { standIn: true }),
    }
  }
  const found = findImage(reference, declared)
  const isReal = found.type === "image" && !found.standIn
  if (!isReal && manifestsOf(disk, repository).length > 0) return { type: "no tag" }
  if (found.type !== "image") return found
  if (found.standIn && disk.read(reservedKey(repository))) return { type: "no repository" }
  const { image, declared: declaration, ...origin } = found
  return {
    ...origin,
    type: "manifest",
    sizeBytes: image.sizeBytes,
    ...(declaration && withoutCredentials(declaration)),
  }
}

const withoutCredentials = ({ credentials: _secret, ...declared }: RegistryData["declared"][number]) => ({ declared })

export function push(data: RegistryData, { type, reference: name, content, credentials }: PushRequest): PushResponse {
  const { disk } = data
  const reference = referenceOf(name)
  if (!reference) return { type: "denied" }
  if (hasNoRegistry(reference.host)) return { type: "no registry" }
  const refusal = whyNotPush(data, reference, credentials)
  if (refusal) return { type: refusal }
  const digest = manifestDigestOf(content)
  const key = manifestKey(reference.repository, digest)
  if (!disk.read(key) && valuesBelow(disk, manifestsRoot).length >= manifestsMax) return { type: "full" }
  const existing = manifestsOf(disk, reference.repository).flatMap((each) => [
    baseLayerDigest(each),
    ...layersOf(each).map((layer) => layer.digest),
  ])
  if (type === "put manifest") {
    disk.write(key, content)
    disk.write(tagKey(reference), digest)
  }
  return { type: "accepted", existing: [...new Set(existing)] }
}
