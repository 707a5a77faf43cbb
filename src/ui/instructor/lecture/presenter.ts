// Steps through the lecture.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { setDirection } from "../../stage/diagram/direction.ts"
import { onInput, pace, togglePlaying } from "../../cluster/engine/connection.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { translateMessage } from "../../../messages/format.ts"
import { tidyDetours } from "./detours.ts"
import { legsOf } from "./pacing.ts"
import { jumpTo, placeOf, play, precedes } from "./playback.ts"
import { isSamePlace, nameOf, stepsOf, type Place, type Step } from "./script.ts"
import { replayedUpTo, showCommands } from "./shell.ts"
import { setScene, stage, setStageStatus, showPrediction } from "./stage-state.ts"
import { directionOf, viewOf } from "./view.ts"
import { forgetLayout } from "../../view-state/diagram-view.ts"

interface Presenter {
  readonly steps: readonly Step[]
  /** The step that is shown, or that the cluster is moving to. */
  readonly position: number
  readonly motion: "none" | "jumping" | "playing"
}

const presenter = createStore<Presenter>()(() => ({ steps: [], position: 0, motion: "none" }))

export const usePresenter = <T>(select: (state: Presenter) => T): T => useStore(presenter, select)

const currentStep = ({ steps, position }: Presenter): Step | undefined => steps[position]

export const useStep = (): Step | undefined => usePresenter(currentStep)

/** Whether the cluster is somewhere else than the script says. */
export function useIsOffScript(): boolean {
  const moment = usePresenter((state) => (state.motion === "none" ? currentStep(state)?.moment : undefined))
  return useWorld((state) => moment !== undefined && !isSamePlace(placeOf(state), moment))
}

let move = new AbortController()
/** The branches that existed before the lecture. */
let ownBranches: readonly number[] = []

/** Starts at a moment, by default the one that the cluster stands at. Returns a function that ends the lecture. */
export function startLecture(moment: number | undefined): () => void {
  const state = world.getState()
  const steps = stepsOf(state.moments)
  const index = moment ?? state.moments.findIndex((each) => isSamePlace(each, placeOf(state)))
  ownBranches = state.timeline?.branches.map(({ id }) => id) ?? []
  presenter.setState({ steps })
  setStageStatus(translateMessage("lecture>stage>preparing"))
  pace(false, 1)
  goToMoment(Math.max(0, index))
  const stopListening = onInput(leaveScript)
  return () => {
    stopListening()
    if (presenter.getState().motion === "playing") pace(false, 1)
    move.abort()
    tidyDetours(ownBranches)
  }
}

/** Lets the cluster run on from an action of the lecturer, and takes away the camera and the callout. */
function leaveScript(): void {
  const wasPlaying = presenter.getState().motion === "playing"
  move.abort()
  presenter.setState({ motion: "none" })
  const step = currentStep(presenter.getState())
  if (step) setDirection("moment", { ...directionOf(viewOf(step.moment)), camera: [], callouts: [] })
  if (step?.isRevealed) showPrediction(undefined)
  pace(true, wasPlaying ? 1 : world.getState().speed)
}

/** Plays to the next step. While it plays, this skips to the end; off the script, it returns. */
export function next(): void {
  const { steps, position, motion } = presenter.getState()
  const moment = steps[position]?.moment
  if (!moment) return
  const here = placeOf(world.getState())
  if (motion === "playing") goTo(position)
  else if (motion === "none" && !isSamePlace(here, moment)) goTo(position, here)
  else goTo(position + 1, moment)
}

/** Jumps to the previous step. Off the script, it returns. */
export function previous(): void {
  const { steps, position, motion } = presenter.getState()
  const moment = steps[position]?.moment
  const isPast = moment !== undefined && motion === "none" && !precedes(placeOf(world.getState()), moment)
  goTo(isPast ? position : Math.max(0, position - 1))
}

/** Pauses the playback to a step, which the next click continues. Otherwise it plays or pauses the cluster. */
export function playOrPause(): void {
  const { motion } = presenter.getState()
  if (motion === "none") return togglePlaying()
  if (motion === "jumping") return
  move.abort()
  presenter.setState({ motion: "none" })
  pace(false, 1)
}

export const returnToScript = (): void => goTo(presenter.getState().position)

export function goToMoment(index: number): void {
  const position = presenter.getState().steps.findIndex((step) => step.index === index)
  goTo(position)
}

/** Plays from `from` if that lies in the step's past, and otherwise jumps. */
function goTo(position: number, from?: Place): void {
  const step = presenter.getState().steps[position]
  if (!step) return
  move.abort()
  move = new AbortController()
  const { signal } = move
  const { moment } = step
  const plays = from !== undefined && from.at < moment.at && precedes(from, moment) && viewOf(moment).seconds !== 0
  presenter.setState({ position, motion: plays ? "playing" : "jumping" })
  const shown = plays ? playToStep(step, from, signal) : jumpToStep(step, signal)
  shown.then(
    () => {
      setStageStatus(undefined)
      presenter.setState({ motion: "none" })
      tidyDetours(ownBranches)
    },
    (error: unknown) => signal.aborted || reportError(error),
  )
}

export async function jumpToStep(step: Step, signal: AbortSignal): Promise<void> {
  const replayed = await replayedUpTo(step.moment)
  const isThere = isSamePlace(placeOf(world.getState()), step.moment)
  await jumpTo(step.moment, signal)
  // The room that a later moment or a detour needed would stay reserved.
  if (!isThere) forgetLayout()
  showCommands(replayed, step.moment)
  arriveAt(step)
}

/** Stops short if a scenario pauses the cluster. */
async function playToStep(step: Step, from: Place, signal: AbortSignal): Promise<void> {
  const { moment, index, prediction } = step
  const view = viewOf(moment)
  const replayed = await replayedUpTo(moment)
  await jumpTo({ branch: moment.branch, at: from.at }, signal)
  // While a question is open, the moment's name might give the answer away.
  const askedAt = prediction && world.getState().moments[index - 1]
  setScene(askedAt ? nameOf(askedAt, index - 1) : nameOf(moment, index), view, false)
  const isRevealed = stage.getState().prediction === prediction && stage.getState().isRevealed
  showPrediction(prediction, isRevealed)
  setStageStatus(undefined)
  showCommands(replayed, moment)
  if (await play(legsOf(from.at, moment.at, replayed?.activity ?? [], view.seconds), signal)) arriveAt(step)
}

function arriveAt({ moment, index, prediction, isRevealed }: Step): void {
  setScene(nameOf(moment, index), viewOf(moment), true)
  showPrediction(prediction, isRevealed)
}
