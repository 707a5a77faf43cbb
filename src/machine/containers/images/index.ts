import { memoised } from "../../../core/base/memo.ts"
import { absent, internalHost, invalidHosts, hasNoRegistry, windows } from "./absent.ts"
import { images } from "./catalogue.ts"
import type { DeclaredImage } from "./declared.ts"
import type { Image } from "./image.ts"
import { effectiveTag } from "../../../core/api/images/digests.ts"
import { digestOf, parseReference, type Reference } from "../../../core/api/images/reference.ts"
import { usualPorts } from "../../../core/api/images/usual-ports.ts"
import { isMisspelling } from "./misspellings.ts"
import { standIn as standInFor } from "./stand-in.ts"

/** The result of looking up an image in the registry. */
export type Found =
  | {
      readonly type: "image"
      readonly image: Image
      readonly standIn?: true
      readonly declared?: DeclaredImage
      /** Set if a Dockerfile built it. It is "incomplete" if the build assumed a step. */
      readonly build?: "complete" | "incomplete"
    }
  | { readonly type: Missing }

/** The tag, repository or registry does not exist, or the image is for another platform. */
export type Missing = "no tag" | "no repository" | "no registry" | "no platform"

/**
 * Registries that serve another registry's images, as pairs of a pattern and its replacement in the repository name.
 */
const mirrors: readonly (readonly [RegExp, string])[] = [
  [/^(k8s\.gcr\.io|gcr\.io\/google[_-]containers)\//, "registry.k8s.io/"],
  [
    /^((?:public\.ecr\.aws|ecr-public\.aws\.com)\/docker|mirror\.gcr\.io|index\.docker\.io)\/library\//,
    "docker.io/library/",
  ],
  [/^public\.ecr\.aws\/nginx\/nginx$/, "docker.io/library/nginx"],
  [/^gcr\.io\/google_samples\//, "gcr.io/google-samples/"],
  [/^docker\.io\/kubernetes\/pause$/, "registry.k8s.io/pause"],
  [
    /^docker\.io\/(bitnamilegacy|bitnamisecure)\/kubectl$|^public\.ecr\.aws\/bitnami\/kubectl$/,
    "docker.io/bitnami/kubectl",
  ],
  [/^docker\.io\/(lachlanevenson\/k8s-kubectl|d3fk\/kubectl)$/, "docker.io/alpine/kubectl"],
  [/^docker\.io\/rancher\/kubectl$/, "registry.k8s.io/kubectl"],
  [/^(ghcr\.io\/jkroepke|docker\.io\/jettech)\/(kube-webhook-certgen)$/, "registry.k8s.io/ingress-nginx/$2"],
]

/** Undefined if the name is invalid. */
export const referenceOf = (name: string): Reference | undefined => {
  const reference = parseReference(name)
  return "error" in reference ? undefined : reference
}

/**
 * Looks up an image. A repository that is in the catalogue, or that a lesson declares (`declarations`), has only its
 * listed tags. Docker Hub's `library/` has only the known repositories. Any other repository gets a generic placeholder
 * image (a stand-in).
 */
export function findImage(reference: Reference, declarations: readonly DeclaredImage[] = []): Found {
  const siblings = declarations.filter(({ name }) => referenceOf(name)?.repository === reference.repository)
  const declared = siblings.find(({ name }) => {
    const full = referenceOf(name)?.full ?? ""
    return full === reference.full || digestOf(full) === reference.digest
  })
  const base = declared && baseImage(declared.from, "any tag")
  if (declared && base) return { type: "image", image: build(base, declared), declared }
  return described(reference) ?? (siblings.length > 0 ? { type: "no tag" } : undescribed(reference))
}

export type BaseTags = "listed tags" | "any tag"

function baseImage(name: string, tags: BaseTags): Image | undefined {
  const reference = referenceOf(name)
  const found = reference && described(reference)
  if (found?.type === "image") return found.image
  return reference && tags === "any tag" ? entriesFor(reference.repository)[0] : undefined
}

function build(base: Image, declared: DeclaredImage): Image {
  const { name: _name, from: _from, credentials: _credentials, env, files, tools = [], ...replaced } = declared
  return {
    ...base,
    // As in a Dockerfile, a new entrypoint resets the base image's command.
    ...(declared.entrypoint ? { cmd: [] } : {}),
    ...replaced,
    env: { ...base.env, ...env },
    files: { ...base.files, ...files },
    extra: [...(base.extra ?? []), ...tools],
  }
}

/** The catalogue's entries for a repository or a mirror of it. */
const entriesFor = memoised((given) => {
  const repository = mirrors.reduce((name, [from, to]) => name.replace(from, to), given)
  return images.filter((each) => each.repository === repository)
})

/** Whether the catalogue knows all the tags of a repository. */
export const isDescribed = (repository: string): boolean =>
  entriesFor(repository).some(({ hasOtherTags }) => !hasOtherTags)

function described(reference: Reference): Found | undefined {
  const { repository } = reference
  const known = entriesFor(repository)
  if (known.length === 0) return undefined
  const tag = effectiveTag(reference)
  const found = known.find((each) => tag === "" || each.tags.test(tag))
  if (!found) return isDescribed(repository) ? { type: "no tag" } : undefined
  return { type: "image", image: found.at?.(tag) ?? found }
}

function undescribed({ host, repository }: Reference): Found {
  if (host === internalHost) return { type: "no tag" }
  if (hasNoRegistry(host)) return { type: "no registry" }
  if (windows.test(repository)) return { type: "no platform" }
  const isUnknownOfficial = repository.startsWith("docker.io/library/") && !(repository in usualPorts)
  if (isUnknownOfficial || absent.test(repository) || invalidHosts.test(repository) || isMisspelling(repository))
    return { type: "no repository" }
  return { type: "image", image: standInFor(repository), standIn: true }
}

/** Whether this image is neither simulated nor declared, and would be replaced by a stand-in. */
export function standIn(image: string, declarations: readonly DeclaredImage[] = []): boolean {
  const reference = referenceOf(image)
  const found = reference && findImage(reference, declarations)
  return found?.type === "image" && found.standIn !== undefined
}

/**
 * The first error in a list of image declarations, prefixed with the declaration's index. Undefined if the list is
 * valid.
 */
export function problemOfDeclarations(declarations: readonly DeclaredImage[], tags: BaseTags): string | undefined {
  const names = declarations.map(({ name }) => referenceOf(name)?.full)
  for (const [index, { name, from }] of declarations.entries()) {
    if (names[index] === undefined) return `[${index}].name: "${name}" is not a valid image name`
    if (names.indexOf(names[index]) < index) return `[${index}].name: "${name}" is declared twice`
    if (!baseImage(from, tags))
      return `[${index}].from: "${from}" is not a simulated image; use one such as busybox:1.37 or orrery.dev/server:1`
  }
  return undefined
}
