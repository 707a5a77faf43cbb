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
  const isChosen = currentScreen().type === "lesson" || diagramView.getState().isChosen
  if (!isChosen && isObject(stored) && stored["cluster"] === currentCluster.getState().id) showView(stored["view"])
  addEventListener("pagehide", () => {
    const { view, isChosen: isKept } = diagramView.getState()
    const left = { cluster: currentCluster.getState().id, view: isKept ? view : undefined }
    tabStorage.setItem(storageKey, JSON.stringify(left))
  })
}
