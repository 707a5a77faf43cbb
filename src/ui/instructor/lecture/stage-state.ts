import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { Prediction } from "../../../worker/protocol/lecture.ts"
import { setDirection, showWholeCluster } from "../../stage/diagram/direction.ts"
import { moveCamera } from "../../view-state/diagram-focus.ts"
import { directionOf, showMomentView, type MomentView, type TerminalPlace } from "./view.ts"

/** What the projector shows around the diagram. */
interface Stage {
  readonly title: string
  readonly terminal: TerminalPlace
  readonly prediction: Prediction | undefined
  readonly isRevealed: boolean
  readonly showsNotes: boolean
  readonly isBlank: boolean
  /** While set, a cover with this text hides the stage. */
  readonly status: string | undefined
}

const emptyStage: Stage = {
  title: "",
  terminal: "hidden",
  prediction: undefined,
  isRevealed: false,
  showsNotes: false,
  isBlank: false,
  status: undefined,
}

export const stage = createStore<Stage>()(() => emptyStage)

export const useStage = <T>(select: (state: Stage) => T): T => useStore(stage, select)

/** Shows a view. A callout describes the moment itself, so it waits until the cluster has arrived there. */
export function setScene(title: string, view: MomentView, hasArrived: boolean): void {
  stage.setState({ title, terminal: view.terminal ?? "hidden" })
  showMomentView(view)
  setDirection("moment", directionOf(hasArrived ? view : { ...view, callout: undefined }))
  showWholeCluster(false)
  moveCamera("follow")
}

export const resetStage = (): void => stage.setState(emptyStage)

export const setStageStatus = (status: string | undefined): void => stage.setState({ status })

export const showPrediction = (prediction: Prediction | undefined, isRevealed = false): void =>
  stage.setState({ prediction, isRevealed })

export const revealPrediction = (): void => stage.setState({ isRevealed: true })

export const setStageBlank = (isBlank: boolean): void => stage.setState({ isBlank })

export const toggleNotes = (): void => stage.setState(({ showsNotes }) => ({ showsNotes: !showsNotes }))

export const toggleStageTerminal = (): void =>
  stage.setState(({ terminal }) => ({ terminal: terminal === "hidden" ? "below" : "hidden" }))
