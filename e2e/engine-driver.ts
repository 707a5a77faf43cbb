// Sets a cluster up through the engine's protocol, which is much faster than typing and waiting in real time.
import type { Page } from "playwright"
import type { JsonObject } from "../src/base/json.ts"
import { seconds, type Micros } from "../src/base/time.ts"
import type { Action, Answer, Frame, Order } from "../src/protocol/protocol.ts"

/** What the init script adds to the page. */
declare const engine: { send(order: Order): void; frame?: Frame; boots: number }

export class EngineDriver {
  readonly #page: Page
  #runs = 0

  private constructor(page: Page) {
    this.#page = page
  }

  static async open(page: Page, url = "/"): Promise<EngineDriver> {
    await page.addInitScript(() => {
      globalThis.Worker = class extends Worker {
        constructor(...parameters: ConstructorParameters<typeof Worker>) {
          super(...parameters)
          if ("engine" in globalThis) return
          Object.assign(globalThis, { engine: { send: this.postMessage.bind(this), boots: 0 } })
          this.addEventListener("message", ({ data }: MessageEvent<Answer>) => {
            if (data.type === "frame") engine.frame = data
            if (data.type === "booted") Object.assign(engine, { frame: undefined, boots: engine.boots + 1 })
          })
        }
      }
    })
    await page.goto(url)
    // Leaving the editor tab saves loading the editor.
    const inspector = page.getByTestId("tab-details")
    await page.getByTestId("diagram-view").waitFor()
    if (await inspector.isVisible()) await inspector.click()
    await page.waitForFunction(() => "engine" in globalThis && engine.frame?.skipping === false)
    return new EngineDriver(page)
  }

  order(order: Order): Promise<void> {
    return this.#page.evaluate((json) => engine.send(JSON.parse(json) as Order), JSON.stringify(order))
  }

  /** Starts a new cluster, paused at the end of its first minute. */
  async boot(topology: JsonObject = {}): Promise<void> {
    const boots = await this.#page.evaluate(() => engine.boots)
    await this.order({ type: "boot", seed: 1, topology, start: { until: seconds(60), resume: false } })
    await this.#page.waitForFunction((before) => engine.boots > before && engine.frame?.skipping === false, boots)
  }

  /** Lets simulated seconds pass, and pauses. */
  async pass(duration: number): Promise<void> {
    const at = ((await this.#page.evaluate(() => engine.frame?.now ?? 0)) + seconds(duration)) as Micros
    await this.order({ type: "seek", at, beyond: true })
    await this.#page.waitForFunction((goal) => engine.frame?.skipping === false && engine.frame.now >= goal, at)
  }

  async run(line: string, duration = 30, stdin = ""): Promise<void> {
    await this.order({ type: "run", run: `driver-${this.#runs++}`, line, stdin, follow: false })
    await this.pass(duration)
  }

  apply(manifest: string, duration?: number): Promise<void> {
    return this.run("kubectl apply -f -", duration, manifest)
  }

  async act(action: Action, duration: number): Promise<void> {
    await this.order({ type: "act", action })
    await this.pass(duration)
  }

  sendTraffic(target: string): Promise<void> {
    return this.act(
      {
        type: "traffic/start",
        id: "users",
        target,
        rate: 20,
        path: "/",
        timeoutMillis: 2000,
        from: "inside",
        keepAlive: false,
      },
      12,
    )
  }
}
