import { createStore } from "zustand/vanilla"
import type { RequestChoice } from "../../../worker/protocol/request-path.ts"
import { diagramView, showView } from "../../view-state/diagram-view.ts"
import { settings, showSheet } from "../../view-state/settings.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { useWorld } from "../../cluster/engine/world.ts"

interface ChoiceState {
  readonly choice: RequestChoice
  /** Whether the list is shown instead of the chosen request. */
  readonly isListing: boolean
  /** Set until the path that the user asked for has taken the focus, so that the arrow keys step through it. */
  readonly wantsFocus: boolean
  /** Whether a request is shown hop by hop, instead of as its gates. */
  readonly showsHops: boolean
}

/** The view opens on the learner's latest request. */
const initial: ChoiceState = { choice: {}, isListing: false, wantsFocus: false, showsHops: false }

export const requestChoice = createStore<ChoiceState>()(() => initial)

diagramView.subscribe(({ view }, before) => {
  if (before.view === "path" && view !== "path") requestChoice.setState(initial)
})

/** Opens the Requests view on a request. */
export function showRequestPath(choice: RequestChoice, showsHops = requestChoice.getState().showsHops): void {
  requestChoice.setState({ choice, isListing: false, wantsFocus: true, showsHops })
  // On a phone, or behind a maximized terminal, the view would open unseen. An embed may have no diagram.
  if (showView("path") && !isEmbedded && settings.getState().maximized !== "diagram") showSheet("diagram")
}

export const useCanShowPaths = (): boolean => useWorld(({ requests }) => requests?.type === "available")

/** Chooses a request without opening the view or moving the focus. */
export const chooseRequest = (choice: RequestChoice): void => requestChoice.setState({ choice, isListing: false })

export const showRequestList = (): void => requestChoice.setState({ isListing: true })

export const notePathFocused = (): void => requestChoice.setState({ wantsFocus: false })

export const showHops = (showsHops: boolean): void => requestChoice.setState({ showsHops, wantsFocus: true })
