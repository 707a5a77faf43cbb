// The frames' side of the engine worker that a page's embeds share. See `embed/page/shared-engine.ts`.
import type { EngineWorker, Ping } from "../../worker/session/handle.ts"
import { startWorker } from "../../worker/session/start-worker.ts"
import type { GuestMessage } from "../../worker/protocol/embed-private.ts"
import { requestFromElement } from "./element.ts"

/** Runs in the hidden frame. It tells the host page whether the worker has started, and passes on its guests. */
export function ownSharedEngine(host: string): void {
  const worker = startWorker()
  const report = (isStarted: boolean): void => {
    parent.postMessage(isStarted, host)
  }
  worker.addEventListener("message", () => report(true), { once: true })
  worker.addEventListener("error", () => report(false))
  worker.postMessage({ type: "ping" } satisfies Ping)
  addEventListener("message", ({ source, origin, data, ports }: MessageEvent<GuestMessage>) => {
    if (source === parent && origin === host) worker.postMessage({ type: data.type, guest: data.guest }, [...ports])
  })
}

/** How to start this embed's engine: first in the shared worker, and in one of its own if that is missing or hangs. */
export async function joinSharedEngine(host: string): Promise<() => EngineWorker> {
  let unused = await requestFromElement<MessagePort | undefined>(host, { type: "engine" })
  return () => {
    const port = unused
    unused = undefined
    if (!port) return startWorker()
    const worker: EngineWorker = {
      onmessage: null,
      onerror: null,
      postMessage: (message) => port.postMessage(message),
      terminate() {
        port.close()
        void requestFromElement(host, { type: "engine/hung" })
      },
    }
    port.onmessage = (event) => worker.onmessage?.(event)
    return worker
  }
}
