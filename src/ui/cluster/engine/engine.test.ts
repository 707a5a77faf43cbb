import { expect, test } from "vitest"
import { micros, seconds } from "../../../core/base/time.ts"
import type { Frame, Hop, HostView, EventLogLine } from "../../../worker/protocol/protocol.ts"
import { ModelClock } from "./model-clock.ts"
import { traceMillis, Traffic } from "./traffic.ts"
import { linesMax, linesUpToNow, merge, world } from "./world.ts"
import { emptyFrameAt } from "../fixtures/empty-views.ts"

const host: HostView = {
  name: "node-1",
  role: "worker",
  zone: "zone-a",
  address: "",
  condition: "up",
  cut: false,
  processes: [],
}
const emptyFrame: Frame = emptyFrameAt(seconds(1))
const line = (id: number, interesting: boolean): EventLogLine => ({
  id,
  at: seconds(id),
  event: 0,
  say: "",
  about: {},
  subject: "",
  tone: "normal",
  interesting,
})

test("unchanged values keep their identity across frames, so nothing re-renders", () => {
  const first = merge(world.getState(), { ...emptyFrame, hosts: [host] }, new Set())
  const second = merge(first, { ...emptyFrame, now: seconds(2), hosts: [structuredClone(host)] }, new Set())
  expect(second.hosts).toBe(first.hosts)
  expect(second.lines).toBe(first.lines)
  const third = merge(second, { ...emptyFrame, hosts: [{ ...host, condition: "down" }] }, new Set())
  expect(third.hosts.get("node-1")?.condition).toBe("down")
})

test("lines are bounded, the interesting ones are marks, and only watched objects are kept", () => {
  const frame = {
    ...emptyFrame,
    lines: Array.from({ length: linesMax + 10 }, (_, i) => line(i, i % 100 === 0)),
    objects: [
      { key: "nodes/a", object: {} },
      { key: "nodes/b", object: {} },
    ],
  }
  const state = merge(world.getState(), frame, new Set(["nodes/a"]))
  expect(linesUpToNow(state).map(({ id }) => id)).toEqual(Array.from({ length: linesMax }, (_, i) => i + 10))
  expect(state.marks.map(({ id }) => id)).toEqual([0, 100, 200, 300, 400, 500])
  expect([...state.objects.keys()]).toEqual(["nodes/a"])
  expect(merge(state, emptyFrame, new Set()).objects.size).toBe(0)
})

test("a message is in flight until it arrives, then its trace is briefly highlighted", () => {
  const hop: Hop = {
    id: 1,
    from: "node-1",
    to: "control-plane",
    fromProcess: "kubelet",
    toProcess: "kube-apiserver",
    sentAt: micros(1000),
    arrivesAt: micros(2000),
    kind: "request",
    label: "",
    followed: false,
    lost: false,
  }
  const traffic = new Traffic()
  traffic.take([hop], 1500, 0)
  expect([traffic.flying.length, traffic.traces.size]).toEqual([1, 0])
  traffic.take([], 2000, 16)
  expect(traffic.flying).toEqual([])
  expect([...traffic.traces.keys()]).toEqual(["node-1/kubelet control-plane/kube-apiserver"])
  traffic.take([], 2000, 17 + traceMillis)
  expect(traffic.traces.size).toBe(0)
})

test("simulated time is extrapolated between frames, stops on pause and never goes backwards", () => {
  const clock = new ModelClock()
  clock.set(seconds(10), true, 2, 1000)
  expect(clock.at(1050)).toBe(seconds(10.1))
  expect(clock.at(9000)).toBe(seconds(10.2))
  clock.set(seconds(10.15), true, 2, 1100)
  expect(clock.at(1100)).toBe(seconds(10.2))
  clock.set(seconds(10.25), true, 2, 1150, seconds(10.26))
  expect(clock.at(1200)).toBe(seconds(10.26))
  clock.set(seconds(10.3), false, 0, 1200)
  expect(clock.at(5000)).toBe(seconds(10.3))
})

test("the clock does not stay ahead after a drop from a high speed", () => {
  const clock = new ModelClock()
  clock.set(seconds(10), true, 300, 1000)
  expect(clock.at(1100)).toBe(seconds(40))
  clock.set(seconds(12), true, 1, 1100)
  expect(clock.at(1100)).toBe(seconds(12))
})
