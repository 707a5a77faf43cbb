import { expect, test, vi } from "vitest"
import type { EngineHandle, WorkerRequest } from "../../worker/protocol/protocol.ts"
import { connect } from "../cluster/engine/connection.ts"
import { world } from "../cluster/engine/world.ts"
import { pauseWhileHidden } from "./visibility.ts"

test("pauses while the embed is out of sight, then resumes at the same speed and follows the last action again", () => {
  const requests: WorkerRequest[] = []
  let onIntersect: (entries: readonly { readonly isIntersecting: boolean }[]) => void = () => undefined
  let onVisibilityChange = (): void => undefined
  const document = {
    hidden: false,
    documentElement: {},
    addEventListener: (_: string, listener: () => void) => void (onVisibilityChange = listener),
  }
  vi.stubGlobal("requestAnimationFrame", () => 0)
  vi.stubGlobal("document", document)
  vi.stubGlobal(
    "IntersectionObserver",
    class {
      constructor(listener: typeof onIntersect) {
        onIntersect = listener
      }
      observe = (): void => undefined
    },
  )
  const engine: EngineHandle = {
    send: (request) => void requests.push(request),
    requestFrame: () => undefined,
    listen: () => () => undefined,
    close: () => undefined,
  }
  connect(engine)
  pauseWhileHidden()
  const takeRequests = (): WorkerRequest[] => requests.splice(0)

  world.setState({ playing: true, speed: 5, following: { ...world.getState().following, on: true } })
  expect(takeRequests()).toEqual([])
  onIntersect([{ isIntersecting: false }])
  expect(takeRequests()).toEqual([{ type: "pace", playing: false, speed: 5 }])
  world.setState({ playing: false, following: { ...world.getState().following, on: false } })
  onIntersect([{ isIntersecting: true }])
  expect(takeRequests()).toEqual([
    { type: "pace", playing: true, speed: 5 },
    { type: "follow", on: true },
  ])

  // A paused embed stays paused, and playback that starts in a hidden tab is paused.
  document.hidden = true
  onVisibilityChange()
  document.hidden = false
  onVisibilityChange()
  expect(takeRequests()).toEqual([])
  document.hidden = true
  onVisibilityChange()
  world.setState({ playing: true })
  expect(takeRequests()).toEqual([{ type: "pace", playing: false, speed: 5 }])
})
