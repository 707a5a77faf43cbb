import { instantAt, type Instant } from "../../base/instant.ts"
import type { Micros } from "../../base/time.ts"
import { answerExchange } from "../../net/exchange.ts"
import { tellLocally, type LocalNews } from "../../net/local.ts"
import type { Passage } from "../../net/passage.ts"
import type { TlsHello, TlsReply, WebRequest, WebResponse } from "../../net/web.ts"
import { processWatch, type ActorId, type Body, type Context } from "../../sim/types.ts"
import { fileSystem, readFile, type FileSystem, type View } from "../files/filesystem.ts"
import type { Mount } from "../files/mounts.ts"
import { attachedKey, exitKey, followersKey, layerOf } from "../files/disk-layout.ts"
import { stamped } from "../log-lines.ts"
import { appendLog } from "../logs.ts"
import { guarded, mayRead } from "../files/guarded.ts"
import { hasRemote, writingThrough } from "../files/remote-volumes.ts"
import { mountTableFiles } from "../files/mount-table.ts"
import { sysctlFiles } from "../sysctls.ts"
import { processStatusFiles } from "../files/kernel-files.ts"
import type { ProtocolReply, ProtocolRequest } from "./calls.ts"
import { mayBind, type ProcessSecurity } from "../security.ts"
import { cgroupFiles } from "../resources/cgroup-files.ts"
import { metered } from "../resources/metered.ts"
import type { SystemName } from "./userland.ts"
import { fileClock, systemFiles } from "../files/host-files.ts"

/** What a container's process is started with. Data. */
export interface ProcessConfig {
  /** The container's identity: under it the exit code is left for a runtime that was away. */
  readonly container: string
  /** The image as its Pod names it. */
  readonly image: string
  readonly argv: readonly string[]
  readonly env: Readonly<Record<string, string>>
  /** Where its commands begin. */
  readonly directory: string
  /** The address that the containers of the Pod share. */
  readonly address: string
  readonly ports: readonly number[]
  /** What it sees of volumes. */
  readonly mounts: readonly Mount[]
  /** Whether commands and a shell are in its image, and which ones beside the usual. */
  readonly commands: boolean
  readonly extra: readonly string[]
  readonly system?: SystemName
  /** The files that come with its image, by path. */
  readonly files: Readonly<Record<string, string>>
  /** Set where its standard input is open for whoever attaches to it. */
  readonly reads?: StandardInput
  readonly security?: ProcessSecurity
  /** Set if the image's entrypoint script started it. */
  readonly viaEntrypoint?: true
}

/** A kubelet asks a process of its node, or, with a passage, somebody asks its port over the network; the answer is an {@link Outcome}. Local calls are one event each way. */
export type ProcessAsk = Body & { readonly from: ActorId; readonly tag: string; readonly passage?: Passage } & (
    | ExecAsk
    | AttachAsk
    | PortAsk
    | InputAsk
  )

/** Runs a command in the container; after its time it is ended and the answer is "late". In a session the asker is told what it says as it says it. */
export interface ExecAsk {
  readonly type: "container/exec"
  readonly argv: readonly string[]
  readonly timeoutMicros?: Micros
  readonly session?: Session
}

/** Whether an execution reads what the asker sends it, and whether that comes from a terminal. */
export interface Session {
  readonly stdin: boolean
  readonly tty: boolean
}

/** The standard input of a container's own process; `once`: it ends when the first who attached to it leaves. */
export type StandardInput = { readonly stdin: boolean; readonly tty: boolean; readonly once: boolean }

/** Joins the asker with the container's own process, until one of them ends: it is told what that says, and may give it something to read. */
export interface AttachAsk {
  readonly type: "container/attach"
}

/** For the session of the same asker and tag: more of its standard input, and whether that is all; or that nobody listens any more, which ends it. */
export type InputAsk =
  | { readonly type: "container/input"; readonly text: string; readonly over: boolean }
  | { readonly type: "container/hangup" }

/** Asked of whoever listens on a port of an address; see net/local.ts. `health`: over gRPC, by its health checking protocol. */
export type PortAsk = { readonly binding: string } & (
  | TlsHello
  | { readonly type: "container/health" }
  | WebRequest
  | ProtocolRequest
)

/** The name under which a process has a port of its Pod's address. */
export const portBinding = (address: string, port: number | "*"): string => `tcp/${address}:${port}`

/** Takes a port of the Pod's address; false if it is in use or the process may not have it. */
export const bindPort = (
  context: Context,
  { address, security }: Pick<ProcessConfig, "address" | "security">,
  port: number,
): boolean => mayBind(security, port) && context.bind(portBinding(address, port))

/**
 * What came of it: an exit code, an HTTP status, or nobody listens. Where it is steady, the process would answer the same until it says
 * {@link AnswersChanged}: whoever asks again and again need not, as long as the process lives and is not frozen.
 */
export interface Outcome extends Body {
  readonly type: "container/outcome"
  readonly tag: string
  readonly steady?: boolean
  readonly result:
    | { readonly type: "refused" | "late" | "serving" | "not serving" | "unimplemented" }
    | { readonly type: "said"; readonly text: string; readonly stderr?: true }
    | { readonly type: "missing"; readonly file: string }
    | { readonly type: "exited"; readonly code: number; readonly output: string }
    | TlsReply
    | WebResponse
    | ProtocolReply
}

/** A process tells whoever watches that its steady answers do not hold any more. */
export interface AnswersChanged extends LocalNews {
  readonly type: "answers/changed"
  readonly actor: ActorId
}

export const isProcessAsk = (body: Body): body is ProcessAsk =>
  body.type.startsWith("container/") && body.type !== "container/outcome"

/** Whom an execution is for, as the runs of a container keep it. */
export type Asker = Pick<ProcessAsk, "from" | "tag"> & Omit<ExecAsk, "type" | "argv">

export const askerOf = ({ from, tag, timeoutMicros, session }: ExecAsk & Pick<ProcessAsk, "from" | "tag">): Asker => ({
  from,
  tag,
  ...(timeoutMicros === undefined ? {} : { timeoutMicros }),
  ...(session ? { session } : {}),
})

/** Answers whoever asked: a kubelet on the same host, or somebody over the network. */
export function answerAsk(
  context: Context,
  { from, tag, passage }: Pick<ProcessAsk, "from" | "tag" | "passage">,
  result: Outcome["result"],
  steady = false,
): void {
  const outcome: Outcome = { type: "container/outcome", tag, result, ...(steady ? { steady } : {}) }
  if (passage) answerExchange(context, { from, passage }, outcome)
  else context.send(from, 0, (context.now + 1) as Context["now"], outcome)
}

/** Ends the container's process with a code. */
export function exitWith(context: Context, { container }: Pick<ProcessConfig, "container">, code: number): void {
  context.disk.write(exitKey(container), code)
  context.exit(code)
}

type Holder = Pick<ProcessConfig, "container" | "mounts" | "files" | "security">

const viewOf = (context: Context, { container, mounts, files, security }: Holder): View => ({
  disk: hasRemote(mounts) ? writingThrough(context) : context.disk,
  mounts,
  layer: layerOf(container),
  image: files,
  hostFiles: systemFiles(context.hostName),
  clock: fileClock(context),
  ...(security
    ? {
        kernelFiles: () => ({
          ...processStatusFiles(security),
          ...cgroupFiles(context, container),
          ...mountTableFiles(context.disk, mounts, security.readOnlyRoot),
          ...sysctlFiles(security),
        }),
      }
    : {}),
  ...(security?.owners ? { directories: Object.keys(security.owners).filter((path) => !(path in files)) } : {}),
})

/** The files that the container's process sees. */
export function filesOf(context: Context, process: Holder): FileSystem {
  const view = viewOf(context, process)
  const files = process.security ? guarded(fileSystem(view), view, process.security) : fileSystem(view)
  return context.firstRelease ? files : metered(files, context, process)
}

/** The text of one of them; undefined where there is none, or the process may not read it. */
export function fileOf(context: Context, process: Holder, path: string): string | undefined {
  const view = viewOf(context, process)
  return !process.security || mayRead(view, process.security, path) ? readFile(view, path) : undefined
}

type Attached = Pick<ProcessAsk, "from" | "tag">

/** Who is joined with a container's own process. */
export const attachedTo = ({ disk }: Context, container: string): readonly Attached[] =>
  (disk.read(attachedKey(container)) as readonly Attached[] | undefined) ?? []

/** Something was said by a container whose log is followed. */
export interface LogGrown extends LocalNews {
  readonly type: "log/grown"
  readonly container: string
}

/** Says something on the process's output: it goes to the container's log, and to who follows it. */
export function say(context: Context, { container }: Pick<ProcessConfig, "container">, text: string): void {
  appendLog(context.disk, container, text, context.now)
  for (const asker of attachedTo(context, container))
    answerAsk(context, asker, {
      type: "said",
      text: stamped(text, instantAt(context.epochMicros as Instant, context.now)),
    })
  if (context.disk.read(followersKey(container)) === undefined) return
  const grown: LogGrown = { type: "log/grown", binding: processWatch, container }
  tellLocally(context, grown)
}
