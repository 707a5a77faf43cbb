// What a container adds to the process model: the image's commands, its cgroup, its log and its execs.
import { noteLocalhost } from "./tools/tools.on-demand.ts"
import { podMtu } from "../../net/host-network.ts"
import { mainPidOf, signalMainProcess, signalNeighbour } from "./pid-namespace.ts"
import { baseName } from "../../../core/base/base-name.ts"
import { readsSessionInput } from "../../processes/input.ts"
import { isInteractiveShell } from "../../processes/interactive.ts"
import { completeCommand, gnuTimeoutExit, signalExit, writesSessionOutput } from "../../processes/lifecycle.ts"
import { killall5, processWithPid } from "../../processes/signals.ts"
import { isInJob, update, type Process } from "../../processes/table.ts"
import { done, extendContext, failed, type CommandContext, type CommandResult } from "../../shell/commands/contract.ts"
import type { OutputChunk } from "../../shell/index.ts"
import type { Context } from "../../../core/sim/types.ts"
import { connectCommand } from "../../shell/sockets.ts"
import { withWorkingDirectory } from "../../shell/working-directory.ts"
import { canFork } from "../resources/pids.ts"
import type { ProgramArgs } from "../../terminal/machine.ts"
import type { Mount } from "../files/mounts.ts"
import { mountsOf, setOwnMounts } from "../files/own-mounts.ts"
import { forwardInput, nodeSessionName } from "./api-clients/node-session.ts"
import { filteredExit } from "./commands/filtered.ts"
import { abortClients, startClient } from "./clients.ts"
import { canRun, isCommand, runCommand, shellOptions } from "./commands/index.ts"
import { exitWith, filesOf, respondToRequest, writeOutput, type ProcessConfig } from "./contract.ts"
import { listen } from "./listening.ts"
import { noRepl } from "./node/command.ts"
import { dropNode, resumeNode, signalNode, startNode } from "./node/in-container.ts"
import { countJob, endLoad, spin, startLoad } from "./loads.ts"
import { withInstalledPrograms } from "./packages/database.ts"
import { isProgramRemoved, isProgramRestored, withProgramFiles } from "./program-files.ts"
import { cancelRequestTimers, type onRequestEvent } from "./requests.ts"
import { hasTty, initPid, isLast, mainSession, type ContainerHost, type ContainerProcesses } from "./process-table.ts"
import {
  buildStepCode,
  isAboutImageFile,
  onError,
  replaceFailedScript,
  reportedCode,
  runAssumed,
  isDownload,
  skipInBuild,
} from "./stand-in/gaps.ts"
import { withAssumedSources } from "./stand-in/image-files.ts"
import { isListed, notSimulated } from "./tools/listed.ts"
import { resumeTool, runTool } from "./tools/run.ts"
import { systemViewOf } from "./system-view.ts"
import { compute } from "./usage.ts"
import { commandNotFound, hasBusyBox, hasKill } from "./userland.ts"
import { utsNamespaceOf } from "./uts-namespace.ts"
import { testsIssuerDiscovery } from "./api-clients/issuer-discovery.ts"
import { takeIoWait } from "../files/impaired-volumes.ts"
import { containerClock } from "../impairments.ts"

const processesMax = 200
const cannotFork = "sh: can't fork: Resource temporarily unavailable"
/** The maximum output buffered for an exec's caller, in characters. A kubelet also truncates a probe's output. */
const outputMax = 1_000_000

export function hostOf(table: ContainerProcesses, context: Context, config: ProcessConfig): ContainerHost {
  // Starting a process takes longer when many share the machine. That keeps a fork bomb from stalling the simulation.
  const forkMicros = (): number => (table.active.size > 20 ? 200_000 : 1_000)
  let files: ReturnType<typeof filesOf> | undefined
  const host: ContainerHost = {
    table,
    context,
    config,
    dialect: "sh",
    hasGnuCommands: !hasBusyBox(config),
    // BusyBox's `timeout` has no exit code of its own.
    timeoutCode: hasBusyBox(config) ? signalExit : gnuTimeoutExit,
    // A container that may mount has other files after it has done so.
    files: (directory) =>
      withWorkingDirectory((files = (!config.security.privileged && files) || filesOf(context, config)), directory),
    startCommand(id, argv, ctx) {
      if (argv[0] !== "killall5" || !hasKill(config, "killall5")) return startCommand(host, id, argv, ctx)
      return mainPidOf(config) === initPid
        ? killall5(host, id, argv.slice(1))
        : failed("killall5", "a shared process namespace is not simulated: use kill or pkill")
    },
    resumeProgram(id) {
      forwardInput(host, id)
      resumeTool(host, id)
      resumeNode(host, id)
    },
    signalProgram: (id, signal) => signalNode(host, id, signal),
    abortProgram(id) {
      dropNode(host, id)
      endLoad(host, `command/${id}`)
      if (table.requests.delete(id)) cancelRequestTimers(context, id)
      abortClients(host, id)
    },
    whyCannotFork(count) {
      if (table.active.size + count > processesMax)
        return `${cannotFork} (more than ${processesMax} processes in a shell are not simulated)\n`
      return canFork(context.disk, count) ? undefined : `${cannotFork}\n`
    },
    forkMicros,
    reap() {
      compute(context, config, forkMicros())
      return forkMicros()
    },
    clock: () => containerClock(context, config.container),
    takeIoWait: () => takeIoWait(context, config.container),
    spin: (id, micros) => spin(host, id, micros),
    // The kernel delivers a signal to a container's PID 1 only if that process has a handler for it.
    // The shell of an npm script stands for npm, which has one, and for its child, to which npm passes the signal.
    ignoresSignal: ({ pid, shell }, signal) =>
      (pid === initPid && shell.variables["npm_lifecycle_event"] === undefined) ||
      (shell.interactive === "tty" && signal === "TERM"),
    signalOther(command, target, signal) {
      const [pid, { argv }] = [mainPidOf(config), config]
      const isServer = command === "kill" ? target === String(pid) : baseName(argv[0] ?? "").includes(target)
      if (isServer && processWithPid(table, pid) === undefined)
        return signalMainProcess(context, { actor: context.self, pid, argv }, command, signal)
      if (command === "pkill" && argv.join(" ").includes(target))
        return failed(command, "this signal to the container's server is not simulated")
      return signalNeighbour(context, config, command, target, signal)
    },
    prompt({ shell: { interactive, dialect, directory } }) {
      if (interactive !== "tty") return ""
      const place = directory === "/root" ? "~" : directory
      return dialect === "bash" ? `root@${config.env["HOSTNAME"] ?? ""}:${place}# ` : `${place} # `
    },
    output: (process, chunk) => output(host, process, chunk),
    onCommandError: (id, text) => onError(host, table.active.get(id)?.session ?? "", text),
    onJobStarted: (_parent, id) => countJob(host, id),
    onRemove: (id) => endLoad(host, `job/${id}`),
    onSessionExit({ session }, code) {
      const exec = table.execs.get(session)
      if (config.isBuildStep) return exitWith(context, config, buildStepCode(host, code))
      if (!exec) return replaceFailedScript(host, code) ? undefined : exitWith(context, config, code)
      table.execs.delete(session)
      respondToRequest(context, exec.caller, {
        type: "exited",
        code: reportedCode(host, session, code, exec.output),
        output: exec.output,
      })
    },
  }
  return host
}

/** Sends output to an exec's caller or to the container's log. What is written to /proc/1/fd always goes to the log. */
function output(host: ContainerHost, { session }: Process, { fd, text, first }: OutputChunk): void {
  const { table, context, config } = host
  // The errors of builtins do not pass through `onCommandError`.
  if (fd === 2) onError(host, session, text)
  if (first) context.changed()
  if (first || session === mainSession) return writeOutput(context, config, text)
  const exec = table.execs.get(session)
  if (!exec) return
  const { caller } = exec
  // With a TTY, standard error is not marked, because a terminal has one output for both streams.
  if (caller.session)
    respondToRequest(context, caller, {
      type: "said",
      text,
      ...(fd === 2 && !caller.session.tty ? { stderr: true } : {}),
    })
  else table.execs.set(session, Object.freeze({ caller, output: (exec.output + text).slice(0, outputMax) }))
}

function startCommand(
  host: ContainerHost,
  id: number,
  argv: readonly string[],
  ctx: CommandContext,
): CommandResult | undefined {
  const { table, context } = host
  const config = withInstalledPrograms(host.config, context.disk)
  const [file = ""] = argv
  if (file === connectCommand) {
    update(table, id, { activity: { type: "program" } })
    startClient(host, id, file, { argv: argv.slice(1) })
    return undefined
  }
  if (isProgramRemoved(context, config, file)) return done(127, "", `sh: ${file}: not found\n`)
  if (!canRun(argv, ctx, config) || (!isCommand(file) && isProgramRestored(context, config, file))) {
    if (isListed(config, file) && testsIssuerDiscovery(argv)) {
      update(table, id, { activity: { type: "program" } })
      startClient(host, id, "issuer-discovery", { argv: argv.slice(1) })
      return undefined
    }
    if (isListed(config, file)) return runTool(host, id)
    if (config.standIn) return runAssumed(host, id, argv)
    if (isLast(table, id) || startsServer(host, id, file))
      return void (table.pendingExec = { process: id, argv, env: ctx.env })
    if (isEntrypointScript(file)) return notSimulated(file)
    if (!file.includes("/")) return commandNotFound(file, table.active.get(id)?.shell.dialect)
  } else if (config.isBuildStep && isDownload(argv)) return skipInBuild(host, "a download")
  else if (isInteractiveShell(argv) && isReadingSession(host, id)) {
    const dialect = baseName(file) === "bash" ? "bash" : "sh"
    const interactive = hasTty(host, id) ? "tty" : "pipe"
    return { type: "script", text: "", parameters: [file], options: shellOptions(file, config), dialect, interactive }
  }
  // A main process goes on waiting for input, which keeps a Pod with a terminal running.
  if (
    argv.join() === "node" &&
    isListed(config, file) &&
    hasTty(host, id) &&
    isReadingSession(host, id) &&
    !isLast(table, id)
  )
    return noRepl
  const filtered = filteredExit(argv, config)
  if (filtered && canRun(argv, ctx, config)) return filtered
  const result = runCommand(
    argv,
    extendContext(withProgramFiles(context, config, argv, withAssumedSources(host, argv, ctx)), {
      context,
      process: config,
      shell: table.active.get(id)?.shell,
      ...utsNamespaceOf(context.disk, config),
      systemView: () => systemViewOf(host, id),
      mtu: podMtu(context),
      mounts: () => mountsOf(context.disk, config),
      setMounts: (mounts: readonly Mount[]) => setOwnMounts(context.disk, config, mounts),
    }),
  )
  if (result.type === "done" && !config.isBuildStep && isAboutImageFile(host, result.errors))
    return {
      ...result,
      errors: `${result.errors}Orrery: the files of ${config.imageName ?? config.image} are not simulated\n`,
    }
  if (result.type === "done" || result.type === "sleep" || result.type === "later" || result.type === "script")
    return result
  update(table, id, { activity: { type: "program" } })
  if (config.system === "alpine" && baseName(file) === "wget") noteLocalhost(host, id, argv)
  if (result.type === "load") startLoad(host, id, result)
  else if (result.type === "resident") startNode(host, id, result.launch)
  else if (result.type === "listen") listen(host, id, result)
  else startClient(host, id, result.name, withTerminal(host, id, result))
  return undefined
}

const isEntrypointScript = (file: string): boolean => /^(\/|\/usr\/local\/bin\/)?docker-entrypoint\.sh$/.test(file)

/** A wrapper script may call the image's entrypoint from anywhere, such as a branch of an `if`. It does not return. */
const startsServer = ({ table, config }: ContainerHost, id: number, file: string): boolean =>
  isEntrypointScript(file) && table.active.get(id)?.session === mainSession && !isInJob(table, id) && !config.reads

const withTerminal = (
  host: ContainerHost,
  id: number,
  { name, args }: { readonly name: string; readonly args: ProgramArgs },
): ProgramArgs =>
  name === nodeSessionName && hasTty(host, id) && isReadingSession(host, id) ? { ...args, interactive: true } : args

/** Whether a shell that is started now reads its commands as they arrive: from a terminal, or as its session's first command. */
function isReadingSession(host: ContainerHost, id: number): boolean {
  const { table } = host
  const isFirst = table.active.get(id)?.parent === 0
  return readsSessionInput(table, id) && (isFirst || (hasTty(host, id) && writesSessionOutput(table, id)))
}

/** Handles the progress or the result of a command's network request. */
export function onRequestProgress(host: ContainerHost, id: number, next: ReturnType<typeof onRequestEvent>): void {
  if (!("code" in next)) return host.table.requests.set(id, next)
  host.table.requests.delete(id)
  if (next.called) resumeTool(host, id, next.called)
  else completeCommand(host, id, next)
}
