import { expect, test } from "vitest"
import { blame, observation, sharePlace } from "./claim.ts"

test.each([
  [{ field: "spec.containers[a.b].image" }, { field: "image" }, true],
  [{ field: "resources" }, { field: "spec.resources.limits.memory" }, true],
  [{ field: "spec.replicas" }, { field: "spec.selector" }, false],
  [{ field: "spec.containers[image].name" }, { field: "image" }, false],
  [{ field: "a", value: "80" }, { field: "b", value: "80" }, true],
  [{ object: "web" }, { object: "web" }, false],
])("whether %j and %j share a place: %s", (ours, theirs, expected) => {
  expect(sharePlace([blame({}), blame(ours)], [observation(theirs)])).toBe(expected)
})
