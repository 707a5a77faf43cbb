import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { micros, seconds, type Micros } from "../../core/base/time.ts"
import type { EngineHandle } from "../../worker/protocol/protocol.ts"
import type { Saved } from "../../worker/protocol/time.ts"
import { pace, save, seek } from "../cluster/engine/connection.ts"
import { world } from "../cluster/engine/world.ts"
import { showSheet } from "../view-state/settings.ts"

/** The part of a recording that a looping embed plays, and how fast. */
export interface Loop {
  readonly from: Micros
  readonly to: Micros
  readonly speed: number
}

const leadIn = seconds(2)
/** A longer recording plays faster, so that one round takes this long. */
const roundMax = seconds(30)
/** The last frame stays for this long before the next round. */
const holdMillis = 2_000

interface Playback {
  readonly loop: Loop | undefined
  readonly paused: boolean
  /** Whether the next round is due. The time in the last frame cannot tell, because frames lag behind the engine. */
  readonly atEnd: boolean
}

const playback = createStore<Playback>()(() => ({ loop: undefined, paused: false, atEnd: false }))

export const usePlayback = <T>(select: (state: Playback) => T): T => useStore(playback, select)

/** From just before the first action to the moment at which the recording was saved. */
export function loopOf({ branches, now }: Pick<Saved, "branches" | "now">): Loop {
  const actions = branches.flatMap(({ inputs }) => inputs.map(({ at }) => at)).filter((at) => at <= now)
  const firstAction = actions.reduce((first, at) => Math.min(first, at), actions.length > 0 ? Infinity : 0)
  const from = micros(Math.max(0, firstAction - leadIn))
  return { from, to: now, speed: Math.max(1, (now - from) / roundMax) }
}

/** Plays the opened recording in a loop. With reduced motion, it stays on the last frame. */
export function playInLoop(
  engine: EngineHandle,
  paused = matchMedia("(prefers-reduced-motion: reduce)").matches,
): void {
  playback.setState({ paused })
  // Captions are hidden while the event log is the open tab.
  showSheet("details")
  engine.listen((response) => {
    if (response.type !== "opened") return
    void save().then((saved) => {
      playback.setState({ loop: saved && loopOf(saved), atEnd: true })
      resume()
    })
  })
  world.subscribe(({ now, playing }) => {
    const { loop, atEnd } = playback.getState()
    if (!loop || atEnd || !playing || now < loop.to) return
    playback.setState({ atEnd: true })
    pace(false, loop.speed)
    setTimeout(resume, holdMillis)
  })
}

export const isPlaybackPaused = (): boolean => playback.getState().paused

export function togglePlayback(): void {
  const { paused, loop } = playback.getState()
  playback.setState({ paused: !paused })
  if (paused) resume()
  else pace(false, loop?.speed ?? 1)
}

function resume(): void {
  const { loop, paused, atEnd } = playback.getState()
  if (!loop || paused) return
  if (atEnd) seek(loop.from)
  playback.setState({ atEnd: false })
  pace(true, loop.speed)
}
