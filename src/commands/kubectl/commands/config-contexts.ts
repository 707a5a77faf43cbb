import { goQuote } from "../../../core/api/go-text.ts"
import { printError, print } from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { changeCurrent, changeEntries, fileToChange } from "../kubeconfig-change.ts"
import { readKubeconfig } from "../kubeconfig.ts"

/** Returns exactly `count` arguments, or throws the real kubectl's error. */
export function argumentsOf({ args }: Call, count: number): readonly string[] {
  if (args.length !== count) throw commandError(`Unexpected args: [${args.join(" ")}]`)
  return args
}

/** `kubectl config use-context NAME`. */
export const configUseContext: Command = {
  name: "config use-context",
  aliases: ["config use"],
  local: true,
  flags: [],
  *run(call) {
    const [name = ""] = argumentsOf(call, 1)
    const config = yield* readKubeconfig(call.flags, true)
    if (!config.contexts.some((each) => each.name === name))
      throw commandError(`no context exists with the name: ${goQuote(name)}`)
    yield* changeCurrent(config, name)
    yield* print(`Switched to context ${goQuote(name)}.\n`)
  },
}

/** `kubectl config set-context NAME | --current`: fields without a flag keep their values. */
export const configSetContext: Command = {
  name: "config set-context",
  local: true,
  flags: [{ name: "current", type: "bool" }],
  *run(call) {
    const { flags, args } = call
    if (args.length > 1) argumentsOf(call, 1)
    const current = flags.bool("current")
    if (current && args.length > 0) throw commandError("you cannot specify both a context name and --current")
    if (!current && !args[0]) throw commandError("you must specify a non-empty context name or --current")
    const config = yield* readKubeconfig(flags, true)
    const name = current ? config.currentContext : (args[0] ?? "")
    if (name === "") throw commandError("no current context is set")
    const known = config.contexts.find((each) => each.name === name)
    const fields = ["cluster", "user", "namespace"]
      .filter((field) => flags.given(field))
      .map((field): [string, string] => [field, flags.text(field)])
    const { namespace, ...value } = { ...known?.value, ...Object.fromEntries(fields) }
    yield* changeEntries(config, [{ section: "contexts", name, value: namespace ? { ...value, namespace } : value }])
    yield* print(`Context ${goQuote(name)} ${known ? "modified" : "created"}.\n`)
  },
}

/** `kubectl config rename-context NAME NEW_NAME`. Also updates `current-context` if it names that context. */
export const configRenameContext: Command = {
  name: "config rename-context",
  local: true,
  flags: [],
  *run(call) {
    const [name = "", newName = ""] = argumentsOf(call, 2)
    const config = yield* readKubeconfig(call.flags, true)
    const { path } = fileToChange(config)
    const known = config.contexts.find((each) => each.name === name)
    if (!known) throw commandError(`cannot rename the context ${goQuote(name)}, it's not in ${path}`)
    if (config.contexts.some((each) => each.name === newName))
      throw commandError(
        `cannot rename the context ${goQuote(name)}, the context ${goQuote(newName)} already exists in ${path}`,
      )
    yield* changeEntries(config, [
      { section: "contexts", name, value: null },
      { section: "contexts", name: newName, value: known.value },
    ])
    if (config.currentContext === name) yield* changeCurrent(yield* readKubeconfig(call.flags, true), newName)
    yield* print(`Context ${goQuote(name)} renamed to ${goQuote(newName)}.\n`)
  },
}

/** `kubectl config delete-context NAME`. */
export const configDeleteContext: Command = {
  name: "config delete-context",
  local: true,
  flags: [],
  *run(call) {
    const [name = ""] = argumentsOf(call, 1)
    const config = yield* readKubeconfig(call.flags, true)
    const { path } = fileToChange(config)
    if (!config.contexts.some((each) => each.name === name))
      throw commandError(`cannot delete context ${name}, not in ${path}`)
    if (config.currentContext === name)
      yield* printError(
        'warning: this removed your active context, use "kubectl config use-context" to select a different one\n',
      )
    yield* changeEntries(config, [{ section: "contexts", name, value: null }])
    yield* print(`deleted context ${name} from ${path}\n`)
  },
}
