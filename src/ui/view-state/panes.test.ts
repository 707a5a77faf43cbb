import { expect, test } from "vitest"
import {
  initialPanes,
  isTabShown,
  listedTabs,
  openTabs,
  paneOf,
  sheetOf,
  shownTab,
  tabs,
  withoutPane,
  withoutTab,
  withTab,
} from "./panes.ts"

const bare = initialPanes("lesson")

test("opening a tool hides no tool of another pane", () => {
  for (const first of tabs)
    for (const second of tabs.filter((tab) => paneOf(tab) !== paneOf(first))) {
      const panes = withTab(withTab(bare, first), second)
      expect([isTabShown(panes, first), isTabShown(panes, second)]).toEqual([true, true])
    }
})

test("a lesson lists only the tools that were opened, in a fixed order", () => {
  expect(listedTabs(bare)).toEqual([])
  expect(listedTabs(withTab(withTab(bare, "traffic"), "terminal"))).toEqual(["terminal", "traffic"])
})

test("a maximized pane gives way to a tool that opens elsewhere", () => {
  const panes = { ...initialPanes("sandbox"), maximized: "dock" } as const
  expect(withTab(panes, "events").maximized).toBe("dock")
  expect(withTab(panes, "editor").maximized).toBeUndefined()
})

test("closing the pane that fills the screen brings back the diagram", () => {
  const panes = withoutPane({ ...withTab(bare, "details"), maximized: "drawer" }, "drawer")
  expect([openTabs(panes), sheetOf(panes)]).toEqual([[], "diagram"])
  expect(panes).toMatchObject({ maximized: undefined, closedTabs: ["details"] })
})

test("a tool of the layout can be closed, and opened again", () => {
  const closed = withoutPane(initialPanes("sandbox"), "dock")
  expect(openTabs(closed)).toEqual(["editor"])
  expect(openTabs(withTab(closed, "terminal"))).toEqual(["editor", "terminal"])
})

test("closing a tool shows the one behind it, also on a phone", () => {
  const panes = withoutTab(withTab(initialPanes("sandbox"), "events"), "events")
  expect([shownTab(panes, "dock"), sheetOf(panes)]).toEqual(["terminal", "terminal"])
})
