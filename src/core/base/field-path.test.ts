import { expect, test } from "vitest"
import { followPath, segmentsOf } from "./field-path.ts"

const object = {
  data: { index: { html: "" }, "index.html": "" },
  containers: [{ name: "web" }, { name: "cache", ports: [80] }],
}

test("text in brackets is one segment, without its quotes", () => {
  expect(segmentsOf('spec.labels["a.b/c"].items[0]')).toEqual(["spec", "labels", "a.b/c", "items", "0"])
})

test.each([
  ["containers[web].name", ["containers", 0, "name"], true],
  ["containers[cache].ports[0]", ["containers", 1, "ports", 0], true],
  ["containers.ports", ["containers", 1, "ports"], true],
  ["containers.name", ["containers", 0, "name"], true],
  ["data.index.html", ["data", "index.html"], true],
  ["containers[2].name", ["containers"], false],
  ["containers[0].image", ["containers", 0], false],
])("%s leads through %j", (path, steps, isFound) => {
  expect(followPath(object, path)).toEqual({ steps, isFound })
})
