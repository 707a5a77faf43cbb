import { expect, test } from "vitest"
import { en } from "../../../../messages/en.ts"
import { initMessages, translateMessage as t } from "../../../../messages/format.ts"
import type { NetworkFacts, Peer, Reach } from "../../../../worker/protocol/network.ts"
import { displayOf } from "../direction.ts"
import { densities } from "../layout/density.ts"
import type { Rect } from "../rect.ts"
import { layOut, type Layout } from "../layout/layout.ts"
import type { Choice } from "./fans.ts"
import { networkSubject } from "./layout.ts"

initMessages(en)

const peer = (namespace: string, name: string): Peer => ({ key: `pods/${namespace}/${name}`, namespace, name })
const peers = [peer("shop", "api"), peer("shop", "web"), peer("tools", "debug")]
const isolatedBy = [{ direction: "ingress", namespace: "shop", policies: ["api-from-web"] }] as const

function reachOf(from: Peer, to: Peer): Reach {
  if (to.name !== "api") return { verdict: "allowed", ports: "", isolatedBy: [] }
  return from.name === "web"
    ? { verdict: "ports", ports: "TCP 8080", isolatedBy }
    : { verdict: "blocked", ports: "", isolatedBy }
}

const facts: NetworkFacts = {
  destinations: peers,
  rows: peers.map((source) => ({ source, cells: peers.map((to) => reachOf(source, to)) })),
  omitted: 0,
  drops: [],
}

const layoutOf = (choice: Choice, omitted = 0): Layout =>
  layOut(networkSubject({ ...facts, omitted }, new Map(), choice), undefined, {
    t,
    display: displayOf(),
    pane: { width: 500, height: 360 },
  })

const linesOf = ({ wires }: Layout): readonly string[] => wires.map(({ from, to, label }) => `${from} ${to} ${label}`)

test("by default, the workload that is restricted most has a line from each of the others", () => {
  const layout = layoutOf({})
  expect(linesOf(layout)).toEqual([
    "pods/shop/web pods/shop/api only TCP 8080",
    "pods/tools/debug pods/shop/api blocked",
  ])
  expect(layout.fits).toBe(true)
  expect(JSON.stringify(layout.boxes)).toContain("api-from-web")
})

test("each workload stands in the area of its namespace", () => {
  const { boxes } = layoutOf({ workload: "shop/api" })
  const areas = peers.map(({ key }) => boxes.find(({ id }) => id === key)?.parent)
  expect(areas).toEqual(["group:namespace:shop", "group:namespace:shop", "group:namespace:tools"])
})

test("outgoing lines start at the chosen workload", () => {
  expect(linesOf(layoutOf({ workload: "tools/debug", sides: ["outgoing"] }))).toEqual([
    "pods/tools/debug pods/shop/api blocked",
    "pods/tools/debug pods/shop/web allowed",
  ])
})

test("no other workload takes the place of a named one that has no Pods", () => {
  const layout = layoutOf({ workload: "shop/stopped" })
  expect(linesOf(layout)).toEqual([])
  expect(JSON.stringify(layout.boxes)).toContain("shop/stopped has no running Pods")
})

test("the selection chooses the workload only if it is one", () => {
  expect(linesOf(layoutOf({ selection: "pods/shop/web" }))).toEqual(linesOf(layoutOf({ workload: "shop/web" })))
  expect(linesOf(layoutOf({ selection: "nodes/node-1" }))).toEqual(linesOf(layoutOf({})))
})

test("the workloads that did not fit are counted", () => {
  expect(JSON.stringify(layoutOf({}, 3).boxes)).toContain("3 more workloads are not drawn.")
})

test.each([
  ["ingress", false],
  ["egress", true],
] as const)("for a connection that is blocked on %s, the bar is at the sender: %s", (direction, isAtSender) => {
  const blocked: Reach = { verdict: "blocked", ports: "", isolatedBy: [{ ...isolatedBy[0], direction }] }
  const rows = peers.map((source) => ({ source, cells: peers.map(() => blocked) }))
  const subject = networkSubject({ ...facts, rows }, new Map(), { workload: "tools/debug", sides: ["outgoing"] })
  const { wires } = layOut(subject, undefined, { t, display: displayOf(), pane: { width: 500, height: 360 } })
  expect(wires.map(({ isBlockedAtStart }) => isBlockedAtStart)).toEqual([isAtSender, isAtSender])
})

test("a line from the same namespace enters at the side, and one from another from below", () => {
  const { wires, rects } = layoutOf({})
  const [api, web, debug] = peers.map(({ key }) => rects.get(key)!)
  const sideOf = ({ x, y, width, height }: Rect) => ({ x: x + width, y: Math.round(y + height / 2) })
  const middle = Math.round(api!.x + api!.width / 2)
  expect(wires.map(({ points }) => points)).toEqual([
    [sideOf(web!), { x: api!.x, y: api!.y + api!.height / 2 }],
    [sideOf(debug!), { x: middle, y: sideOf(debug!).y }, { x: middle, y: api!.y + api!.height }],
  ])
  expect(wires.map(({ state, isBlocked }) => [state, isBlocked])).toEqual([
    ["active", false],
    ["broken", true],
  ])
  expect(wires[0]?.labelAt?.x).toBe((sideOf(web!).x + api!.x) / 2)
  expect(wires[1]?.labelAt?.x).toBeGreaterThan(sideOf(debug!).x)
})

test("the subject's namespace spans both columns, and the others stand below its peers", () => {
  const { rects, height, level } = layoutOf({})
  const { margin, gap, padX } = densities[level]!
  const [shop, tools, api, web] = ["namespace:shop", "namespace:tools", peers[0]!.key, peers[1]!.key].map((id) =>
    rects.get(id)!,
  )
  expect([shop, tools]).toMatchObject([
    { x: margin, y: margin, width: 500 - 2 * margin },
    { x: margin, y: margin + shop!.height + gap, width: web!.width + 2 * padX },
  ])
  expect([web!.x, api!.x + api!.width, height]).toEqual([
    margin + padX,
    500 - margin - padX,
    tools!.y + tools!.height + margin,
  ])
})

test("a workload that is restricted both ways gets a second picture, whose cards say who connects to whom", () => {
  const blocked: Reach = { verdict: "blocked", ports: "", isolatedBy }
  const rows = peers.map((source) => ({ source, cells: peers.map(() => blocked) }))
  const subject = networkSubject({ ...facts, rows }, new Map(), { workload: "shop/api" })
  const { boxes } = layOut(subject, undefined, { t, display: displayOf(), pane: { width: 500, height: 800 } })
  const described = (id: string) => boxes.find((box) => box.id === id)?.description
  expect(["pods/shop/web", "outgoing:pods/shop/web"].map(described)).toEqual([
    "From web to api: blocked.",
    "From api to web: blocked.",
  ])
  expect(boxes.map(({ id }) => id).filter((id) => id.endsWith("isolation"))).toEqual(["isolation"])
})
