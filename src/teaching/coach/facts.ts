// Reads what the rules need from a simulation, without changing it.
import { laptop } from "../../commands/laptop/laptop.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { readDocuments } from "../../core/api/yaml.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { isObject } from "../../core/base/json.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Input } from "../../core/sim/recording.ts"
import { collectionKey } from "../../kubernetes/apiserver/resources.ts"
import { absolute, normalizePath } from "../../machine/shell/index.ts"
import { programNames } from "../../machine/terminal/commands/index.ts"
import { foldersOn } from "../../machine/terminal/files.ts"
import type { TerminalState } from "../../machine/terminal/types.ts"
import { hasConsole } from "../../world/cluster/hosts.ts"
import { loadNodeMachine, loadWorkstation } from "../../world/cluster/node-machine.on-demand.ts"
import { servedUnder } from "../../world/cluster/observe.ts"
import { resourcesIn } from "../../world/cluster/served.ts"
import { blockersOf } from "../diagnosis/blockers.ts"
import { cardSnapshot } from "../diagnosis/facts/snapshot.ts"
import { callsIn, commandsIn } from "./command-line.ts"
import type { CoachQuestion, CommandReport } from "./contract.ts"
import { unwrapped } from "./scripts.ts"
import type { ClusterFacts, CommandSituation, Entered, MachineFacts } from "./situation.ts"

const noCommand: CommandReport = { line: "", output: "", phase: "ended", directory: "/" }

/** What an error looks like at a prompt that reports no exit code. */
const errorText = /^(error|Error|FATA|\S*sh:|ssh:|curl:|wget:|The connection|Unit )|No such file|is invalid/m

/**
 * The lines that kubectl and the shell write themselves. The rest of a successful command's output, such as an error in
 * a log, is for the learner to interpret.
 */
const ownMessage =
  /^(?:error: |Error from server|bash: |No resources found|Warning: |Edit cancelled|[\w.]+\/\S+ [a-z(][a-z ()-]*$|\S+ "\S+" (?:force )?deleted).*\n?/gm

/** `seesCluster` is whether the cluster's custom kinds may be known. */
export function commandSituation(
  kernel: Kernel,
  question: CoachQuestion,
  inputs: readonly Input[],
  seesCluster: boolean,
): CommandSituation {
  const { command: typed = noCommand, lesson, unsavedFiles, editor } = question
  const command = { ...typed, line: unwrapped(typed.line, machineFacts(kernel, typed).read) }
  const { line, exit, output, inside, phase } = command
  const hasFailed =
    exit === undefined ? inside !== undefined && phase === "ended" && errorText.test(output) : exit !== 0
  return {
    ...command,
    output: exit === 0 ? (output.match(ownMessage) ?? []).join("") : output,
    hasFailed,
    commands: commandsIn(line),
    entered: enteredIn(inputs).map((each) => (each.line === typed.line ? { ...each, line } : each)),
    edited: editedIn(inputs),
    calls: callsIn(line),
    registry: seesCluster ? resourcesIn(kernel).registry : builtinRegistry,
    machine: machineFacts(kernel, command),
    nodes: kernel.hosts.filter(({ spec, removed }) => !removed && hasConsole(spec)).map(({ spec }) => spec.name),
    laptopPrograms: programNames(laptop),
    nodePrograms: () => programNames(loadNodeMachine()),
    unsavedFiles,
    editor,
    lesson,
  }
}

function machineFacts(kernel: Kernel, { host: name, directory, shell, line }: CommandReport): MachineFacts {
  const host = kernel.hosts.find(({ spec, removed }) => !removed && spec.name === (name ?? "laptop"))
  const loadNode = host?.spec.facts["workstation"] ? loadWorkstation : loadNodeMachine
  const machine = name === undefined ? laptop : loadNode()
  const home = machine.shell(name ?? "").directory
  const resolve = (path: string): string =>
    normalizePath(absolute(directory.replace(/^~/, home), path.replace(/^~/, home)))
  const shells = host?.actors.map((actor) => (actor?.state as Partial<TerminalState> | undefined)?.shells)
  const state = shell === undefined ? undefined : shells?.map((each) => each?.get(shell)).find(Boolean)
  const flags = callsIn(line).at(-1)?.flags
  return {
    programs: programNames(machine),
    kubeconfig: {
      path: flags?.get("kubeconfig") || state?.variables["KUBECONFIG"] || "~/.kube/config",
      context: flags?.get("context"),
    },
    read(path) {
      const text = host?.disk.view.get(resolve(path))
      return typeof text === "string" ? text : undefined
    },
    list: (path) => (host ? (foldersOn(host.disk.view, "/").list(resolve(path)) ?? []) : []),
    variables: state && Object.keys(state.variables),
  }
}

/** The facts that come from the cluster's objects and the machine's kubeconfig. */
export function objectFacts(
  kernel: Kernel,
  machine: MachineFacts,
): Pick<ClusterFacts, "objects" | "blockersOf" | "namespace"> {
  const resources = resourcesIn(kernel)
  const value = readDocuments(machine.read(machine.kubeconfig.path) ?? "").documents[0]?.value
  const kubeconfig = value !== undefined && isObject(value) ? value : undefined
  const contextName = machine.kubeconfig.context ?? kubeconfig?.["current-context"]
  const context = listAt(kubeconfig, "contexts").find(({ name }) => name === contextName)
  const lists = new Map<string, ReturnType<typeof servedUnder>>()
  return {
    namespace: textAt(context, "context", "namespace") || "default",
    blockersOf: (key) => blockersOf(key, cardSnapshot(kernel)),
    objects({ group, version, plural }) {
      const resource = resources.of({ apiGroup: group, apiVersion: version, resource: plural })
      if (!resource) return []
      const key = collectionKey(resource, "")
      if (!lists.has(key)) lists.set(key, servedUnder(kernel, key))
      return lists.get(key) ?? []
    },
  }
}

function editedIn(inputs: readonly Input[]): string | undefined {
  const last = inputs.findLast(({ body }) => /^terminal\/(line|type|edited)$/.test(body.type))?.body
  return last?.type === "terminal/edited" ? (last.text ?? undefined) : undefined
}

/** How far back the rules look. */
const commandsMax = 200

export const enteredIn = (inputs: readonly Input[]): readonly Entered[] =>
  inputs
    .flatMap(({ at, body }) => {
      if (body.type === "terminal/type") return [{ at, line: body.text.trimEnd(), stdin: undefined }]
      return body.type === "terminal/line" ? [{ at, line: body.line, stdin: body.stdin }] : []
    })
    .slice(-commandsMax)
