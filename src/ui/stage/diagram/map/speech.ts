// A card's arrows and its fault in words, for its accessible name.
import { baseName } from "../../../../core/base/base-name.ts"
import { cardOfStop, type MapCall, type SystemMap } from "../../../../worker/protocol/map.ts"
import { sentences } from "../scene.ts"
import { mapText } from "./text.ts"
import { faultSentence } from "./fault-text.ts"

function groupOf({ kind, failure }: MapCall): "calls" | "optional" | "failing" | "blocked" | "outside" | "unused" {
  if (failure) return failure === "blocked" ? "blocked" : "failing"
  return kind === "optional" || kind === "outside" || kind === "unused" ? kind : "calls"
}

/** The name of the card that a call leads to, or else its address. */
export const calleeName = ({ to, source }: MapCall, { backends }: SystemMap): string =>
  to ? baseName(cardOfStop(to, backends)) : (source?.address ?? "")

export function spokenOf(key: string, system: SystemMap): string {
  const { calls, backends, entrances, faults } = system
  const list = (names: readonly string[]): string => [...new Set(names)].join(", ")
  const fault = faults.find((each) => each.key === key)
  const exposure = entrances.find(
    (each) => each.isExposed && each.key !== key && cardOfStop(each.key, backends) === key,
  )
  const callers = calls.filter(({ to = "", kind }) => cardOfStop(to, backends) === key && kind !== "unused")
  const made = calls.filter(({ from }) => from === key)
  const own = made.filter((call) => call.failure ?? !made.some(({ to, failure }) => failure && to === call.to))
  return sentences(
    fault && fault.role !== "affected" && faultSentence(fault),
    exposure && mapText("spoken>exposed", { type: exposure.type }),
    ...[...new Set(own.map(groupOf))].map((group) =>
      mapText(`spoken>${group}`, {
        names: list(own.flatMap((call) => (groupOf(call) === group ? calleeName(call, system) : []))),
      }),
    ),
    callers.length > 0 && mapText("spoken>calledBy", { names: list(callers.map(({ from }) => baseName(from))) }),
  )
}
