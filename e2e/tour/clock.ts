// Reads the simulation's clock, which a lesson need not show, from the messages between the page and its worker.
import type { Page } from "playwright"
import type { Frame, WorkerRequest, WorkerResponse } from "../../src/worker/protocol/protocol.ts"

export type Clock = Pick<Frame, "now" | "playing" | "skipping"> & { readonly speed: number }

declare const simulationClock: Clock

/** Call it before the page opens. */
export async function observeClock(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Object.assign(globalThis, { simulationClock: { now: 0, playing: true, skipping: false, speed: 1 } })
    globalThis.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options)
        this.addEventListener("message", ({ data }: MessageEvent<WorkerResponse>) => {
          if (data.type !== "frame") return
          const { now, playing, skipping } = data
          Object.assign(simulationClock, { now, playing, skipping })
        })
      }

      override postMessage(message: WorkerRequest, transfer?: unknown): void {
        if (message.type === "pace") Object.assign(simulationClock, { speed: message.speed })
        super.postMessage(message, transfer as Transferable[])
      }
    }
  })
}

export const readClock = (page: Page): Promise<Clock> => page.evaluate(() => simulationClock)
