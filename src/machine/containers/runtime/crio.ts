import type { Program } from "../../../core/sim/types.ts"
import { criSockets } from "./cri.ts"
import { handleRuntimeEvent, startRuntime } from "./service.ts"
import type { RuntimeState } from "./state.ts"

/** CRI-O serves the CRI and nothing else. */
export const crio: Program<RuntimeState> = {
  name: "crio",
  start: (context, config) => startRuntime("cri-o", criSockets["cri-o"], context, config),
  handle: handleRuntimeEvent,
}
