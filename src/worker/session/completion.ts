import { instant } from "../../core/base/instant.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { collectionKey } from "../../kubernetes/apiserver/resources.ts"
import { objectAt, servedUnder } from "../../world/cluster/observe.ts"
import { resourcesIn } from "../../world/cluster/served.ts"
import type { Outcome } from "../../machine/command-kit/effects.ts"
import { completions, type CompletionContext } from "../../commands/kubectl/completion.ts"
import { runAgainst } from "../../commands/kubectl/drive.ts"
import { completeGit } from "../../commands/git/git.on-demand.ts"
import { laptop } from "../../commands/laptop/laptop.ts"
import { programNames } from "../../machine/terminal/commands/index.ts"
import { foldersOn } from "../../machine/terminal/files.ts"
import type { Shell } from "../../machine/terminal/types.ts"
import { completePath } from "../../machine/terminal/paths.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { hostOf, slotOf, type ActorId } from "../../core/sim/types.ts"
import type { Completed, WorkerRequest } from "../protocol/protocol.ts"
import { terminalStateOf } from "./terminal-state.ts"
import { loadNodeMachine, loadWorkstation } from "../../world/cluster/node-machine.on-demand.ts"
import { examBase, isMissingOnBase } from "../../commands/laptop/exam-base.ts"

type Request = Extract<WorkerRequest, { type: "complete" }>

/** The most completions returned. */
const candidatesMax = 1_000

/**
 * Completes the word at the cursor from the current state of the cluster and the terminal's machine. The simulation is
 * unaffected.
 */
export function completeAt(
  kernel: Kernel,
  terminal: ActorId | undefined,
  { line, cursor, ...request }: Request,
): Pick<Completed, "from" | "candidates"> {
  // Keep only the command at the cursor. Drop everything up to the last separator, such as a pipe or semicolon, and a
  // leading `watch` or `sudo`.
  const written = line
    .slice(0, cursor)
    .replace(/^[^]*(?:[|;&(\n]|\bdo\b|\bthen\b)\s*/, "")
    .replace(/^sudo\s+(?!-)/, "")
    .replace(/^watch\s+(?:-n\s*[\d.]+\s+)?(?=[a-z])/, "")
  const words = written.split(/\s+/).filter((word, i, all) => word !== "" || i === all.length - 1)
  const current = words.at(-1) ?? ""
  const [program] = words
  const from = cursor - current.length
  const shell = shellOn(kernel, terminal, request)
  const isConsole = terminal !== undefined && slotOf(terminal) === 0
  const facts = isConsole ? kernel.hosts[hostOf(terminal) - 1]?.spec.facts : undefined
  const isWorkstation = facts?.["workstation"] === true
  const isBase = facts?.["role"] === "base"
  const hasKubectl = !isConsole || isWorkstation || (facts?.["examHost"] === true && !isBase)
  if (words.length < 2)
    return {
      from,
      candidates: programNames(
        isBase ? examBase : isWorkstation ? loadWorkstation() : isConsole ? loadNodeMachine() : laptop,
      )
        .filter((name) => name.startsWith(current) && !(isBase && isMissingOnBase(name)))
        .map((text) => ({ text })),
    }
  const paths = pathsIn(kernel, terminal, shell)
  const variable = /\$(\w*)$/.exec(current)
  if (variable)
    return {
      from: cursor - (variable[1] ?? "").length,
      candidates: Object.keys(shell.variables)
        .filter((name) => /^\w+$/.test(name) && name.startsWith(variable[1] ?? ""))
        .toSorted()
        .map((text) => ({ text })),
    }
  const disk = terminal === undefined ? undefined : kernel.hosts[hostOf(terminal) - 1]?.disk.view
  if (program === "git" && disk && !isConsole) {
    const files = { ...foldersOn(disk, "/"), read: (path: string) => disk.get(path) as string | undefined }
    const { directory } = shell
    const found = completeGit(words.slice(1, -1), current, { files, directory, paths })
    return { from, candidates: found.slice(0, candidatesMax).map((text) => ({ text })) }
  }
  const isFile = !hasKubectl || !["kubectl", "k"].includes(program ?? "") || /^\d?[<>]+$/.test(words.at(-2) ?? "")
  const candidates = isFile
    ? paths(current)
        .filter((path) => program !== "cd" || path.endsWith("/"))
        .map((text) => ({ text }))
    : completions(
        words.slice(1, -1),
        current,
        surroundingsIn(kernel, paths, (...argv) => configOn(kernel, terminal, shell, argv)),
      )
  return { from, candidates: candidates.slice(0, candidatesMax) }
}

/** A shell's state after its last command, or its initial state. */
function shellOn(
  kernel: Kernel,
  terminal: ActorId | undefined,
  { shell, remote }: Pick<Request, "shell" | "remote">,
): Shell {
  const host = terminal === undefined ? undefined : kernel.hosts[hostOf(terminal) - 1]
  const machine =
    host?.spec.facts["role"] === "base"
      ? examBase
      : terminal === undefined || slotOf(terminal) === 0
        ? loadNodeMachine()
        : laptop
  const state = terminal === undefined ? undefined : terminalStateOf(kernel, terminal)
  const initial = machine.shell(host?.spec.name ?? "")
  if (remote) return { ...initial, directory: remote.directory, variables: { ...initial.variables, HOME: remote.home } }
  return state?.shells.get(shell) ?? initial
}

/**
 * Completes paths on a terminal's machine, relative to the shell's directory. There are no completions if another
 * worker simulates that machine.
 */
function pathsIn(kernel: Kernel, terminal: ActorId | undefined, shell: Shell): CompletionContext["paths"] {
  const host = terminal === undefined ? undefined : kernel.hosts[hostOf(terminal) - 1]
  if (!host || !kernel.owns(host.id)) return () => []
  const { directory, variables } = shell
  const folders = foldersOn(host.disk.view, directory)
  return (written) => completePath(folders, written, variables["HOME"] ?? directory)
}

/**
 * The output of `kubectl config` with the kubeconfig in the learner's home directory on the terminal's machine; "" if
 * there is none.
 */
function configOn(kernel: Kernel, terminal: ActorId | undefined, shell: Shell, argv: readonly string[]): string {
  const host = terminal === undefined ? undefined : kernel.hosts[hostOf(terminal) - 1]
  const kubeconfig = host?.disk.view.get(`${shell.variables["HOME"]}/.kube/config`)
  if (typeof kubeconfig !== "string") return ""
  const refuse = (): Outcome => ({ status: 405, headers: {}, body: null })
  return runAgainst({ argv: ["config", ...argv], kubeconfig }, refuse, instant(0)).stdout
}

function surroundingsIn(
  kernel: Kernel,
  paths: CompletionContext["paths"],
  config: (...argv: readonly string[]) => string,
): CompletionContext {
  const resources = resourcesIn(kernel)
  return {
    paths,
    namespace: config("view", "--minify", "-o", "jsonpath={..namespace}") || "default",
    contexts: () =>
      config("get-contexts", "-o", "name")
        .split("\n")
        .filter((name) => name !== ""),
    types: { ...resources.registry, all: resources.registry.kinds },
    names({ group, version, plural }, namespace) {
      const resource = resources.of({ apiGroup: group, apiVersion: version, resource: plural })
      return resource
        ? servedUnder(kernel, collectionKey(resource, namespace)).map(({ metadata }) => metadata.name)
        : []
    },
    containers(pod, namespace) {
      const object = objectAt(kernel, `pods/${namespace}/${pod}`) as Pod | undefined
      return [...(object?.spec.containers ?? []), ...(object?.spec.initContainers ?? [])].map(({ name }) => name)
    },
  }
}
