import { expect, test } from "vitest"
import { diagramView, foldToMap, showDefaultView, showView, unfoldMap } from "./diagram-view.ts"

const after = (...changes: (() => unknown)[]) => {
  for (const change of changes) change()
  const { view, isChosen } = diagramView.getState()
  return `${view}${isChosen ? ", chosen" : ""}`
}

test("the map takes the place of a Cluster view that the user has not chosen, and gives it back as it was", () => {
  expect([after(showDefaultView, foldToMap), after(unfoldMap)]).toEqual(["application", "cluster"])
  expect([after(() => showView("cluster", { mayFold: true }), foldToMap), after(unfoldMap)]).toEqual([
    "application, chosen",
    "cluster, chosen",
  ])
})

test("a view that the user has chosen stays", () => {
  expect(after(() => showView("cluster"), foldToMap)).toBe("cluster, chosen")
  expect(after(showDefaultView, foldToMap, () => showView("application"), unfoldMap)).toBe("application, chosen")
})
