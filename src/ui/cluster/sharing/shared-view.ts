// The view settings that a link carries.
import { diagramView, setSideBySide, showView } from "../../view-state/diagram-view.ts"
import { hideNamespaces, revealTab, setSelection, settings } from "../../view-state/settings.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { openTabs, type Tab } from "../../view-state/panes.ts"
import { compareWith, currentPair } from "../engine/compared-branch.ts"

/** The tools of which a link reopens the one that was shown last. */
const sharedTabs: readonly Tab[] = ["details", "editor", "browser", "objects"]

/** Applies the sender's view settings from a link, ignoring unknown or invalid ones. */
export function applySharedView(view: JsonObject): void {
  const { selection, panel, hiddenNamespaces } = view
  if (
    Array.isArray(hiddenNamespaces) &&
    hiddenNamespaces.every((name): name is string => typeof name === "string" && name.length < 100)
  )
    hideNamespaces(hiddenNamespaces.slice(0, 100))
  if (typeof selection === "string" && selection.length < 400) setSelection(selection)
  const tab = sharedTabs.find((each) => each === panel)
  // A link names the editor also if its sender had no tool open.
  const isDefault = tab === "editor" && settings.getState().arrangement !== "sandbox"
  if (tab && !isDefault && (tab !== "details" || typeof selection === "string")) revealTab(tab)
  showView(view["diagram"])
  applyComparison(view)
}

/** Shows the two branches that the sender was comparing, as after "What if?". */
export function applyComparison({ compared, diagram }: JsonObject): void {
  if (typeof compared !== "number") return
  compareWith(compared)
  setSideBySide(true)
  showView(diagram)
}

/** The branch that is shown together with the current one. */
export const comparedBranch = (): number | undefined =>
  diagramView.getState().sideBySide ? currentPair().second?.id : undefined

export function viewToShare(): JsonObject {
  const { selection, hiddenNamespaces } = settings.getState()
  const compared = comparedBranch()
  return {
    ...(compared !== undefined && { compared }),
    panel: openTabs(settings.getState()).findLast((tab) => sharedTabs.includes(tab)) ?? "editor",
    hiddenNamespaces: [...hiddenNamespaces],
    diagram: diagramView.getState().view,
    ...(selection === undefined ? {} : { selection }),
  }
}
