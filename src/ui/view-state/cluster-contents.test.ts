import { expect, test } from "vitest"
import { diagramViews } from "../../teaching/lessons/contract.ts"
import { contentKinds, hasContentFor } from "./cluster-contents.ts"
import { initialPanes, listedTabs } from "./panes.ts"

test("an empty cluster has one view, and content brings every other view that no card opens into", () => {
  expect(diagramViews.filter((view) => hasContentFor([], view))).toEqual(["cluster"])
  const withoutTab = diagramViews.filter((view) => !hasContentFor(contentKinds, view))
  expect(withoutTab.toSorted()).toEqual(["machine", "network", "pod"])
})

test("the sandbox lists Traffic once there is a Service", () => {
  const panes = initialPanes("sandbox")
  expect(listedTabs(panes)).toEqual(["terminal", "editor"])
  expect(listedTabs({ ...panes, clusterContents: ["services"] })).toEqual(["terminal", "editor", "traffic"])
})

test.each(["lesson", "scenario", "exam"] as const)("the tabs of a %s say nothing about its cluster", (arrangement) => {
  const panes = initialPanes(arrangement)
  expect(listedTabs({ ...panes, clusterContents: contentKinds })).toEqual(listedTabs(panes))
})
