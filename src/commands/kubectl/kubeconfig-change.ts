import type { Json, JsonObject } from "../../core/base/json.ts"
import type { FileProblem, Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { namedIn, sections, type ConfigFile, type Kubeconfig, type Named, type Section } from "./kubeconfig.ts"
import { toYaml } from "../../core/api/yaml-writer.ts"

/** A change to a kubeconfig entry: its new value, or null to delete it. */
export interface Change {
  readonly section: Section
  readonly name: string
  readonly value: JsonObject | null
}

/**
 * The default file for changes: the first one with any content, or else the last in the list. Upstream:
 * GetDefaultFilename.
 */
export function fileToChange({ files }: Kubeconfig): ConfigFile {
  return files.find(({ config }) => Object.keys(config).length > 0) ?? (files.at(-1) as ConfigFile)
}

/**
 * Writes each change to the file that defines its entry, and new entries to {@link fileToChange}. Upstream:
 * clientcmd.ModifyConfig.
 */
export function* changeEntries(kubeconfig: Kubeconfig, changes: readonly Change[]): Run<void> {
  for (const file of kubeconfig.files) {
    const own = changes.filter((change) => fileDefining(kubeconfig, change) === file)
    if (own.length > 0) yield* write(file.path, own.reduce(changed, file.config))
  }
}

/** Sets the current context, or unsets it in every file if `name` is "". */
export function* changeCurrent(kubeconfig: Kubeconfig, name: string): Run<void> {
  if (name === kubeconfig.currentContext) return
  const withCurrentContext = kubeconfig.files.filter(({ config }) => (config["current-context"] ?? "") !== "")
  for (const { path, config } of name === "" ? withCurrentContext : [withCurrentContext[0] ?? fileToChange(kubeconfig)])
    yield* write(path, { ...config, "current-context": name })
}

/** The file that defines an entry, or that a new entry is written to. */
export function fileDefining(kubeconfig: Kubeconfig, { section, name }: Omit<Change, "value">): ConfigFile {
  return (
    kubeconfig.files.find(({ config }) => namedIn(config, section).some((each) => each.name === name)) ??
    fileToChange(kubeconfig)
  )
}

function changed(config: JsonObject, { section, name, value }: Change): JsonObject {
  const others = namedIn(config, section).filter((each) => each.name !== name)
  return { ...config, [section]: entries(section, value === null ? others : [...others, { name, value }], required) }
}

function* write(path: string, config: JsonObject): Run<void> {
  const problem = (yield { type: "keep", path, text: toYaml(normalize(config)) }) as FileProblem | null
  if (problem) throw commandError(`open ${path}: ${problem.problem}`)
}

/** Normalizes a kubeconfig as kubectl writes it: entries sorted by name, and all standard fields present. */
function normalize(config: JsonObject): JsonObject {
  const listed = (section: Section): JsonObject => ({ [section]: entries(section, namedIn(config, section), required) })
  const { preferences: _none, ...rest } = config
  return {
    ...rest,
    apiVersion: "v1",
    kind: "Config",
    ...listed("clusters"),
    ...listed("contexts"),
    ...listed("users"),
    "current-context": config["current-context"] ?? "",
  }
}

type FieldsBySection = Readonly<Record<Section, readonly string[]>>

/** Fields that are written even if they are empty. */
const required: FieldsBySection = { clusters: ["server"], contexts: ["cluster", "user"], users: [] }

/** The order of fields in client-go's kubeconfig structs, which `kubectl config view -o json` follows. */
const fieldOrder: FieldsBySection = {
  clusters: [
    "server",
    "tls-server-name",
    "insecure-skip-tls-verify",
    "certificate-authority",
    "certificate-authority-data",
    "proxy-url",
    "disable-compression",
  ],
  contexts: ["cluster", "user", "namespace"],
  users: [
    "client-certificate",
    "client-certificate-data",
    "client-key",
    "client-key-data",
    "token",
    "tokenFile",
    "as",
    "username",
    "password",
    "auth-provider",
    "exec",
  ],
}

function entries(section: Section, all: readonly Named<JsonObject>[], form: FieldsBySection): Json {
  if (all.length === 0) return null
  const filled = (value: JsonObject): JsonObject => ({
    ...Object.fromEntries(
      form[section]
        .filter((field) => required[section].includes(field) || field in value)
        .map((field) => [field, value[field] ?? ""]),
    ),
    ...value,
  })
  return all
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, value }) => ({ name, [sections[section]]: filled(value) }))
}

/** Converts a merged kubeconfig to one `Config` object, with its fields in the order of client-go's structs. */
export function asObject({ clusters, users, contexts, currentContext }: Omit<Kubeconfig, "files">): JsonObject {
  return {
    kind: "Config",
    apiVersion: "v1",
    clusters: entries("clusters", clusters, fieldOrder),
    users: entries("users", users, fieldOrder),
    contexts: entries("contexts", contexts, fieldOrder),
    "current-context": currentContext,
  }
}
