import { clusterStore, refreshClusters } from "./cluster-list.ts"
import { currentCluster } from "./current-cluster.ts"
import { saveShownPosition } from "./last-position.ts"
import { finishEarlierSaves, saveUnlessFailed, savesEnd } from "./save.ts"
import { saveAfterInputs, saveHiddenExam, scheduleSaves } from "./schedule-saves.ts"
import { keepUnwritten } from "./unwritten.ts"

/** Saves the open cluster after each input, as time passes, and when the page is hidden or closed. */
export function startAutosave(): void {
  finishEarlierSaves()
  void savesEnd().then(refreshClusters)
  const saveSoon = scheduleSaves(() => void saveUnlessFailed())
  currentCluster.subscribe(({ until }, before) => until !== before.until && saveSoon())
  saveHiddenExam(() => void saveUnlessFailed())
  saveAfterInputs(saveUnlessFailed)
  saveWhenHidden()
}

function saveWhenHidden(): void {
  let wasHidden = false
  const saveNow = (): void => {
    // A hidden page gets no frames, so its time is behind that of an exam, which keeps running.
    if (!wasHidden) saveShownPosition()
    wasHidden = document.hidden
    keepUnwritten(clusterStore)
    void saveUnlessFailed()
  }
  addEventListener("pagehide", saveNow)
  document.addEventListener("visibilitychange", saveNow)
}
