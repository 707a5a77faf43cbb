import { baseName } from "../../../core/base/base-name.ts"
import { print, printError, readFolder, readVariable, type Run } from "../../../machine/command-kit/effects.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import type { Command } from "../command.ts"

export const pluginPrefix = "kubectl-"

/** Upstream asks cobra for its commands. */
const builtInNames = `alpha annotate api-resources api-versions apply attach auth autoscale certificate cluster-info
  completion config cordon cp create debug delete describe diff drain edit events exec explain expose get help kuberc
  kustomize label logs options patch plugin port-forward proxy replace rollout run scale set taint top uncordon version
  wait`.split(/\s+/)

export const isBuiltIn = (word: string): boolean => builtInNames.includes(word)

/** `kubectl plugin list`: lists the files named kubectl-* in the directories of PATH, and warns of those that cannot run. */
export const pluginList: Command = {
  name: "plugin list",
  flags: [{ name: "name-only", type: "bool" }],
  local: true,
  *run({ flags }) {
    const paths = yield* pluginPaths()
    if (paths.length === 0) throw commandError("unable to find any kubectl plugins in your PATH")
    yield* print("The following compatible plugins are available:\n\n")
    let count = 0
    for (const path of paths) {
      yield* print(`${flags.bool("name-only") ? baseName(path) : path}\n`)
      const warnings = yield* warningsOf(path, paths)
      yield* printError(warnings.map((warning) => `  - warning: ${warning}\n`).join(""))
      count += warnings.length
    }
    if (count > 0)
      throw commandError(count === 1 ? "one plugin warning was found" : `${count} plugin warnings were found`)
  },
}

function* pluginPaths(): Run<readonly string[]> {
  const paths: string[] = []
  for (const directory of new Set(((yield* readVariable("PATH")) ?? "").split(":").filter(Boolean))) {
    const names = yield* readFolder(directory)
    if ("problem" in names) continue
    const plugins = names.filter((name) => name.startsWith(pluginPrefix) && !name.endsWith("/"))
    paths.push(...plugins.map((name) => `${directory.replace(/\/$/, "")}/${name}`))
  }
  return paths
}

function* warningsOf(path: string, all: readonly string[]): Run<readonly string[]> {
  const name = baseName(path)
  const first = all.find((each) => baseName(each) === name)
  const [command = "", ...rest] = name.slice(pluginPrefix.length).split("-")
  const isExecutable = (yield { type: "executable", path }) !== false
  const isOverwriting = isBuiltIn(command) && (command !== "create" || rest.length === 0)
  return [
    ...(isExecutable ? [] : [`${path} identified as a kubectl plugin, but it is not executable`]),
    ...(first === path ? [] : [`${path} is overshadowed by a similarly named plugin: ${first}`]),
    ...(isOverwriting ? [`${name} overwrites existing command: "kubectl ${command}"`] : []),
  ]
}
