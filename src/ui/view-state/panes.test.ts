import { expect, test } from "vitest"
import { initialPanes, isTabShown, listedTabs, paneOf, tabs, withoutPane, withTab } from "./panes.ts"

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
  expect(withoutPane({ ...withTab(bare, "details"), maximized: "drawer" }, "drawer")).toEqual({
    ...bare,
    closedTabs: ["details"],
  })
})
