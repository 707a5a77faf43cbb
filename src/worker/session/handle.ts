import type { Micros } from "../../core/base/time.ts"
import type { WorkerResponse, EngineHandle } from "../protocol/protocol.ts"

/** The interval between liveness pings. */
export const pingMillis = 1_000
/**
 * The first engine is considered hung if it sends nothing during this many pings. Pings are counted instead of measuring
 * elapsed time, because a suspended page sends no pings and must not mistake that time for a hang.
 */
const firstUnansweredMax = 15
/** An engine that has run for this many pings, or half an hour, has the first limit again. */
const recoveryPings = 1_800

/** A liveness ping, and its reply. A healthy engine replies promptly, or sends pings unasked while it makes progress. */
export interface Ping {
  readonly type: "ping"
  /** Set by the engine before a synchronous download. It cannot reply until that ends, and then sends another ping. */
  readonly blocked?: true
}

/** A worker, or a connection to one that is shared. */
export interface EngineWorker {
  onmessage: ((event: MessageEvent) => void) | null
  onerror: ((event: ErrorEvent) => void) | null
  postMessage(message: unknown): void
  terminate(): void
}

/** Opens an engine in a worker created by `start`, and replaces the worker if it hangs. */
export function openEngine(start: () => EngineWorker): EngineHandle {
  const listeners = new Set<(response: WorkerResponse) => void>()
  const notify = (response: WorkerResponse): void => {
    for (const listener of listeners) listener(response)
  }
  let isFramePending = false
  /**
   * The number of pings sent since the last message. It is undefined while the worker is loading or blocked, because
   * those states have no time limit.
   */
  let unanswered: number | undefined
  /** Doubles with each replacement, so that a single step that was only slow gets enough time in the end. */
  let unansweredMax = firstUnansweredMax
  let pingsSinceStart = 0
  /** An error saved for later listeners. A worker that cannot be loaded fails before any listener is registered. */
  let broken: WorkerResponse | undefined
  const startWorker = (): EngineWorker => {
    const worker = start()
    isFramePending = false
    unanswered = undefined
    pingsSinceStart = 0
    worker.onmessage = ({ data }: MessageEvent<WorkerResponse | Ping>) => {
      unanswered = data.type === "ping" && data.blocked ? undefined : 0
      if (data.type === "ping") return
      if (data.type === "frame") isFramePending = false
      notify(data)
    }
    worker.onerror = ({ message }) =>
      notify(
        (broken = {
          type: "failed",
          // Browsers give no message if the worker's script could not be fetched.
          message: message || "the simulator's script did not load",
          seed: 0,
          eventsHandled: 0,
          recording: {},
          now: 0 as Micros,
        }),
      )
    worker.postMessage({ type: "ping" } satisfies Ping)
    return worker
  }
  let worker = startWorker()
  const watch = setInterval(() => {
    if (unanswered === undefined) return
    if (++pingsSinceStart > recoveryPings && unanswered === 0) unansweredMax = firstUnansweredMax
    if (unanswered < unansweredMax) {
      unanswered++
      return worker.postMessage({ type: "ping" } satisfies Ping)
    }
    unansweredMax *= 2
    worker.terminate()
    worker = startWorker()
    notify({ type: "replaced" })
  }, pingMillis)
  return {
    send: (request) => worker.postMessage(request),
    requestFrame(watch, diagram) {
      if (isFramePending) return
      isFramePending = true
      worker.postMessage({ type: "frame", watch, diagram })
    },
    listen(listener) {
      listeners.add(listener)
      if (broken) listener(broken)
      return () => listeners.delete(listener)
    },
    close() {
      clearInterval(watch)
      worker.terminate()
    },
  }
}
