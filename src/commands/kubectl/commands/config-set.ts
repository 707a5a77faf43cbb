import type { Json, JsonObject } from "../../../core/base/json.ts"
import { print } from "../../../machine/command-kit/effects.ts"
import type { Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { changeCurrent, changeEntries } from "../kubeconfig-change.ts"
import { readKubeconfig, sections, type Kubeconfig, type Section } from "../kubeconfig.ts"
import { argumentsOf } from "./config-contexts.ts"

/**
 * A property path in a kubeconfig, such as `current-context` or `users.NAME.FIELD`. `field` is "" if the path ends at
 * the name, and `name` is "" if it ends at the section. Only `config unset` accepts such paths.
 */
type PropertyPath =
  | { readonly type: "current" }
  | { readonly type: "entry"; readonly section: Section; readonly name: string; readonly field: string }

/** Parses a property path. Entry names may contain dots, so existing names are tried first. */
function parsePropertyPath(property: string, config: Kubeconfig): PropertyPath {
  if (property === "current-context") return { type: "current" }
  const [section = "", ...words] = property.split(".")
  if (!Object.hasOwn(sections, section)) throw commandError(`unable to parse ${property} after [] at api.Config`)
  const rest = words.join(".")
  const known = config[section as Section]
    .map(({ name }) => name)
    .find((name) => rest === name || rest.startsWith(`${name}.`))
  const name = known ?? (words.length > 1 ? words.slice(0, -1).join(".") : rest)
  return { type: "entry", section: section as Section, name, field: rest.slice(name.length + 1) }
}

const bools = ["insecure-skip-tls-verify", "disable-compression"]

/** `kubectl config set PROPERTY VALUE`. */
export const configSet: Command = {
  name: "config set",
  local: true,
  flags: [],
  *run(call) {
    const [property = "", text = ""] = argumentsOf(call, 2)
    const config = yield* readKubeconfig(call.flags, true)
    const path = parsePropertyPath(property, config)
    if (path.type === "current") yield* changeCurrent(config, text)
    else {
      const { section, name, field } = path
      if (field === "") throw commandError(`can't set a map to a value: ${property}`)
      if (bools.includes(field) && text !== "true" && text !== "false")
        throw commandError(`can't parse ${text} as a boolean for ${field}`)
      const value: Json = bools.includes(field) ? text === "true" : text
      yield* changeEntries(config, [{ section, name, value: { ...entryOf(config, section, name), [field]: value } }])
    }
    yield* print(`Property "${property}" set.\n`)
  },
}

/** `kubectl config unset PROPERTY`: removes a field, an entry, or a whole section. */
export const configUnset: Command = {
  name: "config unset",
  local: true,
  flags: [],
  *run(call) {
    const [property = ""] = argumentsOf(call, 1)
    const config = yield* readKubeconfig(call.flags, true)
    const path = parsePropertyPath(property, config)
    if (path.type === "current") yield* changeCurrent(config, "")
    else {
      const { section, name, field } = path
      const known = entryOf(config, section, name)
      if (field !== "" && !known) throw commandError(`current map key \`${name}\` is invalid`)
      const { [field]: _gone, ...value } = known ?? {}
      const names = name === "" ? config[section].map((each) => each.name) : known ? [name] : []
      yield* changeEntries(
        config,
        names.map((each) => ({ section, name: each, value: field === "" ? null : value })),
      )
    }
    yield* print(`Property "${property}" unset.\n`)
  },
}

const entryOf = (config: Kubeconfig, section: Section, name: string): JsonObject | undefined =>
  config[section].find((each) => each.name === name)?.value
