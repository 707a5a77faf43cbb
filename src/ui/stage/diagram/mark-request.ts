import type { MarkRequest } from "../../../worker/protocol/marks.ts"
import { isSubject, type Display } from "./direction.ts"

const markedParts = ["probes", "config", "storage"] as const

/** The marks that the worker must compute for these parts of the diagram. */
export function markRequestOf(display: Display): MarkRequest {
  const shown = markedParts.filter((part) => display.parts.includes(part))
  return {
    ...Object.fromEntries(shown.map((part) => [part, isSubject(display, part) ? "all" : "faults"])),
    ...(display.facts.includes("limits") && { memory: "all" }),
  }
}
