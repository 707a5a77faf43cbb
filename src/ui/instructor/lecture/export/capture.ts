import monoUrl from "@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2?url"
import { translateMessage } from "../../../../messages/format.ts"
import { embeddedFont, embeddedPageFont } from "../../../stage/diagram/export/image.ts"
import { screenToSvg } from "../../../stage/diagram/export/to-svg.ts"
import { onFrame, requestFrame } from "../../../cluster/engine/connection.ts"
import { stage, setStageStatus } from "../stage-state.ts"

/** The size of the stage during an export (lecture.css). */
export const stageSize = { width: 1280, height: 720 } as const

let fonts: Promise<readonly string[]> | undefined

export const showProgress = (done: number, total: number): void =>
  setStageStatus(translateMessage("lecture>export>progress", { done, total }))

const animationFrame = (): Promise<unknown> => new Promise(requestAnimationFrame)

const engineFrame = (): Promise<void> =>
  new Promise((resolve) => {
    const stop = onFrame(() => {
      stop()
      resolve()
    })
    requestFrame()
  })

/** The stage as an SVG document, once the diagram and the terminal have been drawn. */
export async function captureStage(signal: AbortSignal): Promise<string> {
  fonts ??= Promise.all([embeddedPageFont(), embeddedFont("JetBrains Mono Variable", monoUrl)])
  const css = (await fonts).join("")
  await animationFrame()
  await animationFrame()
  signal.throwIfAborted()
  const area = document.querySelector<HTMLElement>("[data-diagram-area]")
  if (!area) throw new Error("the diagram is not shown")
  return screenToSvg(area, stage.getState().title, css)
}

/** How long the stage must stay unchanged to count as drawn, which outlasts a camera move, and the longest wait for that. */
const stillMillis = 400
const waitMillisMax = 15_000

/** Waits for a new scene. Its view may have to be downloaded, or may replay the past. */
export async function sceneIsDrawn(signal: AbortSignal): Promise<void> {
  const start = performance.now()
  const view = document.querySelector("#diagram-view")
  let [markup, changedAt] = ["", start]
  while (performance.now() - changedAt < stillMillis && performance.now() - start < waitMillisMax) {
    await engineFrame()
    signal.throwIfAborted()
    // A view that is loading is empty, or a line of text.
    const isLoading = !view?.querySelector(":scope > :not(p)")
    if (isLoading || view?.innerHTML !== markup) [markup, changedAt] = [view?.innerHTML ?? "", performance.now()]
  }
}
