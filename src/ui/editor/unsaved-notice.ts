import { savedClusters } from "../saved-clusters/state.ts"
import { isEmbedded } from "../state/is-embedded.ts"

let wasSaved = true

/** Shows a notice when storing the user's text starts to fail. */
export function reportSave(isSaved: boolean): void {
  if (wasSaved && !isSaved && !isEmbedded) savedClusters.setState({ notice: { say: "editorUnsaved", values: {} } })
  wasSaved = isSaved
}
