import { goQuote } from "../../../core/api/go-text.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { isEnvironmentName } from "../../../core/api/names.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { printError, print, type Run } from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { allSubjects, type Subject } from "../visitor.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { referenceText, Resolver } from "../environment-references.ts"
import { omitEmpty } from "../generate.ts"
import { byText } from "../../../core/api/go-json.ts"
import {
  containerNames,
  matchesWildcard,
  setEach,
  setFlags,
  setSubjects,
  withContainers,
  withPodSpec,
} from "../set-helpers.ts"

/** `kubectl set env`: sets, removes and lists the environment variables of containers. */
export const setEnv: Command = {
  name: "set env",
  flags: [
    ...setFlags,
    { name: "containers", short: "c", type: "text" },
    { name: "from", type: "text" },
    { name: "prefix", type: "text" },
    { name: "env", short: "e", type: "array" },
    { name: "keys", type: "list" },
    { name: "list", type: "bool" },
    { name: "resolve", type: "bool" },
    { name: "overwrite", type: "bool" },
  ],
  *run(call) {
    const { flags } = call
    const { resources, words } = split(call.args)
    if (!flags.given("filename") && resources.length === 0)
      throw commandError("one or more resources must be specified as <resource> <name> or <resource>/<name>")
    if (flags.bool("list") && flags.text("output") !== "")
      throw commandError("--list and --output may not be specified together")
    if (flags.list("keys").length > 0 && flags.text("from") === "")
      throw commandError("when specifying --keys, a configmap or secret must be provided with --from")
    const parsed = changesOf(call, [...flags.list("env"), ...words])
    const all = [...parsed.set, ...(yield* imported(call))].map((variable) => ({
      ...variable,
      name: flags.text("prefix") + textAt(variable, "name"),
    }))
    const changes: Changes = { set: all, removed: parsed.removed }
    const subjects = yield* setSubjects(call, resources)
    for (const subject of subjects) yield* warn(call, subject)
    if (flags.bool("list")) {
      for (const subject of subjects) yield* list(call, subject, changes)
      return
    }
    yield* setEach(call, subjects, {
      done: "env updated",
      errorPrefix: "failed to patch env update to pod template: ",
      change: (object, subject) => changed(call, subject, object, changes),
    })
  },
}

interface Changes {
  readonly set: readonly JsonObject[]
  readonly removed: readonly string[]
}

/**
 * Splits the arguments into resources and the variables after them: `NAME=value`, `NAME-`, or `-` to read standard
 * input.
 */
function split(args: readonly string[]): { readonly resources: readonly string[]; readonly words: readonly string[] } {
  const isVariable = (word: string): boolean => word.includes("=", 1) || word.endsWith("-")
  const first = args.findIndex(isVariable)
  if (first < 0) return { resources: args, words: [] }
  const words = args.slice(first)
  if (!words.every(isVariable))
    throw commandError(`all resources must be specified before environment changes: ${args.join(" ")}`)
  return { resources: args.slice(0, first), words }
}

function changesOf({ stdin }: Call, words: readonly string[]): Changes {
  const set: JsonObject[] = []
  const removed: string[] = []
  for (const word of words) {
    const equals = word.indexOf("=")
    if (word === "-")
      set.push(
        ...(stdin ?? "")
          .split("\n")
          .map((line) => line.replace(/#.*/, ""))
          .filter((line) => line.includes("="))
          .map(variableOf),
      )
    else if (equals >= 0) {
      const name = word.slice(0, equals)
      const reasons = isEnvironmentName(name)
      if (reasons.length > 0) throw commandError(`${goQuote(name)} is not a valid key name: ${reasons.join(";")}`)
      set.push(variableOf(word))
    } else if (word.endsWith("-")) removed.push(word.slice(0, -1))
    else throw commandError(`unknown environment variable: ${word}`)
  }
  if (removed.some((name) => set.some((variable) => variable["name"] === name)))
    throw commandError("can not both modify and remove the same environment variable in the same command")
  return { set, removed }
}

const variableOf = (text: string): JsonObject =>
  omitEmpty({ name: text.slice(0, text.indexOf("=")), value: text.slice(text.indexOf("=") + 1) })

/**
 * One environment variable for each key of the ConfigMap or Secret that `--from` names, limited to `--keys` if that is
 * given.
 */
function* imported(call: Call): Run<readonly JsonObject[]> {
  const from = call.flags.text("from")
  if (from === "") return []
  const found: JsonObject[] = []
  for (const { kind, name, object } of yield* allSubjects(
    { ...call, flags: call.flags.without("filename").without("selector").without("all") },
    [from],
  )) {
    const source =
      kind.group !== ""
        ? undefined
        : kind.kind === "Secret"
          ? "secretKeyRef"
          : kind.kind === "ConfigMap"
            ? "configMapKeyRef"
            : undefined
    if (!source) throw commandError("unsupported resource specified in --from")
    const { data = {} }: ApiObject & { readonly data?: Readonly<Record<string, Json>> } = object
    const keys = call.flags.list("keys")
    for (const key of Object.keys(data).toSorted(byText))
      if (keys.length === 0 || keys.includes(key))
        found.push({ name: yield* nameFor(key), valueFrom: { [source]: { name, key } } })
  }
  return found
}

function* nameFor(key: string): Run<string> {
  const name = key.replaceAll(/\W/g, "_").toUpperCase()
  if (name !== key) yield* printError(`Warning: key ${key} transferred to ${name}\n`)
  return name
}

function* warn({ flags }: Call, subject: Subject): Run<void> {
  const chosen = flags.text("containers", "*")
  let some = true
  withPodSpec(subject, subject.object, (spec) => {
    some = containerNames(spec).some((name) => matchesWildcard(name, chosen))
    return spec
  })
  if (!some)
    yield* printError(
      `Warning: ${subject.kind.kind}/${subject.name} does not have any containers matching ${goQuote(chosen)}\n`,
    )
}

function changed({ flags }: Call, subject: Subject, object: JsonObject, { set, removed }: Changes): JsonObject {
  const chosen = flags.text("containers", "*")
  return withPodSpec(subject, object, (spec) =>
    withContainers(spec, (container) => {
      if (!matchesWildcard(container["name"] as string, chosen)) return container
      const before = variablesOf(container)
      const clash = flags.bool("overwrite", true)
        ? undefined
        : before.find((own) =>
            set.some(({ name, value = "" }) => name === own["name"] && value !== (own["value"] ?? "")),
          )
      if (clash)
        throw commandError(
          `'${textAt(clash, "name")}' already has a value (${textAt(clash, "value")}), and --overwrite is false`,
        )
      const { env: _before, ...others } = container
      const env = updatedVariables(before, set, removed)
      return env.length > 0 ? { ...others, env } : others
    }),
  )
}

const variablesOf = ({ env }: JsonObject): readonly JsonObject[] =>
  Array.isArray(env) ? (env as readonly JsonObject[]) : []

/**
 * Applies the changes to a container's variables. A new variable replaces all existing ones of the same name. Removal
 * wins if a variable is both set and removed.
 */
function updatedVariables(
  before: readonly JsonObject[],
  set: readonly JsonObject[],
  removed: readonly string[],
): readonly JsonObject[] {
  const covered = new Set<unknown>(removed)
  const out: JsonObject[] = []
  for (const own of before) {
    if (covered.has(own["name"])) continue
    const newer = set.find(({ name }) => name === own["name"])
    if (newer) covered.add(own["name"])
    out.push(newer ?? own)
  }
  for (const variable of set) {
    if (covered.has(variable["name"])) continue
    covered.add(variable["name"])
    out.push(variable)
  }
  return out
}

function* list(call: Call, subject: Subject, changes: Changes): Run<void> {
  const chosen = call.flags.text("containers", "*")
  const containers: JsonObject[] = []
  withPodSpec(subject, changed(call, subject, subject.object, changes), (spec) => {
    for (const field of ["containers", "initContainers"])
      if (Array.isArray(spec[field])) containers.push(...(spec[field] as readonly JsonObject[]))
    return spec
  })
  const resolver = call.flags.bool("resolve") ? new Resolver(call, subject) : undefined
  for (const container of containers) {
    if (!matchesWildcard(container["name"] as string, chosen)) continue
    yield* print(`# ${subject.kind.kind} ${subject.name}, container ${textAt(container, "name")}\n`)
    for (const variable of variablesOf(container)) {
      const [name, source] = [textAt(variable, "name"), variable["valueFrom"]]
      const resolved = isObject(source)
        ? resolver
          ? yield* resolver.value(name, source, container)
          : undefined
        : textAt(variable, "value")
      yield* print(
        resolved === undefined ? `# ${name} from ${referenceText(source as JsonObject)}\n` : `${name}=${resolved}\n`,
      )
    }
    if (resolver) yield* resolver.printErrors()
  }
  if (resolver?.failed)
    throw commandError(`error: ${subject.kind.plural}/${subject.name} failed to retrieve valueFrom references`)
}
