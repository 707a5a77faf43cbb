// @vitest-environment jsdom
// The chart of a run, as a figure draws it and as a history does.
import { fireEvent, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import type { ComponentProps } from "react"
import { describe, expect, test, vi } from "vitest"
import { piecesOf, setElementSize, setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import { historyWith, laneWith, requestCount, span } from "../../../dev/testing/stored-history.ts"
import type { ClusterHistory, HistoryMark, Lane, TrafficLane } from "../../../worker/protocol/history.ts"
import { runReadings } from "../run-chart/readings.ts"
import { planRows } from "../run-chart/row-plan.ts"
import type { ChartLanes, ChartRow } from "../run-chart/rows.ts"
import { AxisBadge, RunChart } from "../run-chart/run-chart.tsx"
import { scaleBetween } from "../run-chart/scale.ts"
import { versionColour } from "../version-colour.ts"
import { HistoryChart } from "./history-chart.tsx"
import { FailedRequests, HistoryLegend } from "./history-legend.tsx"
import { laneRow } from "./lane-rows.ts"
import { historyRows } from "./rows.ts"
import { historyTimeText } from "./time-text.ts"

setUpComponents()

const axis = { from: 0, until: 100 }
/** A second is 5 pixels wide. */
const scale = scaleBetween(axis, 100, 600)
const attributes = (selector: string, name: string) =>
  [...document.querySelectorAll(selector)].map((element) => element.getAttribute(name))
const rects = (selector: string) =>
  [...document.querySelectorAll(selector)].map((rect) =>
    ["x", "y", "width", "height"].map((name) => Number(rect.getAttribute(name))),
  )
const lanesRow = (of: ChartLanes["of"], lanes: ChartLanes["lanes"], more: Partial<ChartLanes> = {}): ChartLanes => ({
  type: "lanes",
  key: "a",
  name: "web",
  of,
  lanes,
  ...more,
})
const requestsRow = (more: object = {}): ChartRow => ({
  type: "requests",
  key: "r",
  name: "users",
  step: 50,
  succeeded: [],
  failed: [],
  bursts: [],
  ...more,
})

describe("a figure's chart", () => {
  function show(
    rows: ChartRow[],
    props: Partial<ComponentProps<typeof RunChart>> = {},
    badge?: { middle: number; text: string },
  ) {
    const run = { actions: [], rows }
    const plans = planRows(
      rows.map(({ key }) => key),
      [run, ...(props.first ? [props.first.run] : [])],
      axis,
    )
    render(
      <AxisBadge value={badge}>
        <RunChart name="Run" {...{ run, axis, scale }} rows={plans} {...props} />
      </AxisBadge>,
    )
  }
  const headings = () => [...document.querySelectorAll("p[aria-hidden]")].map(piecesOf)
  const ticks = () => textsAt("[data-testid=run-chart] > div > svg text")

  test("has each row under its heading, and the axis below them", () => {
    show([requestsRow(), lanesRow("pods", [{ spans: [span(0, 100, "Ready")] }])], {
      band: { from: 20, until: 40, label: "Drain" },
    })
    const [top = 0, next = 0] = attributes("[data-row]", "transform").map((text) =>
      Number(/ (\d+)/.exec(text ?? "")?.[1]),
    )
    expect([headings().map((text) => text.split(" | ")[0]), next - top]).toEqual([
      ["Requests", "Pods of web"],
      28 + 5 + 18,
    ])
    expect(Number(attributes("[data-testid=run-chart] > svg", "height")[0])).toBe(next + 22 + 5 + 32)
    expect(rects("[data-testid=run-chart] > svg > rect")).toEqual([[200, top - 18, 100, 51 + 45 + 32]])
    expect(ticks()).toEqual([0, 15, 30, 45, 60, 75, 90].map((at) => `${at} s`))
  })

  test("leaves out a tick that the playhead's badge would cover", () => {
    show([requestsRow()], {}, { middle: 260, text: "32 s" })
    expect(ticks()).toEqual([0, 15, 45, 60, 75, 90].map((at) => `${at} s`))
  })

  test("stacks failures on successes, and keeps one failure visible", () => {
    show([requestsRow({ succeeded: [100, 50], failed: [0, 1] })])
    const bars = (outcome: string) =>
      attributes(`[data-row] [data-outcome=${outcome}]`, "d")[0]?.replaceAll(/\d+\.\d+/g, (number) =>
        Number(number).toFixed(),
      )
    expect([bars("succeeded"), bars("failed")]).toEqual([
      "M100 28h249v-28h-249zM350 28h249v-14h-249z",
      "M350 14h249v-3h-249z",
    ])
  })

  test("writes a state in its bar where it fits, and otherwise in the key", () => {
    const spans = [span(0, 50, "Ready"), span(50, 52, "Error"), span(52, 53, "Pending"), span(53, 100, "Ready")]
    const lanes = [
      { name: "web-0", spans, marks: [{ at: 50, type: "restart" as const }] },
      { spans: [], outages: [axis], failedAt: [10] },
    ]
    show([lanesRow("pods", lanes)])
    expect(textsAt("[data-row] text")).toEqual(["web-0", "Ready", "Ready"])
    expect(textsAt("[data-row] title")).toEqual([
      "Ready · 50 s",
      "Error · 2 s",
      "Pending · 1 s",
      "Ready · 47 s",
      "Container restarted",
    ])
    expect(headings()[0]?.split(" | ")).toEqual([
      "Pods of web",
      "Container restarted",
      "Error",
      expect.stringMatching(/machine/i),
      "Request failed",
    ])
    expect(attributes("[data-row] > g[transform]", "transform")).toEqual(["translate(0 0)", "translate(0 19)"])
    expect(attributes("[data-row] [data-mark]", "transform")).toEqual(["translate(350 8.5) scale(1)"])
    expect(attributes("[data-row] [data-outcome=failed]", "d")).toEqual(["", "M149 17h2v-4h-2z"])
  })

  test("gives the length of an interval, which may be longer if it touches an end of the axis", () => {
    show([lanesRow("interval", [{ spans: [span(0, 30, "Error"), span(40, 60, "Error"), span(70, 100, "Error")] }])])
    expect([textsAt("[data-row] text"), headings()]).toEqual([["at least 30 s", "20 s", "at least 30 s"], ["web"]])
    expect(screen.getByTestId("figure-summary").textContent).toMatch(/30 s from 0 s.*20 s from 40 s.*30 s from 70 s/)
  })

  test.each([
    [10, 90, (x: number) => x === 350],
    [10, 20, (x: number) => x > 200],
    [85, 95, (x: number) => x < 525],
  ])("writes a delay from %i to %i s inside its bracket, or on the side with room", (from, until, isInPlace) => {
    show([lanesRow("pod", [{ spans: [] }], { delays: [{ type: "toleration", setting: "", from, until }] })])
    expect(textsAt("[data-row] text")).toEqual([`${until - from} s until evicted`])
    expect(Number(attributes("[data-row] text", "x")[0])).toSatisfy(isInPlace)
  })

  test("draws a plot in steps, with gaps, its threshold and the first run's line", () => {
    const plot = (...points: [number, number | null][]): ChartRow => ({
      type: "plot",
      key: "p",
      label: "CPU",
      unit: "%",
      lines: [{ label: "CPU", points }],
      threshold: { label: "Target", points: [[0, 50]] },
    })
    show([plot([0, 0], [20, 100], [40, null], [60, 50])], {
      first: { name: "First", run: { actions: [], rows: [plot([0, 100])] } },
    })
    expect(attributes("[data-row] [data-line]", "d")).toEqual([
      "M100 3H600",
      "M100 59H200L200 3H300M400 31H600",
      "M100 31H600",
    ])
    expect([textsAt("[data-row] text"), headings()]).toEqual([["100%", "0"], ["CPU | Target: 50% | First"]])
  })

  test.each([
    [20, 10, [true, false]],
    [5, 10, [true, false]],
    [20, undefined, [false, false]],
  ])("marks where an alert that fired at the value %i is beyond its threshold %s", (value, threshold, marked) => {
    const points = [
      [0, value],
      [50, 10],
    ] as const
    show([{ type: "plot", key: "p", unit: "", lines: [{ label: "Errors", points, alert: { firedAt: 0, threshold } }] }])
    expect(attributes("[data-row] path:has(title)", "class").map((name) => name !== "run-area")).toEqual(marked)
    expect(attributes("[data-row] text", "x")).toEqual(["94", "94"])
  })

  test("counts many Pods by state, with the ready ones at the bottom", () => {
    const lanes = Array.from({ length: 10 }, (_, i) => ({ spans: [span(0, 100, i < 5 ? "Error" : "Ready")] }))
    show([lanesRow("pods", lanes)])
    expect([textsAt("[data-row] text"), textsAt("[data-row] title")[0]]).toEqual([
      ["10", "0", "5 Ready", "5 Error"],
      "5 Ready, 5 Error",
    ])
    expect(attributes("[data-row] text[x='105']", "y")).toEqual(["49", "21"])
  })

  test("colours a ready Pod by its version in the bars and the key, and gives later versions a line on top", () => {
    const spans = [
      { ...span(0, 5, "Ready"), age: "old" },
      { ...span(5, 10, "Error"), versionIndex: 1 },
      { ...span(10, 15, "Ready"), age: "new" },
      { ...span(15, 20, "Ready"), age: "new", versionIndex: 2 },
    ] as const
    show([lanesRow("pods", [{ spans }])])
    const colours = (selector: string) =>
      [...document.querySelectorAll<SVGElement>(selector)].map(({ style }) => style.getPropertyValue("--hue"))
    const expected = [versionColour(0), "", versionColour(1), versionColour(2)]
    expect([colours("[data-row] .history-span"), colours(".run-key .history-span")]).toEqual([expected, expected])
    expect(attributes("[data-row] .history-rim", "data-version")).toEqual(["1", "2"])
  })

  test("has the first run's faint copy under a row that differs", () => {
    const first = { name: "First", run: { actions: [], rows: [lanesRow("pod", [{ spans: [span(0, 100, "Error")] }])] } }
    show([lanesRow("pod", [{ spans: [span(0, 100, "Ready")] }])], { first })
    expect(textsAt("[data-row] text")).toEqual(["Ready", "First"])
    expect(rects("[data-row] rect").at(-1)).toEqual([100, 23, 499.5, 9])
  })
})

describe("a run in words", () => {
  const bursts = [10, 30].map((from) => ({ from, until: from + (from === 10 ? 0.5 : 5), failed: 2 }))
  const summaryWith = (spans: ChartLanes["lanes"][number]["spans"]) =>
    runReadings(
      { actions: [], rows: [requestsRow({ bursts, retried: [1, 2] }), lanesRow("pods", [{ spans }])] },
      axis,
    )[0]?.summary

  test.each([
    [
      [span(8, 9, "Terminating"), span(30, 31, "Terminating")],
      /^4 failures in 2 bursts, each when a Pod stops: 2 failures at 10 s, 2 failures .*30 s.*35 s; 3 retr/,
    ],
    [[span(8, 9, "Error"), span(30, 31, "Error")], /^4 failures in 2 bursts, each when a Pod (fails|crashes)/],
    [[span(7.9, 9, "Error"), span(30, 31, "Error")], /^4 failures in 2 bursts: /],
    [[span(8, 9, "Error"), span(30.2, 31, "Error")], /^4 failures in 2 bursts: /],
  ])("blames bursts on what happened just before each: %#", (spans, summary) =>
    expect(summaryWith(spans)).toMatch(summary),
  )

  test("says what is free on each node", () => {
    const nodes = [{ name: "a", capacity: 8, system: 1, pods: [{ workload: "web", request: 2 }] }]
    const bins: ChartRow = { type: "bins", key: "b", unit: "Gi", nodes, pending: [{ workload: "db", request: 6 }] }
    expect(runReadings({ actions: [], rows: [bins] }, axis)[0]?.states).toEqual([
      { at: 0, text: "a: web, 5Gi free; 1 Pending" },
    ])
  })
})

describe("a history", () => {
  const restart: HistoryMark = { type: "restart", at: 40, event: 7, detail: "" }
  const pod = laneWith("web-0", { spans: [span(0, 40, "Ready"), span(40, 100, "Error")], marks: [restart] })
  const node = laneWith("node-1", { type: "node", group: "", failures: [{ from: 10, until: 100, failure: "off" }] })
  const stream = (more: Partial<TrafficLane> = {}): TrafficLane => ({
    name: "users",
    succeeded: 9,
    failed: 0,
    errors: {},
    counts: [],
    ...more,
  })

  function show(lanes: Lane[], playhead?: number) {
    setElementSize(600, 0)
    const handlers = { onTime: vi.fn(), onZoom: vi.fn(), onMark: vi.fn(), onHover: vi.fn() }
    const props = { axis, playhead, edges: { left: 100, right: 600 }, timeText: (at: number) => `t${at / 1e6}` }
    render(<HistoryChart history={historyWith({ lanes })} {...props} {...handlers} />)
    return handlers
  }

  test("is read with the keyboard, and Enter rewinds or asks why @medium", async () => {
    const { onTime, onZoom, onMark, onHover } = show([node, pod], 20)
    const reading = () => screen.getByRole("slider").getAttribute("aria-valuetext")
    await userEvent.keyboard("{Tab}")
    expect(reading()).toBe("t20. Machine node-1. Powered off")
    expect(onHover).toHaveBeenLastCalledWith(node)
    await userEvent.keyboard("{ArrowLeft}")
    expect(screen.getAllByText("Press Enter to rewind").length).toBe(1)
    await userEvent.keyboard("{Enter}")
    expect(onTime).toHaveBeenCalledExactlyOnceWith(10)
    await userEvent.keyboard("{ArrowDown}{ArrowDown}{ArrowRight}{Enter}+")
    expect(reading()).toBe("t40. Pod web-0. Error. Container restarted. Press Enter to ask why")
    expect(onMark).toHaveBeenCalledExactlyOnceWith(pod, restart)
    expect(onZoom).toHaveBeenCalledExactlyOnceWith({ from: 20, until: 70 })
    await userEvent.keyboard("{End}")
    expect(screen.getByText("Press Enter to go there")).toBeDefined()
    await userEvent.keyboard("{Tab}")
    expect(onHover).toHaveBeenLastCalledWith(undefined)
  })

  test("rewinds on a click, zooms on a drag, and asks why on a mark", async () => {
    const { onTime, onZoom, onMark } = show([pod], 20)
    const drag = (from: number, to: number) => {
      const chart = document.querySelector("svg")!
      fireEvent.pointerDown(chart, { clientX: from })
      fireEvent.pointerMove(chart, { clientX: to })
      fireEvent.pointerUp(chart)
    }
    drag(195, 200)
    drag(400, 300)
    await userEvent.click(document.querySelector("[data-mark]")!)
    expect([onTime, onZoom, onMark].map(({ mock }) => mock.calls)).toEqual([
      [[20]],
      [[{ from: 40, until: 60 }]],
      [[pod, restart]],
    ])
    expect(attributes("[data-testid=history-playhead] rect", "x")).toEqual(["200"])
    // The timeline draws the axis.
    expect(document.querySelectorAll("svg")).toHaveLength(1)
  })

  test.each([
    [55, 2],
    [56, 1],
  ])("underlines a ready Pod that is at fault since %i s, with words if they fit", (atFaultSince, labels) => {
    show([laneWith("web-0", { atFaultSince })])
    expect(textsAt("[data-row] g text")).toHaveLength(labels)
    expect(attributes("[data-row] rect[height='4']", "x")).toEqual([String(100 + 5 * atFaultSince)])
  })

  test("labels a span with its detail if it is wide, its failed probe, and its node if nodes are drawn", () => {
    const labelsOf = (until: number, lanes: Lane[]) => {
      const spans = [span(10, until, "Not ready", { version: "web:2", node: "node-1", detail: "Slow" })]
      const marks = [{ ...restart, type: "readiness", at: 9.5, detail: 'Get "http://a": timeout' }] as const
      return laneRow(laneWith("a", { spans, marks }), historyWith({ lanes }), scale).lanes[0]?.spans[0]?.labels
    }
    expect(labelsOf(60, [node])).toEqual([
      "Not ready · web:2 · Slow",
      "Not ready · web:2 · timeout",
      "Not ready · web:2 · node-1",
      "Not ready · 2 · node-1",
      "Not ready",
    ])
    expect(labelsOf(42, [])).toEqual(["Not ready · web:2 · timeout", "Not ready · web:2", "Not ready · 2", "Not ready"])
  })

  test("has a row for retries, and room between workloads and under a Pod's requests, except in a strip", () => {
    const counts = [requestCount(1, 2, 1, 1)]
    const lanes = [laneWith("a", { requests: counts }), laneWith("b"), node]
    const history = historyWith({ lanes, traffic: [stream({ retries: counts }), stream({ name: "api" })] })
    const rowsOf = (isCompact: boolean) =>
      historyRows(history, scale, isCompact).map(({ beside, size }) => `${beside} ${size?.gap}`)
    expect(rowsOf(false)).toEqual(["users 10", "Retries 10", "api 10", "a 7", "b 13", "Machine 0", "node-1 8"])
    expect(rowsOf(true)).toEqual(["users 4", "api 4", "a 0", "b 0", "node-1 0"])
  })

  test("gives plots of one unit one scale, and names a long unit in the label", () => {
    const plots = (
      [
        ["ms", 10],
        ["ms", 80],
        ["", 3],
        ["", 5],
        ["Pods", 2],
      ] as const
    ).map(([unit, value]) => ({
      label: "A",
      unit,
      points: [[0, value] as const],
    }))
    const rows = historyRows(historyWith({ plots }), scale, false)
    expect(rows.map(({ sample, range }) => `${sample.label} ${range.high}`)).toEqual([
      "A 80",
      "A 80",
      "A 3",
      "A 5",
      "A (Pods) 2",
    ])
  })

  test.each<[Partial<ClusterHistory>, string]>([
    [{ lanes: [pod] }, "Ready | Error | Container restarted"],
    [{ lanes: [node] }, "Powered off"],
    [
      {
        lanes: [0, 1].map((i) =>
          laneWith(`a${i}`, { spans: [span(0, 5, "Ready", { version: `web:${i}`, versionIndex: i })] }),
        ),
      },
      "Ready (web:0) | Ready (web:1)",
    ],
    [
      {
        lanes: [laneWith("a", { spans: [span(0, 5, "Terminating"), span(5, 9, "Terminating", { state: "Exited" })] })],
      },
      "Terminating | Stopped",
    ],
    [{ traffic: [stream()] }, "Request succeeded"],
    [
      { traffic: [stream({ failed: 1, waitingSince: 0 })] },
      "Request succeeded | Request failed | Waiting for responses",
    ],
  ])("has a key to only what it draws: %#", (history, key) => {
    expect(piecesOf(render(<HistoryLegend history={historyWith(history)} />).container)).toBe(key)
  })

  test.each([
    [{ failed: 2, errors: { refused: 2 } }, "2", "text-failed"],
    [{}, "0", "text-ready"],
    [{ succeeded: 0 }, "0", "text-muted"],
  ])("with the requests %j counts %s failures in %s", (more, count, colour) => {
    render(<FailedRequests history={historyWith({ traffic: [stream(more)] })} />)
    expect(screen.getByTestId("failed-requests").dataset["count"]).toBe(count)
    expect(screen.getByRole("strong").classList).toContain(colour)
  })

  test("writes a time since its origin, or else by the cluster's clock", () => {
    expect([historyTimeText(30, 18), historyTimeText(30, undefined, String)]).toEqual(["12 s", "30000000"])
  })
})
