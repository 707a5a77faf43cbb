import type { PointerEvent } from "react"
import { expect, test, vi } from "vitest"
import { seconds } from "../../../../core/base/time.ts"
import type { HistoryCause } from "../../../../worker/protocol/history.ts"
import { timeScale } from "../../../widgets/run-chart/scale.ts"
import { useTimePointer as timePointer, zoomAround } from "../../../widgets/run-chart/use-time-pointer.ts"
import { useHistoryActions as historyActions } from "./use-history-actions.ts"
import { useShowsStrip as showsStrip } from "./use-strip.ts"

// One object stands in for all the stores that the hooks read.
const { page, read } = vi.hoisted(() => {
  const state: Record<string, unknown> = {}
  return { page: state, read: (select: (all: object) => unknown) => select(state) }
})
vi.mock("react", () => ({ useState: () => [page["drag"], (drag: unknown) => (page["drag"] = drag)] }))
vi.mock("../../../cluster/engine/world.ts", () => ({ useWorld: read, world: { getState: () => page } }))
vi.mock("../../../cluster/engine/policy.ts", () => ({ useCan: (action: string) => page["denied"] !== action }))
vi.mock("../../../view-state/diagram-view.ts", () => ({ useDiagramView: read }))
vi.mock("../direction.ts", () => ({ useDirection: read }))
vi.mock("../metrics/rewind.ts", () => ({ useCanRewind: () => page["denied"] !== "rewind" }))
vi.mock("../../../tools/actions/ask-why.ts", () => ({ askCause: () => (page["askedAt"] = page["now"]) }))
vi.mock("../../../tools/actions/scrub.ts", () => ({
  rewindTo: (at: number) => (page["now"] = at),
  scrubTo: (at: number) => (page["now"] = at),
}))

const traffic = (failed: number) =>
  new Map([
    ["db", { failed: 0 }],
    ["web", { failed }],
  ])
const usual = {
  view: "cluster",
  now: seconds(60),
  diagram: {},
  policy: {},
  scenarioRun: undefined,
  denied: "",
  traffic: traffic(1),
  end: seconds(60),
}
const given = (state: object): void => void Object.assign(page, usual, state)

test.each([
  [undefined, {}, true],
  [undefined, { view: "application" }, false],
  ["auto", { view: "application" }, true],
  [undefined, { view: "pod", scenarioRun: {} }, true],
  [undefined, { traffic: traffic(0) }, false],
  [undefined, { scenarioRun: { isOfLesson: true } }, false],
  ["auto", { scenarioRun: { isOfLesson: true } }, true],
  ["auto", { view: "metrics" }, false],
  [
    undefined,
    { traffic: traffic(0), now: 0, diagram: { history: { type: "kept", history: { traffic: [{ failed: 1 }] } } } },
    true,
  ],
  ["hidden", {}, false],
  ["shown", { view: "metrics", traffic: traffic(0) }, true],
  ["shown", { view: "history" }, false],
  ["shown", { denied: "seeHistory" }, false],
  ["shown", { policy: { level: "Commands" } }, false],
])("in mode %s with %j, the strip is shown: %s", (history, state, isShown) => {
  given({ display: { history }, ...state })
  expect(showsStrip()).toBe(isShown)
})

test.each([
  [20, 20, 20],
  [70, 60, undefined],
])("a click on second %i goes to %i, with the playhead at %s", (at, now, playhead) => {
  given({})
  historyActions().onTime?.(at)
  expect([page["now"], historyActions().playhead]).toEqual([seconds(now), playhead])
})

test.each([
  [10, 20, 20.1],
  [20, 20, 20.1],
  [30, 20, 30],
  [60, 60, 60],
])("at second %i, Why? about second %i is asked at %d", (now, at, askedAt) => {
  given({ now: seconds(now) })
  historyActions().onWhy?.({ at } as HistoryCause, "")
  expect(page["askedAt"]).toBe(seconds(askedAt))
})

test.each([
  ["askWhy", ["onTime"]],
  ["rewind", ["onWhy", "onMark"]],
])("without %s, the chart offers %j", (denied, offered) => {
  given({ denied })
  expect((["onTime", "onWhy", "onMark"] as const).filter((name) => historyActions()[name])).toEqual(offered)
})

test.each([
  [100, 107, "plain", [10.7]],
  [100, 108, "plain", [{ from: 10, until: 12 }]],
  [300, 100, "plain", [{ from: 10, until: 30 }]],
  [100, 300, "no zoom", [30]],
  [0, 0, "plain", [0]],
  [-1, 100, "plain", []],
  [100, 100, "right button", []],
  [100, 100, "on a mark", []],
  [100, 300, "cancelled", []],
])("a drag from pixel %i to %i (%s) chooses %j", (start, end, how, expected) => {
  const scale = timeScale({ from: 0, until: 100 }, 1_142)
  const chosen: unknown[] = []
  const choose = (value: unknown): void => void chosen.push(value)
  const handlers = () => timePointer(scale, { onTime: choose, onZoom: how === "no zoom" ? undefined : choose }).handlers
  const at = (x: number): PointerEvent =>
    ({
      clientX: 50 + scale.left + x,
      button: how === "right button" ? 2 : 0,
      target: { closest: () => how === "on a mark" },
      currentTarget: { getBoundingClientRect: () => ({ left: 50 }), setPointerCapture() {} },
    }) as unknown as PointerEvent
  handlers().onPointerDown?.(at(start))
  handlers().onPointerMove?.(at(end))
  if (how === "cancelled") handlers().onPointerCancel?.(at(end))
  handlers().onPointerUp?.(at(end))
  expect([chosen, page["drag"]]).toEqual([expected, undefined])
})

test("zooming halves the axis around a time, down to two seconds", () => {
  expect(zoomAround({ from: 20, until: 100 }, 40)).toEqual({ from: 30, until: 70 })
  expect(zoomAround({ from: 20, until: 22 }, 20)).toEqual({ from: 20, until: 22 })
})
