import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Result } from "../../../core/base/result.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Flow, KernelRequest } from "../../../core/sim/flows.ts"
import type { ContainerConfig } from "../kuberuntime/container-config.ts"
import type { Hooks } from "../lifecycle/hooks.ts"
import type { PodActions } from "../kuberuntime/pod-plan.ts"
import type { SyncFailure } from "./resync.ts"
import type { PulledImage } from "../../../machine/containers/runtime/cri.ts"
import type { RuntimeContainer, RuntimePod } from "../../../machine/containers/runtime/records.ts"

/**
 * A request that a Pod's sync, a generator flow (see `core/sim/flows.ts`), yields to its kubelet. Requests that call the
 * runtime take time and can fail, so they return a Result. The less obvious types are:
 * - "look": returns a {@link SyncView}.
 * - "status": updates the Pod's status. `ended` means that no container will be started again.
 * - "last words": sets the final status of a terminated Pod.
 * - "image": returns an {@link ImageView}.
 * - `"pull trouble"`: records a failed image pull and increases its back-off.
 * - "failure": records why a container could not start, for its status.
 * - "hold off": returns the container's remaining restart back-off, if any, counted from the end of `exited`.
 * - "reset": removes container instances for RestartAllContainers.
 * - "until ended": waits up to `micros` for containers to exit, and returns whether all did.
 */
export type SyncRequest =
  | { readonly type: "look" }
  | { readonly type: "status"; readonly ended: boolean }
  /** Reports that the sandbox is ready. Updates only the PodReadyToStartContainers condition. */
  | { readonly type: "sandbox status" }
  | { readonly type: "last words" }
  | {
      readonly type: "event"
      readonly kind: "Normal" | "Warning"
      readonly reason: string
      readonly message: string
      readonly container?: string
    }
  | { readonly type: "sandbox"; readonly attempt: number; readonly micros: Micros }
  | { readonly type: "stop sandbox" }
  | { readonly type: "image"; readonly source: ImageSource }
  | { readonly type: "image volumes" }
  | { readonly type: "pull trouble"; readonly image: string; readonly error: string }
  | { readonly type: "create"; readonly container: string; readonly image: string }
  | {
      readonly type: "start"
      readonly container: string
      readonly id: string
      readonly setting: ContainerConfig
      readonly micros: Micros
    }
  /** Builds a container's environment and volume mounts, or returns an error. */
  | { readonly type: "configure"; readonly container: string }
  | { readonly type: "failure"; readonly container: string; readonly reason: string; readonly message: string }
  /** "runs": the container's process has started. "started": its postStart hook has finished too. */
  | { readonly type: "runs" | "started"; readonly container: string }
  | { readonly type: "hold off"; readonly container: string; readonly exited: RuntimeContainer | undefined }
  | { readonly type: "reset"; readonly ids: readonly string[] }
  | { readonly type: "signal"; readonly ids: readonly string[] }
  | { readonly type: "kill"; readonly ids: readonly string[] }
  | { readonly type: "end probes" }
  /** Applies new requests and limits to running containers. */
  | { readonly type: "resize" }
  /**
   * Mounts the Pod's volumes that can be mounted now, and updates their contents. Returns those that cannot be mounted
   * yet, as {@link Mounted}.
   */
  | { readonly type: "mount" }
  /** Waits until an attach or a mount may have finished, or for `micros`. */
  | { readonly type: "await mount"; readonly micros: Micros }
  | { readonly type: "unsimulated volumes" }
  | { readonly type: "remove volumes" }
  /** Waits until all objects that the Pod references have been read, or for one second. */
  | { readonly type: "objects" }
  /** Fetches the next service account token that is due. Returns true if there was one. */
  | { readonly type: "token" }
  | { readonly type: "until ended"; readonly ids: readonly string[]; readonly micros: Micros }
  /** Runs lifecycle hooks until they finish or time out. Returns the failed hooks. */
  | ({ readonly type: "hooks" } & Hooks)
  /** Returns the names of the Pod's `imagePullSecrets` that do not exist. */
  | { readonly type: "missing pull secrets" }
  | { readonly type: "pull"; readonly image: string }

export type SyncFlow<Result = SyncResult> = Flow<SyncRequest, Result>

/**
 * The result of a sync: whether it changed anything (`changed`), whether the Pod has terminated (`ended`), and why the
 * sync failed, if it did (`failure`).
 */
export interface SyncResult {
  readonly changed: boolean
  readonly ended: boolean
  readonly failure: SyncFailure | undefined
}

/** A snapshot of a Pod, its runtime state and the actions to take. */
export interface SyncView {
  readonly pod: Pod
  readonly runtime: RuntimePod
  readonly actions: PodActions
  /** Whether the node's Pod network is ready for this Pod. */
  readonly networkReady: boolean
  /** Whether the kubelet has synced this Pod before. */
  readonly isRepeated?: boolean
  readonly now: Micros
}

/** An image that a container runs or mounts. */
export type ImageSource = Pick<Container, "image" | "imagePullPolicy">

/**
 * The state of a container's image on this node. `full` is its fully qualified name. "absent" means that it must be
 * pulled, and "never" that it is missing but `imagePullPolicy` is Never.
 */
export type ImageView =
  | { readonly type: "invalid"; readonly error: string }
  | { readonly type: "present"; readonly full: string; readonly sizeBytes: number }
  | { readonly type: "absent"; readonly full: string }
  | { readonly type: "never"; readonly full: string }
  | { readonly type: "backed off"; readonly full: string; readonly error: string }

export const unchangedResult: SyncResult = Object.freeze({ changed: false, ended: false, failure: undefined })

/** Yields a request, and casts its result to the type that the caller expects. */
export function* request<T>(syncRequest: SyncRequest | KernelRequest): Flow<SyncRequest, T> {
  return (yield syncRequest) as T
}

export const readSyncView = (): Flow<SyncRequest, SyncView> => request<SyncView>({ type: "look" })
export const pullImage = (image: string): Flow<SyncRequest, Result<PulledImage>> =>
  request<Result<PulledImage>>({ type: "pull", image })
export const sleep = (micros: Micros): Flow<SyncRequest, unknown> => request({ type: "sleep", micros })
