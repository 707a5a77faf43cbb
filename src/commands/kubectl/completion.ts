import type { ResourceType } from "../../core/api/resource-type.ts"
import { commonFlags, type Command } from "./command.ts"
import { commands } from "./commands/index.ts"
import type { ServedTypes } from "./discovery.ts"
import type { Flag } from "../../machine/command-kit/flags.ts"

/** A tab completion for the word at the cursor. `what` describes it. */
export interface Candidate {
  readonly text: string
  readonly what?: string
}

/** The data about the cluster and the local files that completion needs. */
export interface CompletionContext {
  readonly types: ServedTypes
  /** The namespace of the kubeconfig's context. */
  readonly namespace: string
  /** The names of a type's objects in a namespace; "" means all namespaces. */
  readonly names: (type: ResourceType, namespace: string) => readonly string[]
  /** The containers of a Pod, init containers last. */
  readonly containers: (pod: string, namespace: string) => readonly string[]
  /** The contexts of the kubeconfig. */
  readonly contexts: () => readonly string[]
  /** The file paths that start with `prefix`. */
  readonly paths: (prefix: string) => readonly string[]
}

/** Flags whose value is a file. */
const fileFlags: readonly string[] = [
  "filename",
  "kustomize",
  "patch-file",
  "from-file",
  "from-env-file",
  "kubeconfig",
  "cert",
  "key",
]

/** Commands whose arguments are Pod or node names, without a resource type. */
const pods: readonly string[] = ["logs", "exec", "attach", "port-forward"]
const nodes: readonly string[] = ["cordon", "uncordon", "drain"]
/** Commands whose first argument is a context. */
const contextCommands: readonly string[] = [
  "config use-context",
  "config use",
  "config delete-context",
  "config rename-context",
  "config set-context",
  "config get-contexts",
]
/** Commands that take a resource type followed by names. */
const resourceCommands: readonly string[] = [
  "get",
  "describe",
  "delete",
  "edit",
  "scale",
  "autoscale",
  "expose",
  "label",
  "annotate",
  "patch",
  "taint",
  "wait",
  "explain",
  "set image",
  "set env",
  "set resources",
  "rollout status",
  "rollout history",
  "rollout undo",
  "rollout restart",
  "rollout pause",
  "rollout resume",
]
const outputs = ["json", "yaml", "name", "wide", "jsonpath=", "custom-columns=", "go-template="]

/** The completions for `current`, the word at the cursor. `words` are the words between `kubectl` and it. */
export function completions(words: readonly string[], current: string, ctx: CompletionContext): readonly Candidate[] {
  const { command, args, flags, pendingFlag } = read(words)
  const namespace = flags.get("namespace") ?? ctx.namespace
  if (pendingFlag) return matching(current, valuesOf(pendingFlag, current, namespace, args, ctx))
  const assigned = /^(--[a-z-]+=)(.*)$/.exec(current)
  if (assigned)
    return valuesAfter(assigned[1] ?? "", assigned[2] ?? "", command, (flag) =>
      valuesOf(flag, assigned[2] ?? "", namespace, args, ctx),
    )
  if (current.startsWith("-")) return matching(current, flagsOf(command))
  if (!command) return matching(current, nextWords(args))
  return matching(current, [
    ...nextWords([...command.name.split(" "), ...args]),
    ...argumentsOf(command.name, args, current, namespace, ctx),
  ])
}

interface ParsedWords {
  readonly command: Command | undefined
  /** The positional arguments after the command's name. */
  readonly args: readonly string[]
  readonly flags: ReadonlyMap<string, string>
  /** The flag whose value comes next. */
  readonly pendingFlag: Flag | undefined
}

function read(words: readonly string[]): ParsedWords {
  const plain: string[] = []
  const flags = new Map<string, string>()
  let pendingFlag: Flag | undefined
  for (const word of words) {
    const known = [...commonFlags, ...(commandOf(plain)?.flags ?? commands.flatMap((command) => command.flags))]
    const [name, value] =
      word.startsWith("--") && word.includes("=")
        ? [word.slice(0, word.indexOf("=")), word.slice(word.indexOf("=") + 1)]
        : [word, undefined]
    if (pendingFlag) {
      flags.set(pendingFlag.name, word)
      pendingFlag = undefined
    } else if (word.startsWith("-")) {
      const flag = known.find(
        (each) => name === `--${each.name}` || (each.short !== undefined && name === `-${each.short}`),
      )
      if (flag && value !== undefined) flags.set(flag.name, value)
      pendingFlag =
        flag && value === undefined && flag.type !== "bool" && flag.noOptDefault === undefined ? flag : undefined
    } else plain.push(word)
  }
  const command = commandOf(plain)
  return { command, args: plain.slice(command?.name.split(" ").length ?? 0), flags, pendingFlag }
}

/** The command with the longest name that `words` start with, so "create secret tls" wins over "create". */
const commandOf = (words: readonly string[]): Command | undefined =>
  commands
    .filter(({ name }) => name.split(" ").every((word, i) => word === words[i]))
    .toSorted((a, b) => b.name.length - a.name.length)[0]

/** The words that can follow `words` in a command's name, such as "status" and "undo" after "rollout". */
function nextWords(words: readonly string[]): readonly Candidate[] {
  const next = commands.flatMap(({ name }) => {
    const own = name.split(" ")
    const word = own[words.length]
    return word !== undefined && words.every((each, i) => each === own[i]) ? [word] : []
  })
  return [...new Set(next)].toSorted().map((text) => ({ text }))
}

function flagsOf(command: Command | undefined): readonly Candidate[] {
  const all = [...(command?.flags ?? []), ...commonFlags]
  return all
    .map(({ name, type, noOptDefault }) => ({
      text: `--${name}${type === "bool" || noOptDefault !== undefined ? "" : "="}`,
    }))
    .toSorted((a, b) => (a.text < b.text ? -1 : 1))
}

function valuesAfter(
  start: string,
  prefix: string,
  command: Command | undefined,
  values: (flag: Flag) => readonly Candidate[],
): readonly Candidate[] {
  const flag = [...(command?.flags ?? []), ...commonFlags].find(({ name }) => `--${name}=` === start)
  return flag ? matching(prefix, values(flag)).map((each) => ({ ...each, text: start + each.text })) : []
}

function valuesOf(
  flag: Flag,
  prefix: string,
  namespace: string,
  args: readonly string[],
  { types, names, containers, contexts, paths }: CompletionContext,
): readonly Candidate[] {
  if (fileFlags.includes(flag.name)) return paths(prefix).map((text) => ({ text }))
  const namespaces = types.byName("namespaces")
  if (flag.name === "namespace" && namespaces) return names(namespaces, "").map((text) => ({ text }))
  if (flag.name === "context") return contexts().map((text) => ({ text }))
  if (flag.name === "output") return outputs.map((text) => ({ text }))
  if (flag.name === "container")
    return containers((args[0] ?? "").replace(/^pods?\//, ""), namespace).map((text) => ({ text }))
  return []
}

function argumentsOf(
  command: string,
  args: readonly string[],
  current: string,
  namespace: string,
  ctx: CompletionContext,
): readonly Candidate[] {
  const { types, names } = ctx
  const namesOf = (type: ResourceType | undefined, before = ""): readonly Candidate[] =>
    type ? names(type, type.namespaced ? namespace : "").map((text) => ({ text: before + text })) : []
  if (contextCommands.includes(command)) return args.length === 0 ? ctx.contexts().map((text) => ({ text })) : []
  const slash = current.indexOf("/")
  if (slash >= 0) return namesOf(types.byName(current.slice(0, slash)), current.slice(0, slash + 1))
  if (pods.includes(command)) return args.length === 0 ? namesOf(types.byName("pods")) : []
  if (nodes.includes(command)) return namesOf(types.byName("nodes"))
  if (command === "set image" && args.length > 0 && (args.length > 1 || args[0]?.includes("/"))) return []
  if (!resourceCommands.includes(command)) return []
  const [first] = args
  if (first === undefined)
    return types.all
      .filter(({ verbs }) => verbs.includes("get"))
      .map(({ plural, kind }) => ({ text: plural, what: kind }))
      .toSorted((a, b) => (a.text < b.text ? -1 : 1))
  return first.includes("/")
    ? []
    : namesOf(types.byName(first.toLowerCase())).filter(({ text }) => !args.includes(text))
}

/** The distinct candidates that start with `current`, including an exact match. */
function matching(current: string, candidates: readonly Candidate[]): readonly Candidate[] {
  const seen = new Set<string>()
  return candidates.filter(({ text }) => text.startsWith(current) && !seen.has(text) && seen.add(text))
}
