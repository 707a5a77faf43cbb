import type { EngineHandle, WorkerRequest, WorkerResponse } from "../../../worker/protocol/protocol.ts"
import { needsNoWorld } from "../../../worker/protocol/needs-no-world.ts"
import { createStore } from "zustand/vanilla"
import type { OpeningId } from "../../../worker/protocol/time.ts"

/** Whether the user has acted on a cluster that is shown before the engine has opened it. */
export const isAwaitingEngine = createStore<boolean>()(() => false)

/** The requests whose effect the user waits to see. */
const actionRequests: ReadonlySet<WorkerRequest["type"]> = new Set(["act", "run", "until", "pace", "boot"])

/** The responses that still matter after their world has been replaced. */
const outlastsWorld = ({ type }: WorkerResponse): boolean =>
  needsNoWorld(type) || /^(experiment\/|saved$|snapshot$|refused$)/.test(type)

/**
 * Answers the request for a prepared cluster at once, with what the engine answered at build time. The page shows that
 * cluster and takes the user's actions, which the engine handles in order when it has reached the same state.
 */
export function withPreviews(engine: EngineHandle): EngineHandle {
  const listeners = new Set<(response: WorkerResponse) => void>()
  const notify = (response: WorkerResponse): void => listeners.forEach((listener) => listener(response))
  /** The cluster that the page has been shown and the engine has yet to open. */
  let awaited: OpeningId | undefined
  let heldFrame: Parameters<EngineHandle["requestFrame"]> | undefined
  /** A preview would hide this failure, and an engine that did not load would never follow it up. */
  let failure: WorkerResponse | undefined
  const isReplaced = (id?: OpeningId): boolean => id !== undefined && awaited !== undefined && id < awaited
  const stopWaiting = (): void => {
    awaited = undefined
    isAwaitingEngine.setState(false)
  }
  engine.listen((response) => {
    // The preview has replaced the cluster that failed to open.
    if (response.type === "failed" && isReplaced(response.id)) return
    if (response.type === "failed" || response.type === "replaced") stopWaiting()
    if (response.type === "failed") failure = response
    if (response.type === "booted") failure = undefined
    if (awaited === undefined || outlastsWorld(response)) return notify(response)
    if (response.type !== "booted" || response.id !== awaited) return
    stopWaiting()
    if (heldFrame) engine.requestFrame(...heldFrame)
  })
  return {
    ...engine,
    send(request) {
      engine.send(request)
      if (awaited !== undefined && actionRequests.has(request.type)) isAwaitingEngine.setState(true)
      if (request.type !== "boot" || !request.prepared || failure) return
      awaited = request.id
      notify({ ...request.prepared.booted, id: request.id })
      notify(request.prepared.frame)
    },
    requestFrame(...request) {
      heldFrame = request
      if (awaited === undefined) engine.requestFrame(...request)
    },
    listen(listener) {
      listeners.add(listener)
      if (failure) listener(failure)
      return () => listeners.delete(listener)
    },
  }
}
