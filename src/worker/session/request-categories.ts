import type { LessonRequest } from "../protocol/lesson.ts"
import type { TerminalRequest, WorkerRequest } from "../protocol/protocol.ts"
import type { ExperimentRequest } from "../protocol/experiment.ts"

/** A request that needs an open simulated cluster (a world). */
export type WorldRequest = Exclude<
  WorkerRequest,
  { readonly type: "boot" | "open" | "preload" | "source/check" | "what-if/cancel" } | LessonRequest | ExperimentRequest
>

export type RequestOf<Type extends WorldRequest["type"]> = Extract<WorldRequest, { readonly type: Type }>

/**
 * Requests that only read. Two requests to move in time (seeks) still count as consecutive, and can be merged, if only
 * these come between them.
 */
export const readOnlyRequests: readonly WorkerRequest["type"][] = [
  "frame",
  "direction",
  "withhold",
  "peek",
  "object-edit",
  "changes/list",
  "check",
  "coach",
  "complete",
  "diagnose",
  "evaluate",
  "panels",
  "requests",
  "path",
  "mask",
]
/** Requests from a terminal. */
export const terminalRequests: readonly WorkerRequest["type"][] = [
  "run",
  "type",
  "interrupt",
  "eof",
  "edited",
  "downloaded",
]
export const isFromTerminal = (request: WorkerRequest): request is TerminalRequest =>
  terminalRequests.includes(request.type)

/** Requests that change the world, and so are refused while a saved one is still being replayed. */
export const mutatingRequests: readonly WorkerRequest["type"][] = [
  "act",
  "play",
  ...terminalRequests,
  "hangup",
  "fork",
  "step",
  "skip",
  "seek",
  "until",
  "moments",
  "replay",
  "what-if/run",
]
