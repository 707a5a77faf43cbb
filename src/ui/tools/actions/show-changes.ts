import { micros, plus, type Micros } from "../../../core/base/time.ts"
import { setupTime } from "../../../worker/protocol/changes.ts"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import { headStart } from "../../../worker/protocol/time.ts"
import { inHistory, world, type World } from "../../cluster/engine/world.ts"
import { translateMessage } from "../../../messages/format.ts"
import { announce } from "../../platform/announce.ts"
import { isLive } from "../../platform/is-live.ts"
import { compareMoments, showView, type ComparedMoments } from "../../view-state/diagram-view.ts"
import { showSheet } from "../../view-state/settings.ts"

/** A served cluster keeps no past. */
export const offersChanges = ({ policy }: Pick<World, "policy">): boolean => !isLive && policy.can.seeChanges

/** Neither a cluster's start nor a scenario's setup is a change of interest. */
export const earliestComparedTime = ({ scenarioRun, end }: Pick<World, "scenarioRun" | "end">): Micros =>
  micros(Math.min(end, scenarioRun?.hasPast ? (scenarioRun.startedAt ?? headStart) : headStart))

/** A moment early in an incident's past, when it has been prepared and is still healthy. */
export const healthyTimeOf = ({ begunAt, startedAt = begunAt }: ScenarioRunView): Micros => plus(startedAt, setupTime)

function defaultMoments(state: World): ComparedMoments {
  const { now, end, scenarioRun } = state
  if (inHistory(state)) return { from: now, to: end }
  return { from: scenarioRun?.hasPast ? micros(Math.min(healthyTimeOf(scenarioRun), end)) : undefined, to: end }
}

function showInHistory(moments: ComparedMoments | undefined): void {
  compareMoments(moments)
  showView("history")
  showSheet("diagram")
  announce(translateMessage("incident>shownInDiagram"))
}

export const showHistory = (): void => showInHistory(undefined)

/** Opens "What changed?". By default it compares the moment on the timeline, or else one before the outage, with the present. */
export const showChanges = (moments: ComparedMoments = defaultMoments(world.getState())): void => showInHistory(moments)
