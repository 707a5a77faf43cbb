import { goQuote } from "../../core/api/go-text.ts"
import type { ResourceType } from "../../core/api/resource-type.ts"
import { matches } from "../../core/api/selectors.ts"
import { parseLabelSelector } from "../../core/api/label-parser.ts"
import { failure } from "../../core/api/status.ts"
import { readToolDocuments } from "../../core/api/yaml.ts"
import { formatYamlError } from "../../core/api/yaml-errors.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { isUrl, readFile, readFolder, type Run } from "../../machine/command-kit/effects.ts"
import { withChangeCause } from "./change-cause.ts"
import type { Call } from "./command.ts"
import { compiledTypes } from "./discovery.ts"
import { CommandError, messageForError, commandError, type Failure } from "../../machine/command-kit/errors.ts"
import { pathsMatching } from "./glob.ts"
import { decodeObject } from "../../core/api/schema/decode.ts"
import { goJson } from "../../core/api/go-json.ts"
import { buildKustomization } from "./kustomize/build.on-demand.ts"

/** An object read from a manifest, with its type and namespace resolved. */
export interface Manifest {
  readonly kind: ResourceType
  readonly namespace: string
  readonly name: string
  readonly object: JsonObject
  /** "STDIN" or a file's name. */
  readonly source: string
  /** The index of its document in standard input; undefined for files. */
  readonly document: number | undefined
}

export interface Manifests {
  readonly manifests: readonly Manifest[]
  /** Errors for documents that could not be read or have an unknown kind. The other manifests are still usable. */
  readonly failures: readonly Failure[]
}

/**
 * Reads the objects that `-f` names, expands lists, applies `--selector` and fills in namespaces. With `local`, the
 * server is not contacted: only built-in types are known, and objects are left as written. Upstream: cli-runtime's
 * resource builder.
 */
export function* readManifests(call: Call, local = false): Run<Manifests> {
  const manifests: Manifest[] = []
  const failures: Failure[] = []
  for (const { source, text } of yield* sourcesOf(call)) {
    const { documents, problem } = readToolDocuments(text)
    const ofStdin = (index: number): number | undefined => (source === stdin ? index : undefined)
    const failed = function* (index: number, message: string): Run<void> {
      failures.push({ type: "text", message })
      yield* reportDocument(ofStdin(index), { type: "text", message })
    }
    const invalid = !validates(call) ? -1 : documents.findIndex(({ value }) => validateTypeMeta(value) !== undefined)
    const readable = invalid < 0 ? documents : documents.slice(0, invalid)
    for (const [index, { value }] of readable.entries()) {
      for (const item of itemsOf(value)) {
        const kind = yield* kindIn(call, item, local)
        const made = manifestOf(local ? { ...call, enforceNamespace: false } : call, kind, item, source, ofStdin(index))
        if (typeof made === "string") yield* failed(index, made)
        else if (selected(call, made))
          manifests.push({ ...made, object: withChangeCause(call, local ? (item as JsonObject) : made.object) })
      }
    }
    if (invalid >= 0) {
      const why = validateTypeMeta(documents[invalid]?.value ?? null) ?? ""
      yield* failed(
        invalid,
        `error validating ${goQuote(source)}: error validating data: ${why}; if you choose to ignore these errors, turn validation off with --validate=false`,
      )
    } else if (problem)
      yield* failed(
        documents.length,
        `error parsing ${source}: error converting YAML to JSON: ${formatYamlError(problem)}`,
      )
  }
  return { manifests, failures }
}

/** Like {@link readManifests}, for a command whose arguments could name the objects instead. */
export function* readManifestsInsteadOf(call: Call, args: readonly string[]): Run<Manifests> {
  if (args.length === 0) return yield* readManifests(call)
  // A missing file is reported first.
  yield* sourcesOf(call)
  throw commandError(
    args.some((arg) => arg.includes("/"))
      ? "resource/name arguments cannot be provided when a path is specified"
      : "when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well",
  )
}

const stdin = "STDIN"

/** `replace --force` does not validate before it deletes. */
const validates = ({ command, flags }: Call): boolean =>
  (command === "replace" ? !flags.bool("force") : ["apply", "create"].includes(command)) &&
  flags.text("validate") !== "false"

/**
 * Tells the terminal whether one YAML document of standard input succeeded (`problem` is null) or failed. Prints
 * nothing, and does nothing for a manifest from a file (`document` is undefined).
 */
export function* reportDocument(document: number | undefined, problem: Failure | null): Run<void> {
  if (document === undefined) return
  const status =
    problem === null
      ? null
      : problem.type === "status"
        ? problem.status
        : failure(400, undefined, messageForError(problem))
  yield { type: "document", index: document, status }
}

interface Source {
  readonly source: string
  readonly text: string
}

export function* sourcesOf(call: Call): Run<readonly Source[]> {
  const sources: Source[] = []
  const failures: Failure[] = []
  for (const name of call.flags.list("filename")) {
    try {
      if (call.flags.given("kustomize")) sources.push({ source: name, text: yield* buildKustomization(name) })
      else sources.push(...(name === "-" ? [{ source: stdin, text: call.stdin ?? "" }] : yield* expandPath(call, name)))
    } catch (error) {
      if (!(error instanceof CommandError)) throw error
      failures.push(...error.failures)
    }
  }
  if (failures.length > 0) throw new CommandError(failures)
  return sources
}

/**
 * Reads a file, a URL, or the manifest files in a directory. `-R` includes subdirectories. Upstream:
 * resource.ExpandPathsToFileVisitors.
 */
function* expandPath(call: Call, path: string): Run<readonly Source[]> {
  const text = yield* readFile(path)
  if (typeof text === "string") return [{ source: path, text }]
  if (isUrl(path)) throw commandError(`unable to read URL ${goQuote(path)}, ${text.problem}`)
  if (text.problem === "permission denied")
    throw commandError(`the path ${goQuote(path)} cannot be accessed: stat ${path}: permission denied`)
  const names = yield* readFolder(path)
  if (!Array.isArray(names)) return yield* expandPattern(call, path)
  const inside = (name: string): string => `${path.replace(/\/$/, "")}/${name}`
  const found: Source[] = []
  for (const name of names as readonly string[]) {
    if (!name.endsWith("/")) {
      const own = isManifestName(name) ? yield* readFile(inside(name)) : undefined
      if (typeof own === "string") found.push({ source: inside(name), text: own })
    } else if (call.flags.bool("recursive")) found.push(...(yield* expandPath(call, inside(name.slice(0, -1)))))
  }
  return found
}

/** kubectl expands a pattern that the shell has left alone. */
function* expandPattern(call: Call, pattern: string): Run<readonly Source[]> {
  const paths = (yield* pathsMatching(pattern)).filter((path) => path !== pattern)
  if (paths.length === 0) throw commandError(`the path ${goQuote(pattern)} does not exist`)
  const found: Source[] = []
  for (const path of paths) found.push(...(yield* expandPath(call, path)))
  return found
}

/**
 * Whether a file in a directory is read as a manifest. Names that start with `._` are skipped, because macOS puts such
 * binary metadata files beside each file in an archive or on a USB drive.
 */
const isManifestName = (name: string): boolean => /\.(json|yaml|yml)$/.test(name) && !name.startsWith("._")

/**
 * Returns an error message if an object lacks `apiVersion` or `kind`. This is checked on the client, because no server
 * can validate such an object.
 */
function validateTypeMeta(value: Json): string | undefined {
  if (!isObject(value)) return "invalid object to validate"
  const missing = ["apiVersion", "kind"]
    .filter((field) => typeof value[field] !== "string" || value[field] === "")
    .map((field) => `${field} not set`)
  if (missing.length === 0) return undefined
  return missing.length === 1 ? missing[0] : `[${missing.join(", ")}]`
}

/** The items of a list (`kind: List`, `ConfigMapList`…), or the value itself if it is not a list. */
const itemsOf = (value: Json): readonly Json[] =>
  isObject(value) &&
  Array.isArray(value["items"]) &&
  typeof value["kind"] === "string" &&
  value["kind"].endsWith("List")
    ? (value["items"] as Json[])
    : [value]

function* kindIn({ discovery }: Call, value: Json, local: boolean): Run<ResourceType | undefined> {
  if (!isObject(value) || typeof value["kind"] !== "string" || typeof value["apiVersion"] !== "string") return undefined
  const { kind, apiVersion } = value as { readonly kind: string; readonly apiVersion: string }
  return local
    ? compiledTypes.byKind(apiVersion, kind)
    : yield* discovery.find(
        // kubectl also finds a kind in lower case. The server then refuses the object.
        (types) =>
          types.byKind(apiVersion, kind) ??
          types.all.find((each) => each.apiVersion === apiVersion && each.kind.toLowerCase() === kind),
      )
}

function manifestOf(
  call: Call,
  kind: ResourceType | undefined,
  value: Json,
  source: string,
  document: number | undefined,
): Manifest | string {
  if (!isObject(value) || typeof value["kind"] !== "string" || value["kind"] === "")
    return `unable to decode ${goQuote(source)}: Object 'Kind' is missing in '${goJson(value)}'`
  const metadata = isObject(value["metadata"]) ? value["metadata"] : {}
  // kubectl decodes the metadata itself, before it sends anything.
  if (Array.isArray(value["metadata"]))
    return `unable to decode ${goQuote(source)}: json: cannot unmarshal array into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta`
  const decoded = decodeObject("v1/ConfigMap", { metadata })
  if (!decoded.ok) return `unable to decode ${goQuote(source)}: ${decoded.error}`
  const text = (field: string): string => (typeof metadata[field] === "string" ? metadata[field] : "")
  const version = typeof value["apiVersion"] === "string" ? value["apiVersion"] : ""
  // These commands decode into Go types, which fails before the kind is looked up.
  if (version === "" && /^(auth|rollout|set) /.test(call.command))
    return `unable to decode ${goQuote(source)}: Object 'apiVersion' is missing in '${goJson(value)}'`
  if (!kind) {
    const what = `no matches for kind ${goQuote(value["kind"])} in version ${goQuote(version)}`
    return `resource mapping not found for name: ${goQuote(text("name"))} namespace: ${goQuote(text("namespace"))} from ${goQuote(source)}: ${what}\nensure CRDs are installed first`
  }
  const own = text("namespace")
  if (kind.namespaced && own !== "" && call.enforceNamespace && own !== call.namespace) {
    return `the namespace from the provided object ${goQuote(own)} does not match the namespace ${goQuote(call.namespace)}. You must pass '--namespace=${own}' to perform this operation.`
  }
  const namespace = kind.namespaced ? own || call.namespace : ""
  const { namespace: given, ...others } = metadata
  const object =
    given === (namespace || undefined) ? value : { ...value, metadata: { ...others, ...(namespace && { namespace }) } }
  return { kind, namespace, name: text("name"), object, source, document }
}

function selected({ flags }: Call, { object }: Manifest): boolean {
  const text = flags.text("selector")
  if (text === "") return true
  const selector = parseLabelSelector(text)
  if (!selector.ok) throw commandError(`the provided selector ${goQuote(text)} is not valid: ${selector.error}`)
  const labels = isObject(object["metadata"]) ? object["metadata"]["labels"] : undefined
  return matches(selector.value, isObject(labels) ? (labels as Record<string, string>) : undefined)
}
