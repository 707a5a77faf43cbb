// Records a playing page frame by frame. The wall clocks of the page and of its engine move only between screenshots,
// so the speed of the machine does not affect the simulated time of a frame.
import type { Locator, Page, Worker } from "playwright"
import type { EngineDriver } from "../support/engine-driver.ts"
import type { Still } from "./gif.ts"

const frameMillis = 60
/** The engine's pacer drops the time by which it lags more than this. */
const engineStepMillisMax = 100
const recordingMillisMax = 30_000

/** Runs in the page or the worker. Stops its clock, if it still runs, and moves it forward. */
function stepClock(millis: number): void {
  const now = Math.ceil(performance.now()) + millis
  performance.now = () => now
}

/** Runs in the page, whose animations are stopped. */
function stepAnimations(millis: number): void {
  for (const animation of document.getAnimations())
    if (animation.playState === "running") animation.currentTime = Number(animation.currentTime) + millis
}

export class Recorder {
  readonly stills: Still[] = []
  readonly #cluster: EngineDriver
  readonly #page: Page
  readonly #engine: Worker
  readonly #subject: Locator

  private constructor(cluster: EngineDriver, engine: Worker, subject: Locator) {
    this.#cluster = cluster
    this.#page = cluster.page
    this.#engine = engine
    this.#subject = subject
  }

  /** Stops the clocks. The stills show only `subject`. */
  static async attach(cluster: EngineDriver, subject: Locator): Promise<Recorder> {
    const engine = cluster.page.workers().find((worker) => worker.url().includes("engine.worker"))
    if (!engine) throw new Error("The page has no engine worker")
    await cluster.page.evaluate(() => {
      const request = requestAnimationFrame
      globalThis.requestAnimationFrame = (callback) => request(() => callback(performance.now()))
    })
    const devTools = await cluster.page.context().newCDPSession(cluster.page)
    await devTools.send("Animation.setPlaybackRate", { playbackRate: 0 })
    const recorder = new Recorder(cluster, engine, subject)
    await recorder.skip(frameMillis)
    return recorder
  }

  /** Lets wall time pass without recording it. */
  async skip(millis: number): Promise<void> {
    await this.#page.evaluate(stepClock, millis)
    await this.#page.evaluate(stepAnimations, millis)
    for (let left = millis; left > 0; left -= engineStepMillisMax) {
      await this.#engine.evaluate(stepClock, Math.min(left, engineStepMillisMax))
      await this.#settle()
    }
  }

  /** The first of these frames may have been requested before the last change. */
  #settle(): Promise<void> {
    return this.#cluster.waitForFrames(2)
  }

  /** Shows the page as it is now, for this long. */
  async hold(millis: number): Promise<void> {
    this.stills.push({ png: await this.#subject.screenshot(), millis })
  }

  async record(millis: number): Promise<void> {
    for (let elapsed = 0; elapsed < millis; elapsed += frameMillis) {
      await this.skip(frameMillis)
      await this.hold(frameMillis)
    }
  }

  async recordUntil(sign: Locator): Promise<void> {
    for (let elapsed = 0; !(await sign.isVisible()); elapsed += frameMillis) {
      if (elapsed > recordingMillisMax) throw new Error(`The recording never showed ${sign.toString()}`)
      await this.record(frameMillis)
    }
  }

  /** Outlines a control before clicking it, because a screenshot has no pointer. */
  async click(control: Locator): Promise<void> {
    await control.hover()
    await control.evaluate(({ style }) => style.setProperty("outline", "3px solid orange"))
    await this.hold(700)
    await control.evaluate(({ style }) => style.removeProperty("outline"))
    await control.click()
    await this.#page.mouse.move(0, 0)
    await this.#settle()
  }
}
