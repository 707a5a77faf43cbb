import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import type { Setting } from "../scenarios/script/experiment.ts"
import { readPreview, textFingerprint, writePreview, type ExperimentPreview } from "./preview.ts"
import { valuesToStore } from "./store-runs.ts"

test("a written preview can be read, unless it was cut off or edited, or has a later version", () => {
  const preview = {
    experiment: { title: "Probes" },
    runs: [{ seeds: 3 }, { seeds: 1 }],
  } as unknown as ExperimentPreview
  const text = writePreview(preview)
  expect(readPreview(text)).toEqual(preview)
  const edits = [text.replace('"version":2', '"version":3'), text.replace("Probes", "Jobs"), text.replace(":3", ":2")]
  for (const damaged of [...edits, text.slice(0, -9), "null", undefined]) expect(readPreview(damaged)).toBeUndefined()
})

test("a preview of 0.4.0 keeps its results and its picture", () => {
  const text = readFileSync("e2e/compat/03a42e12/pages/period.json", "utf8")
  const { history, readouts } = JSON.parse(text).run
  const [run] = readPreview(text)?.runs ?? []
  expect(run?.results.map(({ value }) => value)).toEqual([
    history.traffic[0].failed,
    readouts[0].value,
    readouts[1].value,
  ])
  expect(run?.rows.map(({ key }) => key)).toEqual(
    expect.arrayContaining(["requests/users", "deployments/default/web/pods", "plots/0"]),
  )
})

test("other line ends do not make a preview outdated, but another value does", () => {
  expect(textFingerprint("a: 1\r\nb: 2\r\n")).toBe(textFingerprint("a: 1\nb: 2"))
  expect(textFingerprint("a: 1")).not.toBe(textFingerprint("a: 2"))
})

test.each([
  [[], 1],
  [[10, 20], 200],
  [[11, 20], 30],
  [[1_001, 1_001, 1_001, 1_001], 161],
])("of sliders with %j values, %d runs are stored", (lengths, count) => {
  const settings = lengths.map((length, i): Setting => {
    const values = Array.from({ length }, (_, value) => value)
    return { name: `s${i}`, label: "", unit: "", control: "slider", values, initial: 0 }
  })
  expect(valuesToStore(settings)).toHaveLength(count)
})
