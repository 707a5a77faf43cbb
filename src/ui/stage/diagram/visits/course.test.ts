import { expect, test } from "vitest"
import type { Wire } from "../layout/wire.ts"
import { courseOf } from "./course.ts"
import { drawnLinks, type FlowLink } from "./flow-links.ts"

const [service, pod, other] = ["services/default/web", "pods/default/web-1", "pods/default/web-2"]
const rects = new Map([
  ["users", { x: 100, y: 0, width: 100, height: 20 }],
  [service, { x: 100, y: 50, width: 100, height: 20 }],
  ["node-1", { x: 0, y: 100, width: 120, height: 100 }],
  [pod, { x: 10, y: 110, width: 100, height: 20 }],
  [other, { x: 210, y: 110, width: 100, height: 20 }],
])
const wire = (from: string, to: string, ...corners: [number, number][]): Wire => ({
  from,
  to,
  state: "active",
  purpose: "flow",
  isVertical: true,
  points: corners.map(([x, y]) => ({ x, y })),
})
const wires = [wire("users", service, [150, 20], [150, 50]), wire(service, pod, [150, 70], [60, 110])]
const terrain = {
  width: 400,
  height: 300,
  obstacles: [...rects].flatMap(([id, rect]) => (id === "node-1" ? [] : rect)),
  frames: [],
}
const plain = { rects, wires, folded: new Map(), routing: { terrain, connections: [], routes: [] } }
const course = (...stops: string[]) => courseOf(plain, { source: "users", stops }, false)

test.each([
  ["its Pod", [service, pod], pod, { x: 60, y: 110 }],
  ["a Pod to which no wire leads any more", [service, other], other, { x: 260, y: 110 }],
  ["the node of a port that is not drawn", ["balancer:web", "port:node-1:30080"], "node-1", { x: 60, y: 100 }],
  ["a point beside the Service, if the Pod is hidden", [service, "pods/hidden/db"], service, { x: 214, y: 60 }],
  ["its source, if nothing has the address", [], "users", { x: 150, y: 34 }],
])("a request ends at %s", (_, stops, end, point) => {
  expect([course(...stops)?.end, course(...stops)?.points.at(-1)]).toEqual([end, point])
})

test("a request on a kept connection follows the wires through its Service", () => {
  expect(course(pod)?.points).toEqual(course(service, pod)?.points)
})

test("a hidden Service is bridged only to the Pods that it sends to", () => {
  const links: FlowLink[] = [
    { from: "users", to: service, state: "active" },
    { from: service, to: pod, state: "active" },
    { from: service, to: other, state: "inactive" },
  ]
  expect(drawnLinks(links, (id) => id !== service)).toEqual([{ from: "users", to: pod, state: "active" }])
  expect(drawnLinks(links, () => true)).toEqual(links)
})

test("a request that a hidden Service refuses ends at the junction that stands for it", () => {
  const scene = {
    ...plain,
    rects: new Map([...rects].filter(([id]) => id !== service)),
    wires: [wire("users", "junction:users", [150, 20], [150, 60])],
  }
  expect(courseOf(scene, { source: "users", stops: [service] }, false)?.points.at(-1)).toEqual({ x: 150, y: 60 })
})

test("a request does not follow an arrow of control", () => {
  const control: Wire = { ...wire(service, other, [150, 70], [0, 0]), purpose: "control" }
  const scene = { ...plain, wires: [...wires, control] }
  expect(courseOf(scene, { source: "users", stops: [service, other] }, false)).toEqual(course(service, other))
})

test("a request to a Pod that is folded into a card ends at that card", () => {
  const scene = { ...plain, folded: new Map([["pods/default/web-3", pod]]) }
  expect(courseOf(scene, { source: "users", stops: [service, "pods/default/web-3"] }, false)).toEqual(
    course(service, pod),
  )
})
