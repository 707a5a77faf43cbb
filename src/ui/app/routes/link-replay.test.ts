import { beforeEach, expect, test, vi } from "vitest"
import { connect } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { currentDisplay, displayOf } from "../../stage/diagram/direction.ts"
import { playSharedReplay } from "./link-replay.ts"

vi.useFakeTimers()
vi.stubGlobal("requestAnimationFrame", () => 0)
const engine = new FakeEngine()
connect(engine.handle)
beforeEach(() => void (engine.requests.length = 0))

const replay = { from: 5, speed: 60, show: ["nodes"], exclude: ["shop"] }

test.each([false, true])(
  "a link's replay directs the diagram until the next cluster (reduced motion: %s)",
  (matches) => {
    vi.stubGlobal("matchMedia", (query: string) => ({ matches: matches && query.includes("motion") }))
    expect(playSharedReplay({ replay })).toBe(true)
    expect(engine.requests).toMatchObject([{ type: "seek" }, { type: "pace", playing: !matches, speed: 60 }])
    world.setState({ branch: 2 })
    expect(currentDisplay()).toMatchObject({ parts: ["nodes"], exclude: ["shop"], messages: "none" })
    world.setState({ booted: {} as never })
    expect(currentDisplay()).toEqual(displayOf())
  },
)

test.each([{ speed: 61 }, { speed: 0 }, { from: -1 }, { show: [] }, { show: ["unknown"] }])(
  "a replay with %j does not play",
  (more) => {
    expect([playSharedReplay({ replay: { ...replay, ...more } }), playSharedReplay({}), engine.requests]).toEqual([
      false,
      false,
      [],
    ])
  },
)
