// @vitest-environment jsdom
import { act, fireEvent, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import type { ComponentProps } from "react"
import { describe, expect, onTestFinished, test, vi } from "vitest"
import { piecesOf, setElementSize, setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import { podSpan, sceneAxis, scenePod, sceneWith } from "../../../dev/testing/stored-scene.ts"
import { translateMessage as t } from "../../../messages/format.ts"
import { runKey, type Experiment, type FigureRun, type Setting } from "../../../worker/protocol/experiment.ts"
import type { FigureRow } from "../../../worker/protocol/figure.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { decodeExperiment } from "../../navigation/read-scenario-link.ts"
import { ExperimentFigure } from "./experiment-figure.tsx"
import { ExperimentController } from "./experiment-store.ts"
import { partsOf } from "./figure-parts.ts"
import { shapeOf } from "./figure-shape.ts"

setUpComponents()

const period: Setting = { name: "period", label: "period", unit: "s", control: "slider", values: [1, 2, 3], initial: 1 }
const resultOf = (label: string) => ({ type: "readout", label, unit: "" }) as const
const experiment: Experiment = {
  title: "Probes",
  seconds: 60,
  settings: [period],
  figure: { axis: sceneAxis, results: [resultOf("Lost"), resultOf("Cost")], goals: [], rows: ["lane", "lane"] },
}
const withGoal: Experiment = { ...experiment, figure: { ...experiment.figure, goals: ["Few are lost"] } }

/** The longer the period, the later the Pod recovers. */
function runOf(value: number, results = [10 * value, 10 - 2 * value], more: Partial<FigureRun> = {}): FigureRun {
  const spans = [podSpan(0, 10), podSpan(10, 10 + 10 * value, "Error"), podSpan(10 + 10 * value, 60)]
  const rows = [
    { type: "lanes", key: "image", label: "Image", of: "value", lanes: [{ spans: [podSpan(0, 60, `v${value}`)] }] },
    { type: "lanes", key: "pods", label: "Pods", name: "web", of: "pods", lanes: [{ spans }] },
  ] as FigureRow[]
  return {
    values: { period: value },
    status: "done",
    problems: [],
    lines: [],
    seeds: 99,
    actions: [],
    rows,
    results: results.map((each) => ({ value: each })),
    goals: [{ title: "Few are lost", isMet: value === 2 }],
    scene: sceneWith({ pods: [scenePod(spans)] }),
    ...more,
  }
}
const partsWith = (runs: FigureRun[], own = experiment) =>
  partsOf(own, new Map(runs.map((run) => [runKey(run.values), run])))

describe("the parts of a figure", () => {
  test.each<[string, number[], Experiment, string[]]>([
    ["both results of a trade-off", [200, 50], experiment, ["Lost", "Cost"]],
    ["only the first of two that agree", [200, 200], experiment, ["Lost"]],
    ["both that agree, if there are goals", [200, 200], withGoal, ["Lost", "Cost"]],
    ["the second, if the first changes by 15%", [85, 200], withGoal, ["Cost"]],
    ["both, if it changes by more", [84, 200], withGoal, ["Lost", "Cost"]],
    ["the first, if none changes", [100, 100], experiment, ["Lost"]],
  ])("have a curve for %s", (_, last, own, labels) => {
    expect(partsWith([runOf(1, [100, 100]), runOf(3, last)], own).curves.map(({ label }) => label)).toEqual(labels)
  })

  test("open with a row that changes during a run, and leave out a failed run", () => {
    const parts = partsWith([runOf(1), runOf(2, [], { status: "failed" }), runOf(3)])
    expect([parts.keys, parts.openingRow, parts.done.length, parts.scene?.subject]).toEqual([
      ["image", "pods"],
      "pods",
      2,
      "pods",
    ])
  })

  test("have no scene if a run was stored without one", () => {
    expect(partsWith([runOf(1), runOf(2, undefined, { scene: undefined as never }), runOf(3)]).scene).toBeUndefined()
  })
})

describe("the shape of a figure", () => {
  const parts = partsWith([runOf(1), runOf(3)])
  const choice: Setting = { ...period, control: "choices" }
  const reading = { width: 600, hasTriedSecondValue: true, wantsAllRows: false }

  test.each<[string, Setting[], Partial<typeof reading>, object]>([
    ["one setting", [period], {}, { isSideBySide: true, rowsHeight: 138, curveHeight: 60, showsCurves: true }],
    ["the first value", [period], { hasTriedSecondValue: false }, { showsCurves: false }],
    ["all rows", [period], { wantsAllRows: true }, { rowsHeight: 177, showsCurves: true }],
    ["a phone", [period], { width: 599 }, { isSideBySide: false, rowsHeight: 94, curveHeight: 64, showsCurves: true }],
    ["all rows on a phone", [period], { width: 599, wantsAllRows: true }, { rowsHeight: 154, showsCurves: false }],
    ["three settings", [period, period, choice], {}, { isSideBySide: false, settingColumns: 3, curveHeight: 52 }],
    ["three sliders on a phone", [period, period, period], { width: 599 }, { settingColumns: 2, showsCurves: false }],
    ["choices on a phone", [period, choice], { width: 599 }, { settingColumns: 1 }],
    ["no setting", [], {}, { isSideBySide: false, settingColumns: 1 }],
  ])("with %s", (_, settings, more, shape) => {
    expect(shapeOf(parts, settings, false, { ...reading, ...more })).toMatchObject(shape)
  })

  test("without a scene has every row and curve at once, and with a band has room for its label", () => {
    const first = { ...reading, width: 599, hasTriedSecondValue: false }
    const { rows, curves, ...shape } = shapeOf({ ...parts, scene: undefined }, [period], false, first)
    expect([rows.length, curves.length, shape]).toMatchObject([
      2,
      2,
      { rowsHeight: undefined, showsCurves: true, curveHeight: 52 },
    ])
    expect(shapeOf(parts, [period], true, first).rowsHeight).toBe(110)
  })
})

describe("a figure", () => {
  const source = { file: "a.yaml", files: { "a.yaml": "title: Probes" } }
  async function open(
    props: Partial<ComponentProps<typeof ExperimentFigure>> = {},
    own = experiment,
    read: object = {},
  ) {
    setElementSize(800, 200)
    const engine = new FakeEngine()
    engine.answer = (request) => {
      if (request.type === "experiment/read") return { type: request.type, experiment: own, manifests: [], ...read }
      if (request.type !== "experiment/run") return undefined
      return {
        type: request.type,
        run: runOf(Number(request.values["period"])),
        link: request.wantsLink && "orrery2.x",
      }
    }
    const controller = new ExperimentController(source, { engine: engine.handle })
    render(<ExperimentFigure controller={controller} sandboxUrl="/site/" {...props} />)
    await act(async () => onTestFinished(controller.start()))
    return engine
  }
  const slide = (value: number) =>
    act(async () => void fireEvent.change(screen.getByRole("slider", { name: "period" }), { target: { value } }))
  const text = (testId: string) => screen.getByTestId(testId).textContent.replaceAll("\u00a0", " ")
  const button = (name: string) => screen.queryByRole("button", { name })
  const press = (name: string) => userEvent.click(screen.getByRole("button", { name }))
  const rows = () => [...document.querySelectorAll<SVGElement>("[data-row]")].map(({ dataset }) => dataset["row"])
  const pointCount = () => screen.queryAllByTestId("result-point").length

  test("opens with its finding, a scene and one row, and gets its curves with the second value @medium", async () => {
    await open()
    expect([text("finding"), text("first-finding"), text("experiment-outcome")]).toEqual([
      "Lost: 10; Cost: 8 with period 1 s",
      "",
      "",
    ])
    expect([rows(), pointCount(), screen.getAllByTestId("scene-pod").length]).toEqual([["pods"], 0, 1])
    await slide(3)
    expect([text("finding"), text("experiment-outcome"), pointCount()]).toEqual([
      "Lost: 30; Cost: 4 with period 3 s",
      "Lost: 30; Cost: 4 with period 3 s. Goal not met: Few are lost.",
      6,
    ])
    expect(text("first-finding")).toMatch(/: Lost: 10; Cost: 8 with period 1 s$/)
    await press(t("experiment>reset"))
    expect(text("finding")).toMatch(/^Lost: 10/)
  })

  test("shows all rows, or its text, on request @medium", async () => {
    await open()
    await press(t("experiment>allRows"))
    expect([rows(), button(t("experiment>allRows"))?.ariaPressed]).toEqual([["image", "pods"], "true"])
    await press("Show as text")
    expect([rows(), screen.queryByTestId("scene")]).toEqual([[], null])
    expect(piecesOf(screen.getByRole("figure"))).toContain("Pods: Ready until 10 s, then Error until 20 s, then Ready.")
  })

  test("as a task shows only the values that were tried, and whether they meet the goal", async () => {
    await open({ isTask: true }, withGoal)
    const isMet = () => screen.getByTestId("experiment-goal").dataset["met"]
    expect([isMet(), button(t("experiment>editCopy"))]).toEqual(["false", null])
    await slide(2)
    expect([isMet(), pointCount()]).toEqual(["true", 4])
    expect(text("experiment-goal")).toContain(t("experiment>currentMet"))
  })

  test("as a draft has its curves at once, and offers no copy", async () => {
    await open({ isDraft: true, opensWithAllRows: true })
    expect([pointCount(), rows().length, button(t("experiment>editCopy"))]).toEqual([6, 2, null])
  })

  test("opens its run in the sandbox, and a copy in the builder", async () => {
    const openTab = vi.spyOn(globalThis, "open").mockReturnValue(null)
    await open()
    await press(t("experiment>open"))
    await press(t("experiment>editCopy"))
    const [run, copy = ""] = openTab.mock.calls.map(([url]) => String(url))
    expect([run, decodeExperiment(copy.split("#scenario1.")[1] ?? "")]).toMatchObject([
      "/site/?view=history#orrery2.x",
      { source, isCopy: true },
    ])
  })

  test("moves its playhead to the time that Enter chooses in its rows", async () => {
    await open()
    act(() => screen.getByRole("slider", { name: t("experiment>current") }).focus())
    await userEvent.keyboard("{End}{ArrowLeft}{Enter}")
    expect(screen.getByTestId("playhead").dataset["at"]).toBe("20.00")
  })

  test("has the problems of a request that fails, and otherwise none", async () => {
    const engine = await open()
    expect(screen.queryByRole("alert")).toBeNull()
    engine.answer = () => ({ type: "experiment/refused", problems: ["No link."], missingFiles: [] })
    await press(t("experiment>open"))
    expect(textsAt("figure [role=alert] code")).toEqual(["No link."])
  })

  test("that is refused has its problems, and can be tried again", async () => {
    const engine = await open({}, experiment, { type: "experiment/refused", problems: ["No title."], missingFiles: [] })
    expect([textsAt("[role=alert] code"), screen.queryByRole("figure")]).toEqual([["No title."], null])
    await press(t("experiment>retry"))
    expect(engine.requests.map(({ type }) => type)).toEqual(["experiment/read", "experiment/read"])
  })
})
