// When speech that nobody asked for would mislead or interrupt.
import { world } from "../../cluster/engine/world.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { currentScreen } from "../../navigation/navigate.ts"
import { isOpening } from "../../navigation/screen.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { packageHost } from "../../platform/package-host.ts"
import { settings } from "../../view-state/settings.ts"

/** While saved work is replayed, what the page shows is not news. */
export function isReplaying(): boolean {
  const { until, isBeingReplaced } = currentCluster.getState()
  return until !== undefined || isBeingReplaced
}

/** The set-up of a lesson or a scenario is not news either, and it draws cards that the first step hides. */
export const isSettingUp = (): boolean =>
  isOpening(currentScreen()) || world.getState().scenarioRun?.status === "setting"

/** A page can have several embeds, so only the focused one speaks. A docked cluster is operated from its host page. */
export const isInBackground = (): boolean =>
  isEmbedded && !packageHost && settings.getState().arrangement !== "docked" && !document.hasFocus()
