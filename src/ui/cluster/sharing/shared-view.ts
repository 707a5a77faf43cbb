// The view settings that a link carries.
import { diagramView, showView } from "../../view-state/diagram-view.ts"
import { hideNamespaces, revealTab, setSelection, settings } from "../../view-state/settings.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Tab } from "../../view-state/panes.ts"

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
}

export function viewToShare(): JsonObject {
  const { selection, openTabs, hiddenNamespaces } = settings.getState()
  return {
    panel: openTabs.findLast((tab) => sharedTabs.includes(tab)) ?? "editor",
    hiddenNamespaces: [...hiddenNamespaces],
    diagram: diagramView.getState().view,
    ...(selection === undefined ? {} : { selection }),
  }
}
