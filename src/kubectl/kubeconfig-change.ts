import type { Json, JsonObject } from "../base/json.ts"
import type { FileProblem, Run } from "../command-kit/asks.ts"
import { refuse } from "../command-kit/errors.ts"
import { namedIn, sections, type ConfigFile, type Kubeconfig, type Named, type Section } from "./kubeconfig.ts"
import { toYaml } from "../api/yaml-writer.ts"

/** What becomes of an entry: its new value, or null where it goes. */
export interface Change {
  readonly section: Section
  readonly name: string
  readonly value: JsonObject | null
}

/** The file that is meant where one is: the one that is there first, else the last that might be. Upstream: GetDefaultFilename. */
export function fileToChange({ files }: Kubeconfig): ConfigFile {
  return files.find(({ config }) => Object.keys(config).length > 0) ?? (files.at(-1) as ConfigFile)
}

/** Writes changes to the files that their entries come from, what is new to {@link fileToChange}. Upstream: clientcmd.ModifyConfig. */
export function* changeEntries(kubeconfig: Kubeconfig, changes: readonly Change[]): Run<void> {
  for (const file of kubeconfig.files) {
    const own = changes.filter((change) => homeOf(kubeconfig, change) === file)
    if (own.length > 0) yield* write(file.path, own.reduce(changed, file.config))
  }
}

/** Writes which context is the current one; none where that is "". */
export function* changeCurrent(kubeconfig: Kubeconfig, name: string): Run<void> {
  if (name === kubeconfig.currentContext) return
  const said = kubeconfig.files.filter(({ config }) => (config["current-context"] ?? "") !== "")
  for (const { path, config } of name === "" ? said : [said[0] ?? fileToChange(kubeconfig)])
    yield* write(path, { ...config, "current-context": name })
}

/** The file that defines an entry, or that a new entry is written to. */
export function homeOf(kubeconfig: Kubeconfig, { section, name }: Omit<Change, "value">): ConfigFile {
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
  const problem = (yield { type: "keep", path, text: toYaml(inForm(config)) }) as FileProblem | null
  if (problem) throw refuse(`open ${path}: ${problem.problem}`)
}

/** As kubectl writes it: entries by name, and what it always says. */
function inForm(config: JsonObject): JsonObject {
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

type Form = Readonly<Record<Section, readonly string[]>>

/** Fields that are written even where they are empty. */
const required: Form = { clusters: ["server"], contexts: ["cluster", "user"], users: [] }

/** Fields in the order of their type. */
const inOrder: Form = {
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

function entries(section: Section, all: readonly Named<JsonObject>[], form: Form): Json {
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

/** A kubeconfig as one object, its fields in the order of their type. */
export function asObject({ clusters, users, contexts, currentContext }: Omit<Kubeconfig, "files">): JsonObject {
  return {
    kind: "Config",
    apiVersion: "v1",
    clusters: entries("clusters", clusters, inOrder),
    users: entries("users", users, inOrder),
    contexts: entries("contexts", contexts, inOrder),
    "current-context": currentContext,
  }
}
