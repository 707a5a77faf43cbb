import { translateMessage } from "../../../../messages/format.ts"
import { drawSvg } from "../../../stage/diagram/export/image.ts"
import { world } from "../../../cluster/engine/world.ts"
import type { Clip } from "../../../view-state/lecture.ts"
import { frameTimes, legsOf } from "../pacing.ts"
import { jumpTo, precedes, runTo, speedMax } from "../playback.ts"
import { nameOf } from "../script.ts"
import { replayedUpTo, showCommands } from "../shell.ts"
import { setScene, setStageStatus } from "../stage-state.ts"
import { viewOf, type MomentView } from "../view.ts"
import { captureStage, sceneIsDrawn, showProgress, stageSize } from "./capture.ts"
import { GifEncoder } from "./gif-encoder.ts"
import { forgetLayout } from "../../../view-state/diagram-view.ts"

const frameMillis = 100
/** The pause at a moment, and before the animation repeats. */
const momentMillis = 1_500
const endMillis = 2_500

/** Plays a clip frame by frame, as a lecture would. `view` applies where no moment lies ahead. */
export async function recordClip(clip: Clip, view: MomentView, signal: AbortSignal): Promise<Blob> {
  const { branch, from, to, seconds } = clip
  const end = { branch, at: to }
  const replayed = await replayedUpTo(end)
  const scenes = world
    .getState()
    .moments.map((moment, i) => ({ moment, title: nameOf(moment, i) }))
    .filter(({ moment }) => moment.at >= from && precedes(moment, end))
    .toSorted((a, b) => a.moment.at - b.moment.at)
  const stops = scenes.map(({ moment }) => moment.at)
  const played = frameTimes(
    legsOf(from, to, replayed?.activity ?? []),
    Math.max(2, (seconds * 1000) / frameMillis - stops.length),
  )
  const times = [...new Set([...played, ...stops])].toSorted((a, b) => a - b)
  await jumpTo({ branch, at: from }, signal)
  showCommands(replayed, end)

  const encoder = new GifEncoder(stageSize, signal)
  let shown = ""
  for (const [i, at] of times.entries()) {
    showProgress(i + 1, times.length)
    // What happens during a fast-forward would get no caption. A scenario may pause on the way.
    while (!(await runTo(at, signal, speedMax)));
    const ahead = scenes.findIndex(({ moment }) => moment.at >= at)
    const scene = scenes[ahead]
    const hasArrived = scene?.moment.at === at
    if (shown !== `${ahead} ${hasArrived}`) {
      shown = `${ahead} ${hasArrived}`
      setScene(scene?.title ?? "", scene ? viewOf(scene.moment) : view, hasArrived)
      await sceneIsDrawn(signal)
    }
    if (i === 0) forgetLayout()
    const canvas = await drawSvg(await captureStage(signal), 1)
    encoder.add(canvas, at === to ? endMillis : hasArrived ? momentMillis : frameMillis)
  }
  setStageStatus(translateMessage("lecture>export>encoding"))
  return encoder.finish()
}
