import { expect, test } from "vitest"
import { en } from "../../../../messages/en.ts"
import { initMessages, translateMessage as t } from "../../../../messages/format.ts"
import type { NetworkFacts, Peer, Reach } from "../../../../worker/protocol/network.ts"
import { displayOf } from "../direction.ts"
import { wordsOf } from "../layout/words.ts"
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

/** Each line, with the verdict on the card at its other end. */
const linesOf = ({ wires, boxes }: Layout): readonly string[] =>
  wires.map(({ from, to }) => {
    const words = boxes.filter(({ id }) => id === from || id === to).map(wordsOf)
    return `${from} ${to} ${/allowed|blocked|only TCP \d+/.exec(words.join(" "))?.[0]}`
  })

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

test("each line meets the subject at a point of its own, so that a bar blocks one line only", () => {
  const { wires } = layoutOf({})
  const [allowed, blocked] = wires.map(({ points }) => points.at(-1)!.y)
  expect(wires.map(({ isBlocked }) => isBlocked)).toEqual([false, true])
  expect(Math.abs(allowed! - blocked!)).toBeGreaterThan(16)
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
  expect(boxes.filter((box) => wordsOf(box).includes("api-from-web")).map(({ id }) => id)).toEqual(["pods/shop/api"])
})
