import { globSync, readFileSync } from "node:fs"
import { basename, dirname, join } from "node:path"
import { expect, test } from "vitest"
import type { DraftFiles } from "../../../../worker/protocol/builder.ts"
import { inspectDraft } from "../../../../worker/session/inspect-draft.ts"
import { loadExperimentSource } from "../../../../world/experiments/read-experiment.ts"
import { readSettings } from "../../../../world/scenarios/script/experiment.ts"
import { micros } from "../../../../core/base/time.ts"
import { editCopyLink } from "../../../navigation/scenario-link-data.ts"
import { emptyDraft } from "../draft-store.ts"
import { manifestTexts, objectsIn } from "../inventory.ts"
import { objectOf } from "../spec.ts"
import { readYaml } from "../yaml-edit.ts"
import { drillEdits, valuesIn, rangeAround, withoutSetting, withManifestText, withSlider, withUnit } from "./sliders.ts"

const manifest = `apiVersion: v1
kind: Pod
metadata: {name: web, labels: {version: "2"}}
spec:
  terminationGracePeriodSeconds: 30 # 30 is the default
  containers:
  - name: web
    image: nginx:1.27
    env: [{name: POOL_SIZE, value: "8"}, {name: PORT, value: "80"}]
    resources: {limits: {cpu: 0.5, memory: 128Mi}}
    livenessProbe: {httpGet: {port: 80}, periodSeconds: 10}
    readinessProbe: {httpGet: {port: 80}, periodSeconds: 5}
`
const withFile = {
  ...emptyDraft,
  scenario: `${emptyDraft.scenario}  manifests: [web.yaml]\n`,
  manifests: { "web.yaml": manifest },
}
const inline = {
  ...emptyDraft,
  scenario: `${emptyDraft.scenario}  manifests: [{name: web.yaml, text: ${JSON.stringify(manifest)}}]\n`,
}
const textsOf = ({ scenario, manifests }: DraftFiles) =>
  manifestTexts(objectOf(readYaml(scenario)?.["spec"]), manifests)

test.each([withFile, inline])(
  "each number becomes a valid slider, and is written back when that is removed @medium",
  (draft) => {
    const names = valuesIn(draft).map((number) => {
      const experiment = withSlider(draft, number)
      const { problems, valid } = inspectDraft(experiment)
      const name = valid?.scenario.chosen?.settings[0]?.name ?? ""
      expect(problems).toEqual([])
      expect(valuesIn(experiment)).toHaveLength(5)
      expect(textsOf(withoutSetting(experiment, name) ?? emptyDraft)).toEqual([manifest])
      return name
    })
    expect(names.join(" ")).toBe(
      "terminationGracePeriodSeconds poolSize limitsCpu limitsMemory periodSeconds periodSeconds",
    )
  },
)

const withMemorySlider = (draft: DraftFiles) =>
  valuesIn(draft)
    .filter(({ unit }) => unit === "Mi")
    .reduce(withSlider, draft)
const unitOf = (draft: DraftFiles) => inspectDraft(draft).valid?.scenario.chosen?.settings[0]?.unit

test.each([withFile, inline])("a unit changes in the figure and in the manifest", (draft) => {
  const changed = withUnit(withMemorySlider(draft), "limitsMemory", "Gi")
  expect([unitOf(changed), textsOf(changed)]).toEqual(["Gi", [manifest.replace("128Mi", "128Gi")]])
})

test("a slider follows the unit that is typed in the manifest", () => {
  let draft = withMemorySlider(withFile)
  for (const unit of ["M", "", "G", "Gi"]) {
    draft = withManifestText(draft, "web.yaml", manifest.replace("128Mi", `{{ limitsMemory }}${unit} `))
    expect(unitOf(draft)).toBe(unit)
  }
})

test("two fields of one name get a setting each", () => {
  const draft = valuesIn(withFile).slice(-2).reduceRight(withSlider, withFile)
  expect(inspectDraft(draft).valid?.scenario.chosen?.values).toEqual({ periodSeconds: 5, periodSeconds2: 10 })
})

test("a setting that an expression uses is not removed", () => {
  expect(withoutSetting({ ...withFile, manifests: { "web.yaml": "a: {{ n + 1 }}" } }, "n")).toBeUndefined()
})

test("a slider's range is short, and has the manifest's value", () => {
  for (const value of Array.from({ length: 400 }, (_, i) => [i, i / 100]).flat()) {
    const range = rangeAround({ written: String(value), unit: "%", keys: [] })
    const { settings, problems } = readSettings({ duration: micros(1), settings: { n: { value, ...range } } })
    expect(problems).toEqual([])
    expect(settings[0]?.values.length).toBeLessThanOrEqual(15)
  }
})

const figures = globSync(["lessons/*/*.yaml", "public/*/*.yaml", "e2e/inputs/experiments/crash.yaml"]).filter((path) =>
  /^ {2}experiment:[^]*^ {4}settings:/m.test(readFileSync(path, "utf8")),
)

test.each(figures)("%s fits a link, and the builder reads its copy", (path) => {
  const source = loadExperimentSource(basename(path), (name) => readFileSync(join(dirname(path), name), "utf8"))
  const { [source.file]: scenario = "", ...manifests } = source.files
  const draft = { scenario, manifests, solution: "" }
  expect(editCopyLink(source)).toBeDefined()
  expect(inspectDraft(draft).problems).toEqual([])
  expect(textsOf(draft).flatMap(objectsIn)).toHaveLength(
    textsOf(draft)
      .join("\n")
      .match(/^kind:/gm)?.length ?? 0,
  )
})

test("a figure that becomes a drill hides its faults, but not its messages", () => {
  const timeline = [{ do: { say: "Hello" } }, { fault: { kind: "NodeDown" } }, { fault: {}, reveal: "Never" }]
  expect(drillEdits({ experiment: {}, timeline })).toEqual([
    [["experiment"], undefined],
    [["timeline", 1, "reveal"], "OnGoal"],
  ])
})
