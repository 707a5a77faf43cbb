// configMapGenerator and secretGenerator.
import { isConfigMapKey } from "../../../core/api/names.ts"
import { base64OfBytes } from "../../../core/base/base64.ts"
import { fileBytesOf, isBinary } from "../../../core/base/binary-text.ts"
import type { Json } from "../../../core/base/json.ts"
import type { Run } from "../../../machine/command-kit/effects.ts"
import { contentHash } from "../content-hash.ts"
import { parseLiteral } from "../contents.ts"
import { withContext } from "../../../machine/command-kit/error-context.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { childOf, isFields, put, valueAt, type Fields } from "../../../machine/command-kit/mutable.ts"
import { cleanBaseName } from "../../../machine/command-kit/paths.ts"
import type { Generator, GeneratorOptions } from "./kustomization.ts"
import { loadFile, type Root } from "./loader.ts"
import { allIds, idOf, idText, newResource, sameId, setMetadata, type Resource } from "./resource.ts"

type Pair = readonly [key: string, value: string]

function* readPairs(root: Root, { envs = [], env, literals = [], files = [] }: Generator): Run<Pair[]> {
  const pairs: Pair[] = []
  for (const path of env ? [...envs, env] : envs) {
    const text = yield* withContext(`env source files: [${path}]`, loadFile(root, path))
    for (const line of text.split(/\r?\n/).map((each) => each.trimStart())) {
      if (line !== "" && !line.startsWith("#")) pairs.push(line.includes("=") ? parseLiteral(line) : [line, ""])
    }
  }
  for (const literal of literals) {
    const [key, value] = parseLiteral(literal)
    pairs.push([key, value.replace(/^(["'])(.*)\1$/s, "$2")])
  }
  for (const source of files) {
    const [key, path] = source.includes("=") ? parseLiteral(source) : [cleanBaseName(source), source]
    pairs.push([key, yield* withContext(`file sources: [${source}]`, loadFile(root, path))])
  }
  return pairs
}

const base64LineLength = 70

/** Kustomize breaks long base64 values into lines, and the name's hash covers the line breaks. */
function wrappedBase64(text: string): string {
  const encoded = base64OfBytes(fileBytesOf(text))
  return encoded.length < base64LineLength ? encoded : encoded.replaceAll(/.{1,70}/g, "$&\n")
}

/** Adds the object that a generator describes, or merges it into one of a base. */
export function* generate(
  resources: Resource[],
  root: Root,
  kind: "ConfigMap" | "Secret",
  generator: Generator,
  shared: GeneratorOptions = {},
): Run<void> {
  const { name, namespace, options = {} } = generator
  if (!name) throw commandError(`a ${kind.toLowerCase()} must have a name`)
  const data: Fields = {}
  const binaryData: Fields = {}
  for (const [key, value] of yield* withContext("loading KV pairs", readPairs(root, generator))) {
    const reasons = isConfigMapKey(key)
    if (reasons.length > 0) throw commandError(`"${key}" is not a valid key name for a ${kind}: ${reasons.join(";")}`)
    if (Object.hasOwn(data, key) || Object.hasOwn(binaryData, key))
      throw commandError(`${kind.toLowerCase()} ${name} illegally repeats the key \`${key}\``)
    if (kind === "ConfigMap" && isBinary(value)) put(binaryData, key, wrappedBase64(value))
    else put(data, key, kind === "Secret" ? wrappedBase64(value) : value)
  }
  const object: Fields = {
    apiVersion: "v1",
    kind,
    metadata: {
      name,
      ...(namespace ? { namespace } : {}),
      ...unlessEmpty("labels", { ...shared.labels, ...options.labels }),
      ...unlessEmpty("annotations", { ...shared.annotations, ...options.annotations }),
    },
    ...(kind === "Secret" ? { data, type: generator.type || "Opaque" } : unlessEmpty("data", data)),
    ...unlessEmpty("binaryData", binaryData),
    ...(shared.immutable || options.immutable ? { immutable: true } : {}),
  }
  const needsHash = !shared.disableNameSuffixHash && !options.disableNameSuffixHash
  absorb(resources, newResource(object, needsHash), generator.behavior)
}

const unlessEmpty = (key: string, map: Fields): Fields => (Object.keys(map).length > 0 ? { [key]: map } : {})

function mapAt(object: Fields, ...path: readonly string[]): Fields {
  const value = valueAt(object, ...path)
  return isFields(value) ? value : {}
}

function absorb(resources: Resource[], generated: Resource, behavior = "unspecified"): void {
  const id = idOf(generated)
  const overrides = behavior === "merge" || behavior === "replace"
  const existing = resources.find((resource) => allIds(resource).some((other) => sameId(other, id)))
  if (!existing) {
    if (overrides)
      throw commandError(`merging from generator: id ${idText(id)} does not exist; cannot merge or replace`)
    resources.push(generated)
    return
  }
  if (!overrides)
    throw commandError(
      `merging from generator: id ${idText(id)} exists; can not use behavior: '${behavior}', behavior must be merge or replace`,
    )
  const [before, after] = [existing.object, generated.object]
  const merged = (...path: readonly string[]): Fields =>
    unlessEmpty(path.at(-1) ?? "", { ...mapAt(before, ...path), ...mapAt(after, ...path) })
  existing.object = {
    ...after,
    ...(behavior === "merge" ? { ...merged("data"), ...merged("binaryData") } : {}),
    metadata: { ...childOf(before, "metadata"), ...merged("metadata", "labels"), ...merged("metadata", "annotations") },
  }
  existing.needsHash &&= generated.needsHash
}

/** Appends a hash of a generated object's content to its name, so that new content rolls out the Pods that use it. */
export function appendHash(resource: Resource): void {
  const { kind, name } = idOf(resource)
  const object = resource.object as Readonly<Record<string, Json>>
  const extra = kind === "Secret" ? "stringData" : "binaryData"
  const hash = contentHash({
    kind,
    // Kustomize hashes an empty name.
    name: "",
    data: object["data"] ?? "",
    ...(kind === "Secret" ? { type: object["type"] ?? "" } : {}),
    ...(isFields(object[extra]) ? { [extra]: object[extra] } : {}),
  })
  setMetadata(resource, "name", `${name}-${hash}`)
}
