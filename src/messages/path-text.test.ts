import { expect, test } from "vitest"
import { openCatalogue } from "./catalogue.ts"
import { addPathMessages, evidenceLines, pathText, sentencesText } from "./path-text.ts"

openCatalogue()
addPathMessages()

const fact = (label: string, value: string) => ({ label, value })
const evidence = {
  cards: [
    { kind: "Service", name: "web" },
    { kind: "Pod", name: "" },
  ],
  rows: [
    { left: fact("targetPort", "81"), right: fact("port", "80"), isWrong: true },
    { left: fact("selector", "a"), right: fact("label", "a") },
    { right: fact("phase", "Running") },
  ],
}
const lines = [
  "Service web, targetPort: 81  ≠  Pod, port: 80",
  "Service web, selector: a  =  Pod, label: a",
  "Pod, phase: Running",
]
const gate = (state: string) => ({ name: `lesson:${state}`, state, sentences: [`It has ${state}.`], evidence })

test("evidence sets the facts of two cards side by side", () => {
  expect(evidenceLines(evidence as never)).toEqual(lines)
})

test("a gate's sentences are one line", () => {
  expect(sentencesText({ sentences: ["One \n two. ", "Three."] } as never)).toBe("One two. Three.")
})

test("a path has its evidence only if it ends early", () => {
  const textOf = (...states: readonly string[]) =>
    pathText({ tracks: [{ label: "web", gates: states.map(gate) }] } as never).split("\n")
  expect(textOf("passed", "assumed", "stopped", "unreached")).toEqual([
    "It has stopped.",
    "  web: ✓ passed  ? assumed  ✗ stopped  · unreached",
    ...lines.map((line) => `  ${line}`),
  ])
  expect(textOf("passed")).toEqual(["It has passed.", "  web: ✓ passed"])
})
