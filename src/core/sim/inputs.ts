import type { Body } from "./types.ts"

/**
 * Inputs that act on a host or one of its processes. They are addressed to the host, and named like the faults in the
 * documentation.
 */
export type HostInput =
  | { readonly type: "host/crash" | "host/hang" | "host/resume" | "host/restart" }
  /** Replaces the host's disk with `HostSpec.image`, and reboots the host. */
  | { readonly type: "host/reimage" }
  /** Powers the host on, if it is off. */
  | { readonly type: "host/start" }
  | { readonly type: "process/stop" | "process/start"; readonly process: string }
  | ({ readonly type: "process/kill" | "process/resume" } & ProcessSelector)
  /** With `only`, the process keeps running, but ignores messages of those types until it ends. */
  | ({ readonly type: "process/hang"; readonly only?: readonly string[] } & ProcessSelector)
  /**
   * `process/fail` simulates the loss of a dependency, and `process/mend` its return. In between, a server responds
   * with errors.
   */
  | ({ readonly type: "process/fail" | "process/mend" } & ProcessSelector)

/** Selects a process of a host. */
export type ProcessSelector = {
  /** Its name, or the `alias` in its configuration. */
  readonly process: string
  /** Tells processes of the same name apart. Each tag must be among the `processTags` in the configuration. */
  readonly tags?: Readonly<Record<string, string>>
}

/**
 * Makes the selected processes fail from their start, as after `process/fail`. It replaces the list with the same
 * `id`, and does not affect running processes.
 */
export interface FailAtStart {
  readonly type: "process/fail-at-start"
  readonly id: string
  readonly processes: readonly ProcessSelector[]
}

/**
 * Reseeds all random streams on every host at one instant, so that runs from the same starting state can turn out
 * differently.
 */
export interface ReseedInput {
  readonly type: "chance/seed"
  readonly seed: number
}

export const isReseedInput = (body: Body): body is ReseedInput => body.type === "chance/seed"

/**
 * The timers of init, the host's service manager: start all services at boot ("init/boot"), restart one ("init/start"),
 * or kill one after its grace period ("init/force"). `life` is the incarnation of the host or process that the timer
 * was set for.
 */
export type InitBody =
  | { readonly type: "init/boot"; readonly life: number }
  | { readonly type: "init/start" | "init/force"; readonly process: string; readonly life: number }

declare module "./types.ts" {
  interface Messages {
    kernelInputs: HostInput | FailAtStart | ReseedInput | InitBody
  }
}

const hostInputTypes: readonly string[] = [
  "host/crash",
  "host/hang",
  "host/resume",
  "host/restart",
  "host/start",
  "host/reimage",
]
const processInputTypes: readonly string[] = [
  "process/kill",
  "process/stop",
  "process/start",
  "process/hang",
  "process/resume",
  "process/fail",
  "process/mend",
]

export const isHostInput = (body: { readonly type: string }): body is HostInput =>
  hostInputTypes.includes(body.type) || processInputTypes.includes(body.type)
export const isMachineInput = (body: { readonly type: string }): boolean => hostInputTypes.includes(body.type)
export const isInitBody = (body: Body): body is InitBody => body.type.startsWith("init/")
