// Controls the page's engine through the worker protocol. The cluster opens paused, and simulated time passes only
// when a test advances it, so results do not depend on the speed of the machine.
import { expect, type Locator, type Page } from "@playwright/test"
import type { JsonObject } from "../../src/core/base/json.ts"
import { seconds } from "../../src/core/base/time.ts"
import { runsEveryCase } from "../../src/tooling/test-tiers.ts"
import type { Action, WorkerResponse, Frame, WorkerRequest } from "../../src/worker/protocol/protocol.ts"
import { timeout } from "./timeout.ts"

/** What {@link installHook} adds to the page. */
declare const engine: { worker: Worker; frame: Frame | undefined; frames: number; boots: number; openingId: number }

const pausedAfterFirstMinute = { until: seconds(60), resume: false }

/** Runs in the page before its own scripts. Finds the engine's worker, and makes its first cluster start paused. */
function installHook(start: typeof pausedAfterFirstMinute): void {
  Object.assign(globalThis, { engine: { frames: 0, boots: 0 } })
  const observe = ({ data }: MessageEvent<WorkerResponse>): void => {
    if (data.type === "frame") Object.assign(engine, { frame: data, frames: engine.frames + 1 })
    if (data.type === "booted") Object.assign(engine, { frame: undefined, boots: engine.boots + 1 })
  }
  globalThis.Worker = class extends Worker {
    override postMessage(message: WorkerRequest, transfer?: unknown): void {
      if (message.type === "boot" || message.type === "open") {
        engine.worker = this
        engine.openingId = message.id
        this.addEventListener("message", observe)
      }
      super.postMessage(
        message.type === "boot" && engine.boots === 0 ? { start, ...message } : message,
        transfer as Transferable[],
      )
    }
  }
}

/**
 * For lessons and embeds, which control the clock themselves. The page follows each action in slow motion, which takes
 * about ten seconds. This turns that off in the page and its frames, unless every case was asked for.
 */
export async function skipSlowMotion(page: Page): Promise<void> {
  if (runsEveryCase) return
  await page.context().addInitScript(() => {
    globalThis.Worker = class extends Worker {
      override postMessage(message: WorkerRequest, transfer?: unknown): void {
        // Monaco sends its workers strings.
        const follows = typeof message === "object" && "follow" in message
        super.postMessage(follows ? { ...message, follow: false } : message, transfer as Transferable[])
      }
    }
  })
}

export class EngineDriver {
  readonly page: Page
  #nextId = 1

  private constructor(page: Page) {
    this.page = page
  }

  /** Opens the page with a new cluster that is paused at the end of its first minute. */
  static async open(page: Page, url = "/"): Promise<EngineDriver> {
    await page.addInitScript(installHook, pausedAfterFirstMinute)
    await page.goto(url)
    const driver = new EngineDriver(page)
    await driver.#waitForBoot(0)
    await page.getByTestId("diagram-view").waitFor()
    return driver
  }

  /** Reloads the page, and waits until it has restored the cluster. */
  async reload(): Promise<void> {
    await this.page.reload()
    await this.#waitForBoot(0)
  }

  /** Replaces the cluster with a new one, paused at the end of its first minute. */
  async boot(topology: JsonObject = {}): Promise<void> {
    // With the ID of its own last request, the page takes this cluster for the one that it opened.
    const [boots, id] = await this.page.evaluate(() => [engine.boots, engine.openingId] as const)
    await this.send({ type: "boot", id, seed: 1, topology, start: pausedAfterFirstMinute })
    await this.#waitForBoot(boots)
  }

  async #waitForBoot(bootsBefore: number): Promise<void> {
    const hasBooted = (before: number): boolean => engine.boots > before && engine.frame?.skipping === false
    await this.page.waitForFunction(hasBooted, bootsBefore, { polling: 50, timeout: timeout(60) })
  }

  send(message: WorkerRequest): Promise<void> {
    return this.page.evaluate((json) => engine.worker.postMessage(JSON.parse(json)), JSON.stringify(message))
  }

  /** Runs the cluster for this many simulated seconds at full speed. Returns when the page has the result, paused. */
  advance(duration: number): Promise<void> {
    // The page's own requests have positive ids.
    const request = { type: "until", id: -this.#nextId++, when: "false", within: seconds(duration) } as const
    return this.page.evaluate(
      (message) =>
        new Promise<void>((resolve, reject) => {
          engine.worker.addEventListener("message", function onAnswer({ data }: MessageEvent<WorkerResponse>) {
            if (!("id" in data) || data.id !== message.id) return
            engine.worker.removeEventListener("message", onAnswer)
            if (data.type === "reached") resolve()
            else reject(new Error(`The engine did not advance: ${JSON.stringify(data)}`))
          })
          engine.worker.postMessage(message)
        }),
      request,
    )
  }

  /**
   * Advances by `step` simulated seconds at a time until an element is visible or a predicate holds.
   * The page may render a step late, so use {@link advance} for a state that does not last.
   */
  async advanceUntil(condition: Locator | (() => Promise<boolean>), step = 1): Promise<void> {
    const holds = typeof condition === "function" ? condition : () => condition.first().isVisible()
    const checkOrAdvance = async (): Promise<boolean> => {
      if (await holds()) return true
      await this.advance(step)
      return false
    }
    const message = `advancing simulated time until ${condition.toString()}`
    await expect.poll(checkOrAdvance, { message, intervals: [0], timeout: timeout(60) }).toBe(true)
  }

  /**
   * From now on, the page draws only the end of each {@link advance}. Which moments it draws on the way depends on the
   * machine's speed, and a layout starts from the one before, so use this before you compare positions.
   */
  drawOnlyResults(): Promise<void> {
    return this.page.evaluate(() => {
      const post = engine.worker.postMessage.bind(engine.worker)
      let held: WorkerRequest[] | undefined
      engine.worker.postMessage = (message: WorkerRequest): void => {
        if (message.type === "until") held = []
        if (held && message.type === "frame") held.push(message)
        else post(message)
      }
      engine.worker.addEventListener("message", ({ data }: MessageEvent<WorkerResponse>) => {
        if (data.type !== "arrived") return
        for (const message of held ?? []) post(message)
        held = undefined
      })
    })
  }

  /** Waits for more frames from the engine. A paused page requests ten a second after a change, then one a second. */
  async waitForFrames(count: number): Promise<void> {
    const goal = (await this.page.evaluate(() => engine.frames)) + count
    await this.page.waitForFunction((frames) => engine.frames >= frames, goal)
  }

  /** Runs a command on the laptop without the terminal pane, then advances by `duration` seconds. */
  async run(line: string, duration = 30, stdin = ""): Promise<void> {
    await this.send({ type: "run", run: `driver-${this.#nextId++}`, line, stdin, follow: false })
    await this.advance(duration)
  }

  apply(manifest: string, duration?: number): Promise<void> {
    return this.run("kubectl apply -f -", duration, manifest)
  }

  async act(action: Action, duration: number): Promise<void> {
    await this.send({ type: "act", action })
    await this.advance(duration)
  }

  sendTraffic(target: string, rate = 20): Promise<void> {
    return this.act(
      {
        type: "traffic/start",
        id: "users",
        target,
        rate,
        path: "/",
        timeoutMillis: 2000,
        from: "inside",
        keepAlive: false,
      },
      12,
    )
  }
}
