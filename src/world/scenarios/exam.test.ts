import { expect, test } from "vitest"
import { allowedFeatures, allowsPausing, isAllowedInput } from "./exam.ts"

const features = ["diagram", "narration", "why", "rewind", "machines", "instructor", "solutions"] as const

test.each([
  ["terminal/line terminal/type terminal/edited terminal/downloaded terminal/interrupt terminal/eof", features],
  ["play/hint play/submit browser/open", features],
  ["host/crash process/stop net/rule topology/remove-node", ["machines"]],
  ["traffic/start play/reveal play/fault play/recover", ["instructor"]],
  ["play/start play/update play/end play/mark play/answer fork/ended terminal/out terminal/lines play/hints", []],
])("the inputs %s are allowed with any of %j", (types, expected) => {
  for (const type of types.split(" "))
    expect(
      features.filter((feature) => isAllowedInput(type, [feature])),
      type,
    ).toEqual(expected)
})

test("the features that are reached through the diagram bring it along", () => {
  const withDiagram = features.filter((feature) => allowedFeatures({ exam: { allow: [feature] } }).includes("diagram"))
  expect(withDiagram).toEqual(["diagram", "why", "machines", "instructor"])
  expect(allowedFeatures({})).toEqual([])
})

test("pausing is allowed unless the exam forbids it", () => {
  expect([{}, { pause: true }, { pause: false }].map((exam) => allowsPausing({ exam }))).toEqual([true, true, false])
})
