import { isObject } from "../../../core/base/json.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { currentScreen } from "../../navigation/navigate.ts"
import { tabStorage } from "../../platform/storage.ts"
import { diagramView, showView } from "../../view-state/diagram-view.ts"

const storageKey = "view"

/** Returns to the view in which this tab left its cluster, and stores it for the next reload. */
export function keepViewThroughReloads(): void {
  const stored = tabStorage.getJson(storageKey)
  // A lesson's step or the address may have chosen a view.
  const isChosen = currentScreen().type === "lesson" || diagramView.getState().view !== "cluster"
  if (!isChosen && isObject(stored) && stored["cluster"] === currentCluster.getState().id) showView(stored["view"])
  addEventListener("pagehide", () => {
    const left = { cluster: currentCluster.getState().id, view: diagramView.getState().view }
    tabStorage.setItem(storageKey, JSON.stringify(left))
  })
}
