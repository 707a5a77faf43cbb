import { createContext, use } from "react"
import type { Fact, ObjectGraph } from "../../../worker/protocol/diagram.ts"
import type { Visits } from "../../../worker/protocol/visits.ts"
import type { Text } from "../../../messages/format.ts"
import type { Scene } from "../../cluster/engine/diagram.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { noVisits } from "./visits/flow-links.ts"
import type { MessageKey } from "../../../messages/format.ts"

/** True inside the read-only diagram of the branch that is shown beside the current one. */
export const OtherBranchContext = createContext(false)

/** Selects from the branch that the surrounding diagram draws. */
export function useScene<T>(select: (scene: Scene) => T): T {
  const isOther = use(OtherBranchContext)
  return useWorld((state) => select((isOther && state.otherBranch) || state))
}

const emptyGraph: ObjectGraph = { objects: [], edges: [], allocation: {}, omitted: 0, unscheduled: 0 }

export const useGraph = (): ObjectGraph => useScene(({ diagram }) => diagram.graph ?? emptyGraph)

export const useVisits = (): Visits => useScene(({ diagram }) => diagram.visits ?? noVisits)

export const factText = (t: Text, fact: Fact | undefined): string =>
  typeof fact === "object"
    ? t(`views>fact>${fact.say}` as MessageKey, { ...fact.about, defaultValue: fact.template })
    : (fact ?? "")

/** Joins the non-empty parts of an accessible name. */
export const sentences = (...parts: readonly (string | false | undefined)[]): string =>
  parts.flatMap((part) => (part ? [part.endsWith(".") ? part : `${part}.`] : [])).join(" ")
