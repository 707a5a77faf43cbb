import type { MarkRequest } from "../../../worker/protocol/marks.ts"
import { diagramParts } from "../../../world/scenarios/direction.ts"
import type { Display } from "./direction.ts"

const markedParts = ["probes", "config", "storage"] as const

/** The marks that the worker must compute for these parts of the diagram. */
export function markRequestOf({ parts }: Display): MarkRequest {
  const scope = parts.length < diagramParts.length ? "all" : "faults"
  return Object.fromEntries(markedParts.filter((part) => parts.includes(part)).map((part) => [part, scope]))
}
