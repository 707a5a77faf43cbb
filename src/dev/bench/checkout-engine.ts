import { resolve } from "node:path"
import { pathToFileURL } from "node:url"
import type { Frame, WorkerRequest, WorkerResponse } from "../../worker/protocol/protocol.ts"
import type { SnapshotBytes } from "../../worker/protocol/snapshot.ts"
import type * as DispatcherModule from "../../worker/session/dispatcher.ts"

type ResponseOf<T> = Extract<WorkerResponse, { readonly type: T }>

export const nextFrame: WorkerRequest = { type: "frame", watch: [] }

/** Imports a module of any checkout, by its path below `src/`. */
export const importFrom = <T>(checkout: string, path: string): Promise<T> =>
  import(pathToFileURL(resolve(checkout, "src", path)).href) as Promise<T>

/** A checkout's engine in this process. It takes the page's requests, one at a time. */
export class CheckoutEngine {
  lastSnapshot: SnapshotBytes | undefined
  readonly #dispatcher: DispatcherModule.Dispatcher
  #onResponse: (response: WorkerResponse) => void = () => {}

  private constructor({ Dispatcher }: typeof DispatcherModule) {
    this.#dispatcher = new Dispatcher({
      respond: (response) => {
        if (response.type === "snapshot") this.lastSnapshot = response.snapshot
        this.#onResponse(response)
      },
      wallMillis: () => performance.now(),
      soon: (action) => void setImmediate(action),
      later: (action, millis) => {
        const timer = setTimeout(action, millis)
        return () => clearTimeout(timer)
      },
      // Time stands still in a hidden tab, except during a fast-forward.
      isHidden: () => true,
      workers: () => 1,
      openRemoteShards: () => [],
    })
  }

  static async open(checkout: string): Promise<CheckoutEngine> {
    return new CheckoutEngine(await importFrom(checkout, "worker/session/dispatcher.ts"))
  }

  /** Sends requests, and waits for the next response of this type. */
  ask<T extends WorkerResponse["type"]>(type: T, ...requests: readonly WorkerRequest[]): Promise<ResponseOf<T>> {
    return new Promise((succeed, fail) => {
      this.#onResponse = (response) => {
        if (response.type === type) succeed(response as ResponseOf<T>)
        else if (response.type === "failed" || response.type === "refused") fail(new Error(JSON.stringify(response)))
      }
      for (const request of requests) this.#dispatcher.dispatch(request)
    })
  }

  /** Sends a request, and collects frames until one passes the test. */
  async framesUntil(request: WorkerRequest, isLast: (frame: Frame) => boolean): Promise<readonly Frame[]> {
    const frames: Frame[] = []
    this.#dispatcher.dispatch(request)
    for (;;) {
      const frame = await this.ask("frame", nextFrame)
      frames.push(frame)
      if (isLast(frame)) return frames
      await new Promise((wake) => setTimeout(wake, 250))
    }
  }
}
