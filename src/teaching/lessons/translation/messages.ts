// The texts of a lesson that are not in its Markdown: feedback, a scenario's messages, and the labels of panels and
// experiments.
import { isObject, type Json } from "../../../core/base/json.ts"
import type { WrittenScript } from "../../../world/scenarios/script/written.ts"
import type { Lesson } from "../contract.ts"
import type { Panel } from "../panels/contract.ts"
import { mapLabels } from "./experiment.ts"

type Translate = (text: string) => string

/** A script's messages are the fields named `say`, except within the data of a patch. */
function mapSay(value: Json, translate: Translate): Json {
  if (Array.isArray(value)) return (value as readonly Json[]).map((item) => mapSay(item, translate))
  if (!isObject(value)) return value
  const mapField = (name: string, inner: Json): Json => {
    if (name === "say" && typeof inner === "string") return translate(inner)
    return ["with", "let", "params", "labels"].includes(name) ? inner : mapSay(inner, translate)
  }
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, mapField(name, inner)]))
}

export function mapMessages(lesson: Lesson, translate: Translate): Lesson {
  const { script, panels, diagram, fidelity } = lesson
  const mapKeys = <T>(values: Readonly<Record<string, T>>): Record<string, T> => {
    const labels = Object.keys(values).map(translate)
    // Two labels with one translation would become one entry, so each also shows its original.
    const distinct = (label: string): string =>
      labels.filter((each) => each === translate(label)).length > 1
        ? `${translate(label)} (${label})`
        : translate(label)
    return Object.fromEntries(Object.entries(values).map(([label, value]) => [distinct(label), value]))
  }
  const mapPanel = (panel: Panel): Panel => ({
    ...panel,
    title: translate(panel.title),
    ...(panel.columns && { columns: panel.columns.map(translate) }),
    ...(panel.tries && { tries: mapKeys(panel.tries) }),
    ...(panel.empty && { empty: translate(panel.empty) }),
  })
  return {
    ...lesson,
    steps: lesson.steps.map((step) =>
      step.type === "experiment" ? { ...step, source: mapLabels(step.source, translate) } : step,
    ),
    ...(lesson.cases && {
      cases: lesson.cases.map((each) => ({ ...each, source: mapLabels(each.source, translate) })),
    }),
    script: mapSay(script, translate) as WrittenScript,
    panels: panels && Object.fromEntries(Object.entries(panels).map(([id, panel]) => [id, mapPanel(panel)])),
    diagram: diagram?.callouts
      ? { ...diagram, callouts: diagram.callouts.map((each) => ({ ...each, text: translate(each.text) })) }
      : diagram,
    fidelity: mapKeys(fidelity),
  }
}

/** `hints` are those of the front matter. */
export function messagesOf(lesson: Lesson, hints: readonly string[] = []): readonly string[] {
  const found = new Set(hints)
  mapMessages(lesson, (text) => {
    found.add(text)
    return text
  })
  return [...found].filter((text) => text.trim() !== "")
}
