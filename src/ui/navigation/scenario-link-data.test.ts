import { expect, it } from "vitest"
import { decodeExperiment, decodeScenario } from "./read-scenario-link.ts"
import { encodeScenario, experimentLink } from "./scenario-link-data.ts"
import { latestProfile } from "../../worker/protocol/time.ts"

const text =
  "kind: Scenario\nspec: {cluster: {profile: 6}, title: Die Bestellungen schlägt fehl, description: Nothing answers → fix it}\n"

it("reads a link back, also with the punctuation that follows it in a message", () => {
  expect(decodeScenario(`${encodeScenario(text)}).`)).toBe(text)
})

it("never takes a link that was cut off for a shorter scenario", () => {
  const data = encodeScenario(text)
  for (let length = 0; length < data.length; length++)
    expect([undefined, text]).toContain(decodeScenario(data.slice(0, length)))
  expect(decodeScenario(data.slice(0, -10))).toBeUndefined()
})

it("opens a link of the first format", () => {
  expect(decodeScenario("4a1c92y87MS7FSCE5OzUssysznAgA")).toBe("kind: Scenario\n")
})

const unnamed = "kind: Scenario\nspec:\n  title: A\n"
const onFirstProfile = "kind: Scenario\nspec:\n  cluster: {profile: 1}\n  title: A\n"

it("keeps the first profile for a link that was made without one", () => {
  expect(decodeScenario(encodeScenario(unnamed))).toBe(onFirstProfile)
  const figure = encodeScenario(JSON.stringify({ file: "a.yaml", files: { "a.yaml": unnamed } }))
  expect(decodeExperiment(figure)?.source.files).toEqual({ "a.yaml": onFirstProfile })
})

it("stores the latest profile in a new link to a figure, and leaves its file as it is", () => {
  const source = { file: "a.yaml", files: { "a.yaml": unnamed } }
  const data = experimentLink(source, {})?.split("#scenario1.")[1] ?? ""
  expect(decodeExperiment(data)?.source).toEqual(source)
  expect(JSON.parse(decodeScenario(data) ?? "")).toMatchObject({ defaultProfile: latestProfile })
})
