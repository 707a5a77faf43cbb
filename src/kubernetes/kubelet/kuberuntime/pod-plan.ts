import type { Container } from "../../../core/api/kinds/core/pod/types.ts"
import type { RuntimeContainer } from "../../../machine/containers/runtime/records.ts"

export interface Kill {
  readonly id: string
  readonly container: Container
  readonly message: string
  readonly reason: "" | "StartupProbe" | "LivenessProbe" | "Unknown"
}

/**
 * The actions that bring the runtime in line with the Pod's spec. Numbers are indexes into the spec's container lists.
 */
export interface PodActions {
  killPod: boolean
  createSandbox: boolean
  /** The ID of the current sandbox, or empty. */
  sandboxId: string
  attempt: number
  initToStart: number[]
  toStart: number[]
  ephemeralToStart: number[]
  toKill: Kill[]
  /** Set if running containers must be given new requests or limits (an in-place resize). */
  resize?: true
  /** Instances to remove for RestartAllContainers. Those that triggered it come last. */
  toReset: { readonly id: string; readonly container: Container; readonly kill: boolean }[]
}

/** The inputs to `podActions` other than the Pod and its runtime state. */
export interface ContainerFacts {
  /**
   * The liveness and startup probe results of the container instance with this ID; undefined until there is a result.
   */
  readonly liveness: (id: string) => "success" | "failure" | undefined
  readonly startup: (id: string) => "success" | "failure" | undefined
  /** Whether the instance differs from the container's current spec. */
  readonly changed: (container: Container, record: RuntimeContainer) => boolean
}
