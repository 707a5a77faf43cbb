import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { micros, type Micros } from "../../../core/base/time.ts"
import { fork, onFrame, pace, seek, skip } from "../../cluster/engine/connection.ts"
import { inHistory, world } from "../../cluster/engine/world.ts"
import { markAfter, markBefore } from "./timeline-marks.ts"
import { currentScreen } from "../../navigation/navigate.ts"
import { lessonOn } from "../../navigation/screen.ts"
import type { TrackScale } from "./timeline-scale.ts"

/** The state of the timeline's playhead while the user moves it (scrubbing). The diagram follows it slightly later. */
interface Scrub {
  /** The time requested last; undefined once it is shown. */
  readonly target: Micros | undefined
  readonly dragging: boolean
  /** The track's scale when the drag began. It stays fixed until the drag ends. */
  readonly fixedScale: TrackScale | undefined
}

/**
 * The most updates from the engine (frames) to wait for before the result of a seek is shown. One frame may already
 * have been in flight, and the next one shows the new time.
 */
const framesMost = 2

export const scrub = createStore<Scrub>()(() => ({ target: undefined, dragging: false, fixedScale: undefined }))

export const useScrub = <T>(select: (state: Scrub) => T): T => useStore(scrub, select)

let isScheduled = false
let framesLeft = 0
/** Whether the simulation was playing when the user left the present. */
let wasPlaying = false

/** A branch that began before a lesson was set up would never get the lesson's objects, so rewinding stops there. */
function earliestTime(): Micros {
  const { scenarioRun } = world.getState()
  const isInLesson = scenarioRun?.isOfLesson === true && lessonOn(currentScreen()) !== undefined
  return isInLesson ? (scenarioRun.startedAt ?? scenarioRun.begunAt) : micros(0)
}

/** A seek pauses the engine, so only the one that leaves the present can tell whether it was playing. */
function rememberPlayback(): void {
  const { playing, skipping } = world.getState()
  if (!inHistory(world.getState()) && scrub.getState().target === undefined) wasPlaying = playing || skipping
}

/** Shows the moment that the user clicked, such as in a graph. */
export function rewindTo(time: Micros): void {
  rememberPlayback()
  seek(time)
}

/** Seeks to a time, at most once per animation frame. The latest call wins. */
export function scrubTo(time: Micros): void {
  rememberPlayback()
  scrub.setState({ target: micros(Math.max(time, earliestTime())) })
  if (isScheduled) return
  isScheduled = true
  requestAnimationFrame(() => {
    isScheduled = false
    framesLeft = framesMost
    const latest = scrub.getState().target
    if (latest !== undefined) seek(latest)
  })
}

export const startDrag = (fixedScale: TrackScale): void => scrub.setState({ dragging: true, fixedScale })
export const endDrag = (): void => scrub.setState({ dragging: false, fixedScale: undefined })

/** The scrub target, or else the current time. */
export const playheadTime = (): Micros => scrub.getState().target ?? world.getState().now

onFrame(() => {
  const { target: time, dragging } = scrub.getState()
  if (time === undefined || dragging || isScheduled) return
  framesLeft--
  if (framesLeft <= 0 || world.getState().now === time) scrub.setState({ target: undefined })
})

/**
 * Returns to the present, which is the end of the history's current branch. Playback resumes if the simulation was
 * playing when the user left the present.
 */
export function toPresent(): void {
  const { end, speed } = world.getState()
  scrubTo(end)
  if (wasPlaying) requestAnimationFrame(() => pace(true, speed))
}

/** Forks a branch at the current time and resumes playback. */
export function continueHere(): void {
  fork()
  pace(true, world.getState().speed)
}

export function toPrevious(): void {
  const mark = markBefore(world.getState().marks, playheadTime())
  scrubTo(mark?.at ?? micros(0))
}

/**
 * Seeks to the next marker on the timeline. After the last one, or in the present, fast-forwards to the next
 * interesting event.
 */
export function toNext(): void {
  const mark = inHistory(world.getState()) ? markAfter(world.getState().marks, playheadTime()) : undefined
  if (mark) scrubTo(mark.at)
  else skip("interesting")
}
