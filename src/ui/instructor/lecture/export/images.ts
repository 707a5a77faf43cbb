import { strToU8, zipSync } from "fflate"
import { drawSvg } from "../../../stage/diagram/export/image.ts"
import { maskTexts } from "../../../cluster/engine/connection.ts"
import { world } from "../../../cluster/engine/world.ts"
import { fileNameOf } from "../../../platform/download.ts"
import { jumpToStep } from "../presenter.ts"
import { nameOf, stepsOf, type Step } from "../script.ts"
import { captureStage, sceneIsDrawn, showProgress } from "./capture.ts"

/** 1920 × 1080. */
const scale = 1.5

/** A PNG of each step of the lecture, and the notes as Markdown. */
export async function zipImages(signal: AbortSignal): Promise<Blob> {
  const { moments } = world.getState()
  const steps = stepsOf(moments)
  const files: Record<string, Uint8Array> = {}
  for (const [i, step] of steps.entries()) {
    showProgress(i + 1, steps.length)
    await jumpToStep(step, signal)
    await sceneIsDrawn(signal)
    const png = await (await drawSvg(await captureStage(signal), scale)).convertToBlob()
    files[fileName(step, i, steps.length)] = new Uint8Array(await png.arrayBuffer())
  }
  const notes = moments.flatMap((moment, i) =>
    moment.notes?.trim() ? [`## ${nameOf(moment, i)}\n\n${moment.notes}\n`] : [],
  )
  const [markdown] = (await maskTexts([notes.join("\n")])) ?? []
  if (markdown) files["notes.md"] = strToU8(markdown)
  signal.throwIfAborted()
  return new Blob([zipSync(files, { level: 0 }) as Uint8Array<ArrayBuffer>], { type: "application/zip" })
}

/** "02-a-node-fails-question.png" */
function fileName({ moment, index, isRevealed }: Step, position: number, count: number): string {
  const number = String(position + 1).padStart(Math.max(2, String(count).length), "0")
  return `${number}-${fileNameOf(nameOf(moment, index), "moment")}${isRevealed ? "" : "-question"}.png`
}
