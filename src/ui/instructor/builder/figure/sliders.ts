// Turns a value in a manifest into a setting of an experiment, and back.
import { isMap, isPair, isScalar, parseAllDocuments, visit, type Document } from "yaml"
import { text, valueAt } from "../../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../../core/base/json.ts"
import type { DraftFiles } from "../../../../worker/protocol/builder.ts"
import { isHiddenInDrill } from "../additions.ts"
import { firstValueOf, masked, settingsOf, usesSetting, withValue } from "../placeholders.ts"
import { durationText, itemsOf, listOf, objectOf, secondsOf, specOf, withSpecEdits } from "../spec.ts"
import type { Edit } from "../yaml-edit.ts"
import { choicesFor } from "./known-choices.ts"

export interface ManifestValue {
  /** A file's name, or the index of a manifest that the scenario holds. */
  readonly manifest: string | number
  /** The position of its text in the manifest. */
  readonly start: number
  /** A number without its unit, or a word. */
  readonly written: string
  readonly unit: string
  /** Set for a word: those that the field takes. */
  readonly choices?: readonly string[]
  /** Such as "Deployment web". */
  readonly object: string
  /** The last keys of its path, such as `readinessProbe` and `periodSeconds`. */
  readonly keys: readonly string[]
}

export const sliderFields = ["min", "max", "step", "value"] as const

/** What can follow a number in a manifest. */
export const units: readonly string[] = ["Ki", "Mi", "Gi", "k", "M", "G", "m", "ms", "s", "h", "%"]
const numberWithUnit = new RegExp(String.raw`^(["']?)((?:0|[1-9]\d{0,8})(?:\.\d{1,3})?)(${units.join("|")})?\1$`)
const singleWord = /^(["']?)([A-Za-z]+)\1$/
const placeholdersWithUnit = new RegExp(String.raw`(\{\{ *(\w+) *\}\})(?:(${units.join("|")})(?!\w))?`, "g")

function manifestsOf(draft: DraftFiles): ReadonlyMap<string | number, string> {
  const inline = listOf(specOf(draft)["manifests"]).flatMap((each, i) =>
    isObject(each) ? [[i, text(each["text"])] as const] : [],
  )
  return new Map<string | number, string>([...Object.entries(draft.manifests), ...inline])
}

export const valuesIn = (draft: DraftFiles): readonly ManifestValue[] =>
  [...manifestsOf(draft)].flatMap(([manifest, source]) =>
    parseAllDocuments(masked(source)).flatMap((document) =>
      document.errors.length > 0 ? [] : valuesOf(document, source).map((each) => ({ ...each, manifest })),
    ),
  )

/** Numbers that identify something, so that no other value would work. */
const identifying = /^(labels|matchLabels|selector|ports?|number|\w+Port|(\w+_)?PORT|runAs\w+|fsGroup|defaultMode)$/

function valuesOf(document: Document, source: string): readonly Omit<ManifestValue, "manifest">[] {
  const object = [document.get("kind"), document.getIn(["metadata", "name"])]
    .filter((each) => typeof each === "string")
    .join(" ")
  const found: Omit<ManifestValue, "manifest">[] = []
  visit(document, {
    Scalar(role, { range }, ancestors) {
      const scalar = range && role !== "key" ? source.slice(range[0], range[1]) : ""
      const [, quote = "", written, unit = ""] = numberWithUnit.exec(scalar) ?? singleWord.exec(scalar) ?? []
      if (!range || written === undefined) return
      const path = ancestors.filter(isPair).map(({ key }) => (isScalar(key) ? String(key.value) : ""))
      const choices = choicesFor(path, written)
      if (!choices && singleWord.test(scalar)) return
      const owner = ancestors.at(-2)
      const variable = path.at(-2) === "env" && isMap(owner) ? String(owner.get("name")) : undefined
      const keys = variable === undefined ? path.slice(-2).filter((key) => key !== "spec") : ["env", variable]
      if (![...path, ...keys].some((key) => identifying.test(key)))
        found.push({ start: range[0] + quote.length, written, unit, object, keys, ...(choices && { choices }) })
    },
  })
  return found
}

const fittingSecondsMax = 800

/** About ten values around the manifest's own, which is one of them. */
export function rangeAround({
  written,
  unit,
  keys,
}: Pick<ManifestValue, "written" | "unit" | "keys">): Readonly<Record<"min" | "max" | "step", number>> {
  const scale = 10 ** (written.split(".")[1]?.length ?? 0)
  const value = Math.round(Number(written) * scale)
  const parts = value % 30 === 0 ? 6 : value % 4 === 0 ? 4 : 5
  const step = value <= 10 ? 1 : Math.round(value / parts)
  const min = value % step || Math.min(value, step)
  const widest = Math.max(5, value + Math.min(value, parts * step))
  // The effect of a longer time would come after the end of the longest run.
  const mustFit = keys.at(-1)?.endsWith("Seconds") && value <= fittingSecondsMax && widest > fittingSecondsMax
  const max = mustFit ? value + Math.floor((fittingSecondsMax - value) / step) * step : widest
  return {
    min: min / scale,
    max: Math.min(max / scale, unit === "%" && Number(written) <= 100 ? 100 : Infinity),
    step: step / scale,
  }
}

/** The sliders that still have the range that the builder gave them. */
export function slidersWithOfferedRange(spec: JsonObject): readonly string[] {
  return settingsOf(spec).flatMap(([name, setting]) => {
    if (typeof setting["value"] !== "number") return []
    const offered = rangeAround({ written: String(setting["value"]), unit: text(setting["unit"]), keys: [name] })
    return Object.entries(offered).every(([field, number]) => setting[field] === number) ? [name] : []
  })
}

function settingName(label: string, spec: JsonObject): string {
  const words = label
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, " ")
    .toLowerCase()
    .match(/[a-z][a-z\d]*/g) ?? ["setting"]
  const base = words
    .map((word, i) => (i === 0 ? word : word.charAt(0).toUpperCase() + word.slice(1)))
    .join("")
    .slice(0, 38)
  const taken = [...settingsOf(spec).map(([name]) => name), ...Object.keys(objectOf(spec["params"]))]
  let name = base
  for (let number = 2; taken.includes(name); number++) name = base + number
  return name
}

/** The time of the last step that has one. */
export const lastStepSeconds = (spec: JsonObject): number =>
  Math.max(0, ...itemsOf(spec, "timeline").map(({ at }) => secondsOf(at) ?? 0))

/** Long enough to see a node's failure noticed. */
const aftermathSeconds = 90

export const usualSeconds = (spec: JsonObject): number => lastStepSeconds(spec) + aftermathSeconds

/** A figure shows every step, which a drill would hide. */
const experimentEdits = (spec: JsonObject): readonly Edit[] => [
  [["experiment", "duration"], durationText(usualSeconds(spec))],
  ...itemsOf(spec, "timeline").map((_, i): Edit => [["timeline", i, "reveal"], undefined]),
]

/** Makes a figure a drill again, which hides its faults from the students. */
export const drillEdits = (spec: JsonObject): readonly Edit[] => [
  [["experiment"], undefined],
  ...itemsOf(spec, "timeline").flatMap((step, i): readonly Edit[] =>
    isHiddenInDrill(step) && !("reveal" in step) ? [[["timeline", i, "reveal"], "OnGoal"]] : [],
  ),
]

export function withSlider(draft: DraftFiles, varied: ManifestValue): DraftFiles {
  const { manifest, start, written, unit, keys, choices } = varied
  const spec = specOf(draft)
  const label = (
    /^(limits|requests|sleep|hard|strategy|updateStrategy)$/.test(keys[0] ?? "") ? keys.join(".") : (keys.at(-1) ?? "")
  ).slice(0, 60)
  const name = settingName(label, spec)
  const source = manifestsOf(draft).get(manifest) ?? ""
  const edited = `${source.slice(0, start)}{{ ${name} }}${source.slice(start + written.length)}`
  const edits: readonly Edit[] = [
    ...(valueAt(spec, ["experiment"]) === undefined ? experimentEdits(spec) : []),
    [
      ["experiment", "settings", name],
      choices
        ? { label, value: written, choices }
        : { label, value: Number(written), ...rangeAround(varied), ...(unit !== "" && { unit }) },
    ],
    ...(typeof manifest === "number" ? [[["manifests", manifest, "text"], edited] as const] : []),
  ]
  return {
    ...withSpecEdits(draft, edits),
    manifests: typeof manifest === "number" ? draft.manifests : { ...draft.manifests, [manifest]: edited },
  }
}

/** Writes the setting's first value back. Undefined if an expression or a field of the scenario still uses it. */
export function withoutSetting(draft: DraftFiles, name: string): DraftFiles | undefined {
  const value = firstValueOf(new Map(settingsOf(specOf(draft))).get(name) ?? {})
  const removals = ["settings", "solution"].map((field): Edit => [["experiment", field, name], undefined])
  const edited = withManifests(draft, (source) => withValue(source, name, value), removals)
  const isStillUsed = [edited.scenario, ...Object.values(edited.manifests)].some((source) => usesSetting(source, name))
  return isStillUsed ? undefined : edited
}

/** Rewrites every manifest, and makes `edits` to the spec. */
function withManifests(draft: DraftFiles, rewrite: (source: string) => string, edits: readonly Edit[]): DraftFiles {
  const manifests = Object.entries(draft.manifests).map(([file, source]) => [file, rewrite(source)] as const)
  const inline = [...manifestsOf(draft)].flatMap(([index, source]): Edit[] =>
    typeof index === "number" ? [[["manifests", index, "text"], rewrite(source)]] : [],
  )
  return { ...withSpecEdits(draft, [...inline, ...edits]), manifests: Object.fromEntries(manifests) }
}

/** The unit after the setting's placeholders. Undefined if the manifests have no such placeholder, or disagree. */
export function unitInManifests(draft: DraftFiles, name: string): string | undefined {
  const matches = [...manifestsOf(draft).values()].flatMap((source) => [...source.matchAll(placeholdersWithUnit)])
  const found = new Set(matches.flatMap(([, , setting, unit = ""]) => (setting === name ? [unit] : [])))
  return found.size === 1 ? [...found][0] : undefined
}

const unitEdit = (name: string, unit: string): Edit => [["experiment", "settings", name, "unit"], unit || undefined]

/** Changes the unit in the figure and in the manifests. The numbers stay. */
export function withUnit(draft: DraftFiles, name: string, unit: string): DraftFiles {
  const rewrite = (source: string): string =>
    source.replaceAll(placeholdersWithUnit, (whole, placeholder: string, setting: string) =>
      setting === name ? placeholder + unit : whole,
    )
  return withManifests(draft, rewrite, [unitEdit(name, unit)])
}

/** Replaces a manifest's text. A slider follows a change of the unit after its placeholder. */
export function withManifestText(draft: DraftFiles, file: string, source: string): DraftFiles {
  const edited = { ...draft, manifests: { ...draft.manifests, [file]: source } }
  const edits = settingsOf(specOf(draft)).flatMap(([name]) => {
    const unit = unitInManifests(edited, name)
    return unit === undefined || unit === (unitInManifests(draft, name) ?? "") ? [] : [unitEdit(name, unit)]
  })
  return edits.length === 0 ? edited : withSpecEdits(edited, edits)
}
