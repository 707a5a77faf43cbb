// A stored result is graded against the scenario that its code generates, so a released code must keep generating the
// same one. If this test fails, make the change to the generator apply to the latest edition only.
import { expect, test } from "vitest"
import { readArchive } from "../../src/tooling/archive/store.ts"
import { drawOf } from "./draws.ts"

test.each(readArchive("draws"))("the codes of $release generate the same scenarios", ({ content }) => {
  expect(Object.fromEntries(Object.keys(content).map((code) => [code, drawOf(code)]))).toEqual(content)
})
