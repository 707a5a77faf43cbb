import type { LessonRequest } from "../../protocol/lesson.ts"
import type { WorkerRequest } from "../../protocol/protocol.ts"

/** A request that needs an open world. */
export type WorldRequest = Exclude<WorkerRequest, { readonly type: "boot" | "open" } | LessonRequest>

/** Read-only requests, which may run between two seeks. */
export const readOnlyRequests: readonly WorkerRequest["type"][] = ["frame", "peek", "check", "complete", "evaluate"]
/** Requests from a terminal. */
export const terminalRequests: readonly WorkerRequest["type"][] = [
  "run",
  "type",
  "interrupt",
  "eof",
  "edited",
  "downloaded",
]
/** Requests that would change a saved world while it is still being replayed. */
export const mutatingRequests: readonly WorkerRequest["type"][] = [
  "act",
  "play",
  ...terminalRequests,
  "fork",
  "step",
  "skip",
  "seek",
  "until",
]
