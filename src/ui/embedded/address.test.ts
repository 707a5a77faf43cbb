import { expect, test } from "vitest"
import { readAddress } from "./address.ts"

test("reads the options from the frame's URL fragment", () => {
  const manifest = "kind: Pod\nmetadata: {name: a&b}"
  const options = new URLSearchParams({
    seed: "7",
    theme: "dark",
    lang: "de",
    panes: "terminal events",
    manifest,
    host: "https://docs.example",
  })
  expect(readAddress(`#${options}`)).toEqual({
    seed: 7,
    theme: "dark",
    language: "de",
    panes: ["terminal", "events"],
    manifest,
    link: undefined,
    lesson: undefined,
    scenario: undefined,
    host: "https://docs.example",
  })
})

test("reads what the diagram should draw, without unknown words", () => {
  const options = new URLSearchParams({ show: "nodes, moons", facts: "ips", callouts: "\n  node-1: Runs: one Pod\n" })
  expect(readAddress(`#${options}`).diagram).toEqual({
    show: ["nodes"],
    facts: ["ips"],
    callouts: [{ card: "node-1", text: "Runs: one Pod" }],
  })
})

test("uses defaults for missing or invalid options", () => {
  const defaults = readAddress("")
  expect(defaults).toMatchObject({
    seed: 1,
    theme: "system",
    language: "en",
    manifest: undefined,
    link: undefined,
    host: undefined,
  })
  for (const seed of ["", "x", "-1", "1.5", "1e99", "Infinity"])
    expect(readAddress(`#seed=${seed}&theme=__proto__&panes=constructor,<b>&link=&manifest=`)).toEqual(defaults)
})

test("allows hiding all panes below the diagram", () => {
  expect(readAddress("#panes=none").panes).toEqual([])
})

test("adds the lesson pane for a lesson or scenario, unless panes are listed", () => {
  expect(readAddress("#lesson=silent-node")).toMatchObject({
    lesson: "silent-node",
    panes: ["lesson", "events", "terminal", "editor", "details", "traffic"],
  })
  expect(readAddress("#scenario=zone-loss&panes=terminal")).toMatchObject({
    scenario: "zone-loss",
    panes: ["terminal"],
  })
})

test("the view is read, and an unknown one is ignored", () => {
  expect(readAddress("#view=control-plane").view).toBe("control-plane")
  expect(readAddress("#view=nope").view).toBeUndefined()
})

test("a manifest loses its CRLF line ends", () => {
  expect(readAddress("#manifest=a%0D%0Ab").manifest).toBe("a\nb")
})

test.each([
  ["1.5", 1.5],
  ["0.5", undefined],
  ["", undefined],
])("reads the extra time %j as %s", (text, factor) => {
  expect(readAddress(`#extra-time=${text}`).timeFactor).toBe(factor)
})
