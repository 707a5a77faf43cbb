import { expect, test } from "vitest"
import { assumptionsFor } from "./assumptions.ts"
import { expectationsOf } from "./stand-in.ts"

const withVariable = (name: string) => ({ name: "a", image: "example.com/a:1", env: [{ name, value: "3" }] })

test.each([
  ["MODE", false, false, ["assumed to exist", "assumed to stay up"]],
  ["MODE", false, true, ["assumed to stay up"]],
  ["MODE", true, false, ["assumed to exist"]],
  ["ORRERY_EXIT_CODE", false, false, ["assumed to exist", "exits with code 3"]],
])("a stand-in with the variable %s (in a Job: %s, built: %s) says %j", (name, isJob, isBuilt, phrases) => {
  const container = withVariable(name)
  const text = assumptionsFor({ containers: [container] } as never, container, isJob, isBuilt)
  const all = ["assumed to exist", "assumed to stay up", "exits with code 3"]
  expect(all.filter((phrase) => text.includes(phrase))).toEqual(phrases)
})

test("the variables that direct a stand-in do not configure its program", () => {
  const isConfigured = (name: string) =>
    expectationsOf({ containers: [withVariable(name)] } as never, withVariable(name), false).isConfigured
  expect(["MODE", "ORRERY_START_SECONDS"].map(isConfigured)).toEqual([true, false])
})
