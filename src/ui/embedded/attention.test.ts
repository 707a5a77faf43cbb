import { expect, test, vi } from "vitest"
import type { EngineHandle, Order } from "../../protocol/protocol.ts"
import { connect } from "../engine/connection.ts"
import { world } from "../engine/world.ts"
import { heedAttention } from "./attention.ts"

test("pauses while the embed is out of sight, then resumes with the same speed and following", () => {
  const orders: Order[] = []
  let see: (entries: readonly { readonly isIntersecting: boolean }[]) => void = () => undefined
  let turnPage = (): void => undefined
  const document = {
    hidden: false,
    documentElement: {},
    addEventListener: (_: string, listener: () => void) => void (turnPage = listener),
  }
  vi.stubGlobal("requestAnimationFrame", () => 0)
  vi.stubGlobal("document", document)
  vi.stubGlobal(
    "IntersectionObserver",
    class {
      constructor(listener: typeof see) {
        see = listener
      }
      observe = (): void => undefined
    },
  )
  const engine: EngineHandle = {
    order: (order) => void orders.push(order),
    ask: () => undefined,
    listen: () => () => undefined,
    close: () => undefined,
  }
  connect(engine)
  heedAttention()
  const said = (): Order[] => orders.splice(0)

  world.setState({ playing: true, speed: 5, following: { ...world.getState().following, on: true } })
  expect(said()).toEqual([])
  see([{ isIntersecting: false }])
  expect(said()).toEqual([{ type: "pace", playing: false, speed: 5 }])
  world.setState({ playing: false, following: { ...world.getState().following, on: false } })
  see([{ isIntersecting: true }])
  expect(said()).toEqual([
    { type: "pace", playing: true, speed: 5 },
    { type: "follow", on: true },
  ])

  // A paused embed stays paused, and playback that starts in a hidden tab is paused.
  document.hidden = true
  turnPage()
  document.hidden = false
  turnPage()
  expect(said()).toEqual([])
  document.hidden = true
  turnPage()
  world.setState({ playing: true })
  expect(said()).toEqual([{ type: "pace", playing: false, speed: 5 }])
})
