import { expect, test, vi } from "vitest"
import { micros, seconds } from "../../../base/time.ts"
import type { Hop, NodeView } from "../../../protocol/protocol.ts"
import { traffic } from "../../engine/connection.ts"
import { world } from "../../engine/world.ts"
import { Lanes } from "../packets/lanes.ts"
import { Painter } from "./painter.ts"
import type { Palette } from "../packets/palette.ts"

const context = new Proxy<Record<string, unknown>>(
  {},
  { get: (target, name: string) => target[name] ?? (() => undefined) },
)
const canvas = (): HTMLCanvasElement =>
  ({ width: 800, height: 600, getContext: () => context }) as unknown as HTMLCanvasElement
const node = (name: string, heardAt: number): NodeView => ({
  name,
  host: name,
  zone: "",
  status: "ready",
  unschedulable: false,
  taints: [],
  conditions: [],
  lastHeartbeatAt: seconds(heardAt),
  renewedAt: undefined,
  graceMicros: seconds(50),
})

const pictures: ((wallMillis: number) => void)[] = []

function painter(): Painter {
  vi.stubGlobal("document", { createElement: canvas })
  vi.stubGlobal("requestAnimationFrame", (draw: (wallMillis: number) => void) => pictures.push(draw))
  const made = new Painter(canvas())
  made.set({ palette: { status: {} } as Palette, lanes: new Lanes([]), cards: new Map() })
  return made
}

/** Draws for a second, sixty times at most; gives how many pictures that took. */
function drawn(): number {
  const start = performance.now()
  let count = 0
  for (; pictures.length > 0 && count < 60; count++) for (const draw of pictures.splice(0)) draw(start + count * 17)
  return count
}

test("the heartbeat of a node that has no ring glows nowhere, and nothing is drawn for it after a moment", () => {
  const made = painter()
  drawn()
  world.setState({ playing: true, nodes: new Map([["control-plane", node("control-plane", 10)]]) })
  made.look()
  world.setState({ nodes: new Map([["control-plane", node("control-plane", 20)]]) })
  made.look()
  expect(drawn()).toBeLessThan(30)
  made.look()
  expect(drawn()).toBe(0)
})

test("while time stands a message on its way is drawn once", () => {
  const made = painter()
  drawn()
  const hop: Hop = {
    id: 1,
    from: "node-1",
    to: "control-plane",
    fromProcess: "",
    toProcess: "",
    sentAt: micros(1000),
    arrivesAt: micros(2000),
    kind: "request",
    label: "",
    followed: false,
    lost: false,
  }
  traffic.take([hop], 1500, 0)
  world.setState({ playing: false, now: micros(1500), nodes: new Map() })
  made.look()
  expect(drawn()).toBe(1)
  made.look()
  expect(drawn()).toBe(0)
})
