import type { Expectations } from "../../../core/api/images/stand-in.ts"
import { runtimes, type RuntimeName } from "../../config/runtimes.ts"
import type { PortMapping } from "../../net/host-network.ts"
import type { Result } from "../../../core/base/result.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { LocalRequest, LocalNotification } from "../../net/local.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import type { Mount } from "../files/mounts.ts"
import type { AttachRequest, ExecRequest, InputRequest, StandardInput, ProcessConfig } from "../programs/contract.ts"
import type { SandboxOptions, TerminationMessageSource, Requirements } from "./records.ts"
import type { Credentials } from "../registry/credentials.ts"
import type { SecurityRequest } from "../security.ts"
import type { CgroupSettings } from "../resources/cgroups.ts"

/** The name that each runtime's CRI server binds. */
export const criSockets: Readonly<Record<RuntimeName, string>> = {
  containerd: `unix${runtimes.containerd.socket}`,
  "cri-o": `unix${runtimes["cri-o"].socket}`,
  docker: `unix${runtimes.docker.socket}`,
}

/** The port on which root's shell on a node reaches a container's streams. The kubelet serves it for the runtime. */
export const runtimeStreamPort = 10_010

/**
 * The parameters for creating a container. `asked` is the image as written in the Pod spec, and `image` its full name.
 * `lastWords` says where the termination message comes from.
 */
export interface NewContainer {
  readonly name: string
  readonly asked: string
  readonly image: string
  readonly restartCount: number
  readonly lastWords: TerminationMessageSource
  /** The path of its seccomp profile on the node, which must be loadable. */
  readonly seccompFile?: string
}

/** The parameters for starting a container's process, besides its image and its Pod's address. */
export interface NewProcess {
  /** The process name on the host, unless the image provides one. */
  readonly name: string
  readonly command: readonly string[] | undefined
  readonly args: readonly string[] | undefined
  /** The working directory, or "" for the image's default. */
  readonly directory: string
  readonly env: Readonly<Record<string, string>>
  readonly ports: readonly number[]
  /** Not part of the real CRI. Only a stand-in reads this and `caller`. */
  readonly expectations?: Expectations
  readonly caller?: ProcessConfig["caller"]
  /** What Docker on the laptop adds to the process's configuration. */
  readonly local?: Pick<ProcessConfig, "imageName" | "isBuildStep">
  readonly mounts: readonly Mount[]
  readonly files: Readonly<Record<string, string>>
  readonly reads?: StandardInput
  /** The PID namespace to join: the Pod's, the node's, or that of the container named `target`. */
  readonly sharesPids?: { readonly target?: string; readonly withNode?: true }
  /** Not part of the real CRI: `docker run --init`. */
  readonly hasInit?: true
  readonly security: SecurityRequest
  readonly resources?: AppliedResources
}

/**
 * A container's requests and limits, as its Pod spec states them (`requirements`) and as cgroup settings (`cgroup`).
 */
export interface AppliedResources {
  readonly requirements: Requirements
  readonly cgroup: CgroupSettings
  readonly podLimits?: Requirements["limits"]
}

/**
 * Where a sandbox's IP address comes from: the node's own address (`host`, for `hostNetwork`), or the next free one in
 * the Pod CIDR (`range`).
 */
export type SandboxAddress = { readonly host: string } | { readonly range: string | undefined }

/**
 * Requests to a container runtime, named after the Container Runtime Interface (CRI). Read-only calls need no request;
 * see records.ts. One StopContainer request can cover several containers. It sends SIGTERM or, with `force`, kills them
 * immediately; the kubelet times the grace period itself.
 */
export type RuntimeRequest =
  | { readonly type: "cri/Version" }
  | {
      readonly type: "cri/RunPodSandbox"
      readonly uid: string
      readonly name: string
      readonly namespace: string
      readonly labels?: Readonly<Record<string, string>>
      readonly attempt: number
      readonly address: SandboxAddress
      readonly portMappings?: readonly PortMapping[]
      readonly options?: SandboxOptions
      /** The limit of the Pod's cgroup, in which the pause container starts. */
      readonly memoryLimitBytes?: number
    }
  | { readonly type: "cri/StopPodSandbox" | "cri/RemovePodSandbox"; readonly uid: string }
  | { readonly type: "cri/CreateContainer"; readonly uid: string; readonly container: NewContainer }
  | { readonly type: "cri/StartContainer"; readonly uid: string; readonly id: string; readonly process: NewProcess }
  | {
      readonly type: "cri/StopContainer"
      readonly uid: string
      readonly ids: readonly string[]
      readonly force: boolean
    }
  | { readonly type: "cri/RemoveContainer"; readonly uid: string; readonly ids: readonly string[] }
  | {
      readonly type: "cri/UpdateContainerResources"
      readonly uid: string
      readonly updates: readonly { readonly id: string; readonly resources: AppliedResources }[]
    }
  | { readonly type: "cri/PullImage"; readonly image: string; readonly credentials?: readonly Credentials[] }
  /**
   * Forwards `words`, an exec, attach or input request, to the container's process, which responds to the caller
   * directly.
   */
  | {
      readonly type: "cri/Exec"
      readonly uid: string
      readonly id: string
      readonly words: ExecRequest | AttachRequest | InputRequest
    }

/** A request as a message. An empty tag means that no response is expected. */
export type RuntimeCall = LocalRequest & RuntimeRequest

/** The caller, and the tag that identifies its request. */
export type Caller = Pick<LocalRequest, "from" | "tag">

/** The result of a call, or its gRPC error. */
export interface RuntimeResponse {
  readonly type: "cri/answer"
  readonly tag: string
  readonly result: Result<unknown>
}

/**
 * The result of an image pull. `micros` is the duration of the pull itself, and `waitedMicros` also includes its time
 * in the queue.
 */
export interface PulledImage {
  readonly sizeBytes: number
  readonly micros: Micros
  readonly waitedMicros: Micros
}

export function respondToCall(context: Context, { from, tag }: Caller, result: Result<unknown>): void {
  const response: RuntimeResponse = { type: "cri/answer", tag, result }
  if (tag) context.send(from, 0, (context.now + 1) as Micros, response)
}

/**
 * Sent to the process that watches the host's processes, normally the kubelet, when the runtime detects that a
 * container has exited.
 */
export interface ContainerEnded extends LocalNotification {
  readonly type: "cri/ended"
  readonly uid: string
  readonly id: string
  readonly exitCode: number
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    cri: RuntimeCall | (LocalNotification & RuntimeRequest) | RuntimeResponse | ContainerEnded
  }
}

export const isRuntimeCall = (body: Body): body is RuntimeCall =>
  body.type.startsWith("cri/") && body.type !== "cri/answer"
