// The programs that report on a system. Each runs on a node and in a container, which differ only in what they can see.
import type { Micros } from "../../../core/base/time.ts"
import type { ActorId, Context } from "../../../core/sim/types.ts"
import type { CommandExit, FileSystem } from "../../shell/commands/contract.ts"
import type { Usage } from "../files/filesystem.ts"
import { commOf, hostProcesses, type HostProcess } from "../host/processes.ts"
import type { ProcessSecurity } from "../security.ts"

/** A process as its PID namespace shows it. */
export interface ListedProcess {
  readonly pid: number
  readonly parent: number
  readonly uid: number
  /** The kernel's name for it. */
  readonly name: string
  readonly argv: readonly string[]
  readonly since?: Micros
  /** Set for a service and for a container's main process. */
  readonly actor?: ActorId | undefined
  /** Set if it is seen from the node's PID namespace. */
  readonly onNode?: HostProcess
  /** Set for the program that asks. */
  readonly isSelf?: boolean
}

export interface System {
  readonly context: Context
  readonly files: FileSystem & { readonly usage?: (path: string) => Usage | undefined }
  /** Whether the program is BusyBox's. Otherwise it is from coreutils, procps, util-linux, iproute2 or net-tools. */
  readonly isBusyBox: boolean
  /** In the order of their PIDs. */
  readonly processes: () => readonly ListedProcess[]
  /** The Pod's address. Undefined in the node's network namespace. */
  readonly podAddress?: string | undefined
  /** Absent on a node. */
  readonly container?: {
    readonly security: ProcessSecurity
    /** The ports that commands such as `nc -l` have opened: the command's PID, or null once it has ended. */
    readonly commandPorts: ReadonlyMap<number, number | null>
  }
}

export type SystemTool = (args: readonly string[], system: System) => CommandExit

export const nodeProcesses = (context: Context): readonly ListedProcess[] =>
  hostProcesses(context).map((onNode) => {
    const { pid, parent, uid, argv, since, container, unit } = onNode
    return { pid, parent, uid, argv, since, name: commOf(onNode), actor: container?.actor ?? unit, onNode }
  })

/** What root sees on a node. */
export const nodeSystem = ({ context, files }: Pick<System, "context" | "files">): System => ({
  context,
  files,
  isBusyBox: false,
  processes: () => nodeProcesses(context),
})
