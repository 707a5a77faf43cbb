import type { Caller } from "../../../core/api/calls/contract.ts"
import type { Expectations } from "../../../core/api/images/stand-in.ts"
import { timedOutCode } from "../../shell/commands/launchers.ts"
import { readThroughLinks, withLinks } from "../../shell/links.ts"
import { instantAt, type Instant } from "../../../core/base/instant.ts"
import type { Micros } from "../../../core/base/time.ts"
import { refuseExchange, respondToExchange, type PortPayload, type RequestPath } from "../../net/exchange.ts"
import { notifyLocally, type LocalNotification } from "../../net/local.ts"
import type { PacketHeader } from "../../net/packet-header.ts"
import type { TlsReply, WebResponse } from "../../net/web.ts"
import { processWatch, type ActorId, type Body, type Context } from "../../../core/sim/types.ts"
import { fileSystem, normalizePath, readFile, type FileSystem, type View } from "../files/filesystem.ts"
import { locationOf, type Mount } from "../files/mounts.ts"
import { attachedKey, exitKey, followersKey, layerOf } from "../files/disk-layout.ts"
import { stamped } from "../log-lines.ts"
import { appendLog } from "../logs.ts"
import { guarded, mayRead } from "../files/guarded.ts"
import { hasRemote, writingThrough } from "../files/remote-volumes.ts"
import { takeLock } from "../files/locks.ts"
import { mountTableFiles } from "../files/mount-table.ts"
import { hostKernelOf } from "../host-kernel/running.ts"
import { sysctlFiles } from "../sysctls.ts"
import { processStatusFiles } from "../files/kernel-files.ts"
import type { ProtocolReply } from "./calls.ts"
import { mountsOf } from "../files/own-mounts.ts"
import { bootFiles } from "../host/boots.ts"
import { processFiles } from "../host/proc-files.ts"
import { withProcessRoots, type RootOf } from "../host/process-roots.ts"
import { hostProcesses } from "../host/processes.ts"
import { hostNamespace, neighboursOf, type PidNamespace } from "./pid-namespace.ts"
import { withOrigin } from "./origin.ts"
import { mayBind, mayTrace, workerSecurity, type ProcessSecurity, type WorkerAccount } from "../security.ts"
import { cgroupFiles } from "../resources/cgroup-files.ts"
import { metered } from "../resources/metered.ts"
import type { SystemName } from "./userland.ts"
import { fileClock, systemFiles } from "../files/host-files.ts"
import { accessVolume, withVolumeFaults } from "../files/impaired-volumes.ts"
import { clockOffsetMillis, containerClock } from "../impairments.ts"

/** The configuration of a container's process, as plain data. */
export type ProcessConfig = {
  /** The container's ID. The exit code is stored under it, in case the runtime is down. */
  readonly container: string
  /** The image as its Pod names it. */
  readonly image: string
  readonly argv: readonly string[]
  readonly env: Readonly<Record<string, string>>
  /** The working directory. */
  readonly directory: string
  /** The address that the containers of the Pod share. */
  readonly address: string
  readonly ports: readonly number[]
  /** Its volume mounts. */
  readonly mounts: readonly Mount[]
  /**
   * `commands` is whether the image has a shell and the common commands. `extra` lists its additional commands, such as
   * curl.
   */
  readonly commands: boolean
  readonly extra: readonly string[]
  readonly system?: SystemName
  /** The files that come with its image, by path. */
  readonly files: Readonly<Record<string, string>>
  /** Set if its standard input is open for attached clients. */
  readonly reads?: StandardInput
  readonly security: ProcessSecurity
  /** Set if it shares the PID namespace of its Pod, of another container or of the node. */
  readonly pidNamespace?: PidNamespace
  /** Set if the image's entrypoint script started it. */
  readonly viaEntrypoint?: true
  /** Set if GNU's `timeout` started it: when its time is up. From then on, the container's exit code is timeout's. */
  readonly timesOutAt?: Micros
  /** Set if its image is not simulated. */
  readonly standIn?: Expectations
  /** Set if a Dockerfile built its image. If its program needs something that is not simulated, it becomes a stand-in. */
  readonly fallback?: Expectations
  /** What its placeholder calls. Absent outside a Pod, and in a cluster before profile 7. */
  readonly caller?: Caller
  /** Set if it runs a Dockerfile's RUN instruction. */
  readonly isBuildStep?: true
  /** On the laptop, where `image` is an internal name: the image as the user named it. */
  readonly imageName?: string
}

/**
 * A request to a container's process. It comes from the node's kubelet or, if it has a packet header (`passage`), over
 * the network. The response is an {@link Outcome}. A request from the kubelet and its response take one simulation
 * event each.
 */
export type ProcessRequest = {
  readonly from: ActorId
  readonly tag: string
  readonly passage?: PacketHeader
} & (ExecRequest | AttachRequest | PortRequest | InputRequest)

/**
 * Runs a command in the container. On timeout the command is killed and the result is "late". With a `session`, output
 * is streamed to the caller.
 */
export interface ExecRequest {
  readonly type: "container/exec"
  readonly argv: readonly string[]
  readonly timeoutMicros?: Micros
  readonly session?: Session
  /** Set by the kubelet. Such a command does not fail because of something that is not simulated. */
  readonly isProbeOrHook?: true
}

/** Whether an exec reads stdin from the caller, and whether that is a terminal. */
export type Session = {
  readonly stdin: boolean
  readonly tty: boolean
}

/** The standard input of a container's main process. With `once`, it closes when the first attached client leaves. */
export type StandardInput = { readonly stdin: boolean; readonly tty: boolean; readonly once: boolean }

/**
 * Attaches the caller to the container's main process until either ends. The caller receives its output and may send it
 * input.
 */
export interface AttachRequest {
  readonly type: "container/attach"
}

/**
 * Input for the exec or attach session with the same caller and tag: more stdin (`over` marks its end), or a hangup,
 * which ends the session.
 */
export type InputRequest =
  | { readonly type: "container/input"; readonly text: string; readonly over: boolean }
  | { readonly type: "container/hangup" }

/**
 * A request to the process that listens on an address and port; see machine/net/local.ts. "container/health" is a gRPC health
 * check.
 */
export type PortRequest = { readonly binding: string } & (PortPayload | { readonly type: "container/health" })

/** Refuses the connection, as if nothing listened on its port. */
export function refuseRequest(context: Context, request: ProcessRequest): void {
  if (request.passage) refuseExchange(context, { ...request, passage: request.passage })
  else respondToRequest(context, request, { type: "refused" })
}

/** The binding name for a port of a Pod's address. */
export const portBinding = (address: string, port: number | "*"): string => `tcp/${address}:${port}`

/**
 * A second binding, by which a process marks a port that it serves only on 127.0.0.1. Nothing is sent to it: it lets
 * "Why?" see what `ss` would show.
 */
export const loopbackMark = (binding: string): string => `loopback/${binding}`

/** Binds a port of the Pod's address. Returns false if it is in use or not permitted. */
export const bindPort = (
  context: Context,
  { address, security }: Pick<ProcessConfig, "address" | "security">,
  port: number,
): boolean => mayBind(security, port) && context.bind(portBinding(address, port))

/**
 * The result of a request, such as an exit code, an HTTP response or a refused connection. "late" is a timeout, "said"
 * is a piece of output, and "missing" means that the executable does not exist. "serving", "not serving" and
 * "unimplemented" answer a gRPC health check. `steady` means that the result stays the same until the process sends
 * {@link AnswersChanged}, so a poller can skip requests while the process is alive and not frozen.
 */
export interface Outcome {
  readonly type: "container/outcome"
  readonly tag: string
  readonly steady?: boolean
  /** Set if the request came over the network. */
  readonly passed?: RequestPath
  readonly result:
    | { readonly type: "refused" | "late" | "serving" | "not serving" | "unimplemented" }
    | { readonly type: "said"; readonly text: string; readonly stderr?: true }
    | NotExecutable
    | { readonly type: "exited"; readonly code: number; readonly output: string }
    | TlsReply
    | WebResponse
    | ProtocolReply
}

/** A command that cannot start, because its file does not exist or, with `isDenied`, may not be executed. */
export interface NotExecutable {
  readonly type: "missing"
  readonly file: string
  readonly isDenied?: true
}

/**
 * Notifies a poller, such as the kubelet's prober, that the results which the process `actor` marked as `steady` are no
 * longer valid.
 */
export interface AnswersChanged extends LocalNotification {
  readonly type: "answers/changed"
  readonly actor: ActorId
}

export const isProcessRequest = (body: Body): body is ProcessRequest =>
  body.type.startsWith("container/") && body.type !== "container/outcome"

/** The caller of an exec. */
export type ExecCaller = Pick<ProcessRequest, "from" | "tag"> & Omit<ExecRequest, "type" | "argv">

export const execCallerOf = ({
  from,
  tag,
  timeoutMicros,
  session,
  isProbeOrHook,
}: ExecRequest & Pick<ProcessRequest, "from" | "tag">): ExecCaller => ({
  from,
  tag,
  ...(timeoutMicros === undefined ? {} : { timeoutMicros }),
  ...(session ? { session } : {}),
  ...(isProbeOrHook ? { isProbeOrHook } : {}),
})

/** Responds to a request from the local kubelet or from the network. */
export function respondToRequest(
  context: Context,
  request: Pick<ProcessRequest, "from" | "tag" | "passage">,
  given: Outcome["result"],
  steady = false,
): void {
  const { from, tag, passage } = request
  const result = given.type === "http" ? withOrigin(context, request, given) : given
  const outcome: Outcome = { type: "container/outcome", tag, result, ...(steady ? { steady } : {}) }
  if (passage) respondToExchange(context, { from, passage }, outcome)
  else context.send(from, 0, (context.now + 1) as Context["now"], outcome)
}

/** Ends the container's process with a code. */
export function exitWith(
  context: Context,
  { container, timesOutAt }: Pick<ProcessConfig, "container" | "timesOutAt">,
  ownCode: number,
): void {
  const code = timesOutAt !== undefined && context.now >= timesOutAt ? timedOutCode : ownCode
  context.disk.write(exitKey(container), code)
  context.exit(code)
}

/** `security` is absent for a program that runs on the machine itself. */
type FileConfig = Pick<ProcessConfig, "container" | "mounts" | "files" | "pidNamespace"> &
  Partial<Pick<ProcessConfig, "security">>

export const viewOf = (
  context: Context,
  { container, files, security, pidNamespace, mounts: volumes }: FileConfig,
  mounts = mountsOf(context.disk, { container, mounts: volumes, ...(security && { security }) }),
): View => ({
  disk: hasRemote(mounts) ? writingThrough(context) : context.disk,
  mounts,
  layer: layerOf(container),
  image: files,
  hostFiles: systemFiles(context.hostName),
  clock: fileClock(context),
  ...(security
    ? {
        kernelFiles: (path: string) => ({
          ...processStatusFiles(security, pidNamespace?.pid),
          ...cgroupFiles(context, container),
          ...mountTableFiles(context.disk, mounts, security.readOnlyRoot),
          ...sysctlFiles(security, hostKernelOf(context)),
          ...bootFiles(context),
          ...processFiles(context, path, container),
        }),
      }
    : {}),
  ...(security?.owners ? { directories: Object.keys(security.owners).filter((path) => !(path in files)) } : {}),
})

/** The container's file system. */
export function filesOf(context: Context, process: FileConfig): FileSystem {
  const view = viewOf(context, process)
  const files = process.security ? guarded(fileSystem(view), view, process.security) : fileSystem(view)
  const own = withVolumeFaults(withLinks(metered(files, context, process)), context, process)
  return process.pidNamespace ? withProcessRoots(own, (pid) => rootOf(context, process, pid)) : own
}

/** Takes an exclusive lock on one of the container's files until the process exits. False if another process has it. */
export const lockFile = (context: Context, process: FileConfig, path: string): boolean =>
  takeLock(context, diskKeyOf(process, path))

/** The configuration of a server's worker processes. Only the image's own accounts are looked up. */
export function asWorker<Config extends FileConfig>(config: Config, account: WorkerAccount): Config {
  const { security, files } = config
  return security ? { ...config, security: workerSecurity(security, { read: (path) => files[path] }, account) } : config
}

/** The files of a container as another process reaches them, with the privileges of `security`. */
export const filesThroughProc = (
  context: Context,
  { pidNamespace: _shared, ...target }: FileConfig,
  security: ProcessSecurity,
): FileSystem =>
  filesOf(
    context,
    target.security
      ? {
          ...target,
          security: {
            ...target.security,
            user: security.user,
            ...(security.capabilities && { capabilities: security.capabilities }),
          },
        }
      : target,
  )

const nodeRoot = { type: "disk", path: "/node", from: "/", readOnly: false } as const

function rootOf(context: Context, own: FileConfig, pid: number): ReturnType<RootOf> {
  const { security } = own
  if (!security) return undefined
  const target =
    pid === own.pidNamespace?.pid ? own : neighboursOf(context, own).find((each) => each.pid === pid)?.config
  if (target)
    return mayTrace(security, target.security)
      ? { files: filesThroughProc(context, target, security), prefix: "" }
      : "denied"
  const other =
    own.pidNamespace?.id === hostNamespace ? hostProcesses(context).find((each) => each.pid === pid) : undefined
  if (!other) return undefined
  if (!mayTrace(security, undefined)) return "denied"
  if (other.task) return undefined
  return {
    files: filesThroughProc(context, { ...own, container: "", mounts: [nodeRoot] }, security),
    prefix: nodeRoot.path,
  }
}

/** Reads one of the container's files. Undefined if it does not exist or the process may not read it. */
export function fileOf(context: Context, process: FileConfig, path: string): string | undefined {
  if (accessVolume(context, process, path, "read") !== undefined) return undefined
  const view = viewOf(context, process)
  const read = (each: string): string | undefined =>
    !process.security || mayRead(view, process.security, each) ? readFile(view, each) : undefined
  return readThroughLinks(read, path)
}

/** Where the node's disk holds one of the container's files: in a volume, or in the container's writable layer. */
export function diskKeyOf(process: FileConfig, path: string): string {
  const file = normalizePath(path)
  const location = locationOf(process.mounts, file, () => undefined)
  return location.type === "disk" ? location.key : layerOf(process.container) + file
}

type Attached = Pick<ProcessRequest, "from" | "tag">

/** The clients attached to a container's main process. */
export const attachedTo = ({ disk }: Context, container: string): readonly Attached[] =>
  (disk.read(attachedKey(container)) as readonly Attached[] | undefined) ?? []

/** Sent when a container whose log is being followed writes output. */
export interface LogGrown extends LocalNotification {
  readonly type: "log/grown"
  readonly container: string
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    containerProcess: ProcessRequest | Outcome | AnswersChanged | LogGrown
  }
}

/** Writes process output to the container's log and its attached clients, and notifies log followers. */
export function writeOutput(context: Context, { container }: Pick<ProcessConfig, "container">, output: string): void {
  // Timestamps are normally filled in when the log is read, from the node's clock.
  const isSkewed = clockOffsetMillis(context, container) !== 0
  const text = isSkewed ? stamped(output, containerClock(context, container) as Instant) : output
  appendLog(context.disk, container, text, context.now)
  for (const caller of attachedTo(context, container))
    respondToRequest(context, caller, {
      type: "said",
      text: stamped(text, instantAt(context.epochMicros as Instant, context.now)),
    })
  if (context.disk.read(followersKey(container)) === undefined) return
  const grown: LogGrown = { type: "log/grown", binding: processWatch, container }
  notifyLocally(context, grown)
}
