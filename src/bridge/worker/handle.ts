import type { Micros } from "../../base/time.ts"
import type { Answer, EngineHandle } from "../../protocol/protocol.ts"

/** The page asks its engine so often whether it lives. */
const pingMillis = 1_000
/** One that leaves so many questions unanswered stands still for good. They are counted, not timed: a page that sleeps asks nothing. */
const unansweredMax = 15

/** What the page asks an engine besides orders, and its answer: whatever it is at, it gets to that within moments. */
export interface Ping {
  readonly type: "ping"
  /** From the engine: a download blocks it until it sends its next ping. */
  readonly blocked?: true
}

/** The page's side of an engine that runs in workers as `start` begins them. Another one takes the place of one that stands still. */
export function openEngine(start: () => Worker): EngineHandle {
  const listeners = new Set<(answer: Answer) => void>()
  const tell = (answer: Answer): void => {
    for (const listener of listeners) listener(answer)
  }
  let asked = false
  /** Questions since the last answer; undefined while the worker is being loaded or is blocked, which may take any time. */
  let unanswered: number | undefined
  /** Workers may break before anybody listens: one that can't be loaded does. */
  let broken: Answer | undefined
  const begin = (): Worker => {
    const worker = start()
    asked = false
    unanswered = undefined
    worker.onmessage = ({ data }: MessageEvent<Answer | Ping>) => {
      if (data.type === "ping") return void (unanswered = data.blocked ? undefined : 0)
      if (data.type === "frame") asked = false
      tell(data)
    }
    worker.onerror = ({ message }) =>
      tell(
        (broken = {
          type: "failed",
          message: message || "a simulation worker exited",
          seed: 0,
          eventsHandled: 0,
          recording: {},
          now: 0 as Micros,
        }),
      )
    worker.postMessage({ type: "ping" } satisfies Ping)
    return worker
  }
  let worker = begin()
  const watch = setInterval(() => {
    if (unanswered === undefined) return
    if (unanswered < unansweredMax) {
      unanswered++
      return worker.postMessage({ type: "ping" } satisfies Ping)
    }
    worker.terminate()
    worker = begin()
    tell({ type: "replaced" })
  }, pingMillis)
  return {
    order: (order) => worker.postMessage(order),
    ask(watch, diagram) {
      if (asked) return
      asked = true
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
