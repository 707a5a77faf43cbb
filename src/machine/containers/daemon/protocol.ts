// The API between the `docker` command and the daemon on the laptop.
import type { Micros } from "../../../core/base/time.ts"
import type { ExecDown } from "../../net/exec.ts"
import type { PortMapping } from "../../net/host-network.ts"
import type { Mount } from "../files/mounts.ts"
import type { FileChanges, ImageContent } from "../images/content-types.ts"
import type { Session } from "../programs/contract.ts"

export const daemonProgram = "docker-daemon"
/** A real daemon listens on a Unix socket, but the terminal's streams need a TCP port. This is Docker's. */
export const daemonPort = 2_375

export interface ContainerSpec extends Session {
  /** Generated if empty. */
  readonly name: string
  /** The image as the user named it, and its ID. */
  readonly imageName: string
  readonly imageId: string
  /** The image, with the command, user and variables of the command line in its configuration. */
  readonly content: ImageContent
  readonly hostName?: string
  /** A `hostPort` of 0 is chosen at each start. */
  readonly ports: readonly PortMapping[]
  readonly mounts: readonly Mount[]
  readonly readOnly: boolean
  readonly autoRemove: boolean
  readonly restartPolicy?: RestartPolicy
  /** "host", or "container:" and the ID of the container whose network it joins. Absent for the default bridge. */
  readonly network?: string
  /** Its process is the child of an init, instead of process 1. */
  readonly hasInit?: boolean
  /** It runs a Dockerfile's RUN instruction: it is not listed, and its changes are reported when it exits. */
  readonly isBuildStep?: true
}

export interface RestartPolicy {
  readonly name: "always" | "unless-stopped" | "on-failure"
  /** 0 is no limit. */
  readonly retriesMax: number
}

/** Each gets a `Result`. "run", "follow" and "exec" then stream {@link StreamItem}s, and take `ExecUp` items. */
export type DaemonRequest =
  | { readonly type: "create"; readonly spec: ContainerSpec }
  /** "run" starts a container and attaches to it. "follow" only reads the output of a running one. */
  | { readonly type: "start" | "run" | "follow" | "remove"; readonly id: string }
  | { readonly type: "exec"; readonly id: string; readonly argv: readonly string[]; readonly session: Session }
  /** Sends SIGTERM, and kills the container after the grace period. Responds once it has exited. */
  /** With `isRestart`, the container is kept even if it was run with --rm. */
  | { readonly type: "stop"; readonly id: string; readonly graceMicros: Micros; readonly isRestart?: boolean }
  | { readonly type: "terminate"; readonly id: string }

export type StreamItem = ExecDown | { readonly type: "changes"; readonly changes: FileChanges }
