// The frames' side of the engine worker that a page's embeds share. See `embed/page/shared-engine.ts`.
import { openEngine, type EngineWorker, type Ping } from "../../worker/session/handle.ts"
import type { EngineHandle } from "../../worker/protocol/protocol.ts"
import type { GuestMessage } from "../../worker/protocol/embed-private.ts"
import { hostOrigin, requestFromElement } from "./element.ts"

/** Runs in the hidden frame. It tells the host page whether the worker has started, and passes on its guests. */
export function ownSharedEngine(host: string, worker: Worker): void {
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

/** Opens this embed's engine, in the shared worker if its page has several embeds. A sandboxed frame shares nothing. */
export async function openEmbedEngine(startWorker: () => EngineWorker): Promise<EngineHandle> {
  const host = hostOrigin()
  const isShared = origin !== "null" && new URLSearchParams(location.hash.slice(1)).has("share-engine")
  return openEngine(host !== undefined && isShared ? await joinSharedEngine(host, startWorker) : startWorker)
}

/** How to start this embed's engine: first in the shared worker, and in one of its own if that is missing or hangs. */
async function joinSharedEngine(host: string, startWorker: () => EngineWorker): Promise<() => EngineWorker> {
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
