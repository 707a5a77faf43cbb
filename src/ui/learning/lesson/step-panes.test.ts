import { describe, expect, test } from "vitest"
import type { Part } from "../../../teaching/lessons/parts.ts"
import {
  initialPanes,
  isTimelineOpen,
  offersTerminal,
  openTabs,
  sheetOf,
  shownTab,
  withChoices,
  withLayout,
  withoutPane,
  withTab,
  type Panes,
} from "../../view-state/panes.ts"
import type { StepLayout } from "./step-layout.ts"
import { keptChoices, layoutChange, layoutOf, type LayoutChange, type Work } from "./step-panes.ts"

const watching: StepLayout = {
  editor: undefined,
  hasTerminal: false,
  hasTimeline: false,
  projectTools: [],
  surface: "diagram",
  edited: [],
}
const typing: StepLayout = { ...watching, hasTerminal: true, surface: "terminal" }
const writing: StepLayout = { ...watching, editor: "task-editor", surface: "task-editor" }
const idle: Work = { isTyping: false, isCommandEditing: false, isCommandRunning: false, usesScreenReader: false }

function after(panes: Panes, change: LayoutChange, step: StepLayout, work: Partial<Work> = {}) {
  const layout = layoutOf(step, false)
  return withLayout(panes, layout, keptChoices(panes, step, layout, change, { ...idle, ...work }))
}
const at = (step: StepLayout) => after(initialPanes("lesson"), "task", step)
const shown = (panes: Panes) => ({ tabs: openTabs(panes), sheet: sheetOf(panes) })

describe("a new part", () => {
  test("has its own tools, whatever the learner had opened or closed", () => {
    const rearranged = withoutPane(withTab(withTab(at(typing), "objects"), "editor"), "dock")
    expect(shown(after(rearranged, "task", typing))).toEqual({ tabs: ["terminal"], sheet: "terminal" })
    expect(shown(after(rearranged, "task", writing))).toEqual({ tabs: ["task-editor"], sheet: "task-editor" })
  })

  test("closes the timeline, and leaves a maximized pane", () => {
    const panes: Panes = { ...withChoices(at(typing), { hasTimeline: true }), maximized: "dock" }
    const next = after(panes, "task", typing)
    expect([isTimelineOpen(next), next.maximized]).toEqual([false, undefined])
    expect(isTimelineOpen(at({ ...watching, hasTimeline: true }))).toBe(true)
  })

  test("keeps the Browser", () => {
    expect(shown(after(withTab(at(typing), "browser"), "task", watching))).toEqual({
      tabs: ["browser"],
      sheet: "diagram",
    })
  })

  test("offers the terminal that an earlier part used", () => {
    expect(offersTerminal(at(watching))).toBe(false)
    expect(offersTerminal(after(at(typing), "task", watching))).toBe(true)
  })

  test.each([
    ["task", { isCommandRunning: true }, ["terminal"]],
    ["task", { usesScreenReader: true }, ["terminal"]],
    ["full-stage", { isCommandRunning: true }, []],
    ["full-stage", { usesScreenReader: true }, ["terminal"]],
  ] as const)("of type %s, with %o, leaves %j of the terminal", (change, work, tabs) => {
    expect(openTabs(after(at(typing), change, watching, work))).toEqual(tabs)
  })

  test("leaves the text of kubectl edit in front of its own editor", () => {
    const next = after(withTab(at(typing), "editor"), "task", writing, { isCommandEditing: true })
    expect([shownTab(next, "editor"), sheetOf(next)]).toEqual(["editor", "editor"])
  })
})

describe("an outcome", () => {
  test("gives the editor's room to the diagram", () => {
    expect(shown(after(withTab(at(writing), "editor"), "outcome", watching))).toEqual({ tabs: [], sheet: "diagram" })
  })

  test("does not take the editor from a learner who is typing", () => {
    expect(shown(after(at(writing), "outcome", watching, { isTyping: true }))).toEqual({
      tabs: ["task-editor"],
      sheet: "task-editor",
    })
  })

  test("keeps the other tools that the learner opened, and the one in front", () => {
    const panes: Panes = { ...withChoices(withTab(at(typing), "events"), { hasTimeline: true }), maximized: "dock" }
    const next = after(panes, "outcome", typing)
    expect(shown(next)).toEqual({ tabs: ["terminal", "events"], sheet: "events" })
    expect([isTimelineOpen(next), next.maximized]).toEqual([true, "dock"])
  })
})

test("a restarted step keeps the editor that the learner opened", () => {
  expect(openTabs(after(withTab(at(typing), "editor"), "same-task", typing))).toEqual(["terminal", "editor"])
})

test("a project's tools are behind those of its step", () => {
  const projectTools = ["editor", "terminal"] as const
  expect(openTabs(at({ ...writing, projectTools }))).toEqual(["editor", "terminal", "task-editor"])
  expect(openTabs(at({ ...typing, projectTools }))).toEqual(["editor", "terminal"])
})

test("in a project, the learner's choices last until a step needs the tool or the whole stage", () => {
  const project = { ...typing, projectTools: ["editor", "terminal"] } as const
  const rearranged = withoutPane(withoutPane(withTab(at(project), "objects"), "editor"), "dock")
  expect(openTabs(after(rearranged, "task", project))).toEqual(["terminal", "objects"])
  expect(openTabs(after(rearranged, "full-stage", watching))).toEqual([])
})

test("in a project, a part that needs the terminal brings it in front of a chosen tool", () => {
  const project = { ...typing, projectTools: ["editor", "terminal"] } as const
  const withEvents = withTab(at(project), "events")
  expect(openTabs(after(withEvents, "task", project))).toEqual(["editor", "events", "terminal"])
  expect(openTabs(after(withEvents, "outcome", project)).at(-1)).toBe("events")
  expect(openTabs(after(withEvents, "task", { ...project, hasTerminal: false })).at(-1)).toBe("events")
})

test("with one pane, a part begins with its text", () => {
  expect(layoutOf(typing, true)).toMatchObject({ tabs: ["terminal"], sheet: "lesson" })
})

const [first, second, ending] = [[0], [1], []].map((tasks): Part => ({ text: [], tasks, results: [] })) as [
  Part,
  Part,
  Part,
]
const working = { part: first, isFinished: false, isComparing: false }

test.each([
  ["opening the reader", undefined, working, "same-task"],
  ["resizing the window", working, working, "same-task"],
  ["finishing", working, { ...working, isFinished: true }, "outcome"],
  ["continuing", { ...working, isFinished: true }, { ...working, part: second }, "task"],
  ["reaching the ending", working, { ...working, part: ending }, "full-stage"],
  ["reopening a finished lesson", undefined, { ...working, part: ending }, "full-stage"],
  ["starting a comparison", working, { ...working, isComparing: true }, "full-stage"],
  ["undoing a comparison", { ...working, isComparing: true }, working, "task"],
])("the change of layout on %s", (_, before, stage, change) => {
  expect(layoutChange(before, stage)).toBe(change)
})
