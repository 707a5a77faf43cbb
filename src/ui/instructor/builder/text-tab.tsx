import { useRef, type ReactNode } from "react"
import { flushSync } from "react-dom"
import { nameOf, text } from "../../../core/base/json-path.ts"
import { DurationField, Fields, NumberField, SelectField, TextField } from "../../widgets/form-fields.tsx"
import { t } from "./builder-text.ts"
import type { Model, ModelProps } from "./model.ts"
import { AddButton, RemoveButton, Section } from "./parts.tsx"
import { appended, durationText, editFile, editSpec, itemsOf, slugOf } from "./spec.ts"
import { readYaml, type Edit } from "./yaml-edit.ts"

const nameFor = (title: string): string => slugOf(title) || "untitled"

/** The scenario's name follows its title, unless the author has chosen another. */
export function setTitle({ spec, draft }: Model, title: string): void {
  const follows = nameOf(readYaml(draft.scenario)) === nameFor(text(spec["title"]))
  const renaming: readonly Edit[] = follows ? [[["metadata", "name"], nameFor(title)]] : []
  editFile("scenario", [[["spec", "title"], title], ...renaming])
}

export function TextTab({ model }: ModelProps): ReactNode {
  const { spec } = model
  const hints = itemsOf(spec, "hints")
  const lastHint = useRef<HTMLFieldSetElement>(null)
  const set = (field: string) => (value: string | number | undefined) =>
    editSpec([[field], value === "" ? undefined : value])
  const addHint = (): void => {
    flushSync(() => editSpec(appended(spec, "hints", { after: durationText(60 * (hints.length + 1)), text: "" })))
    lastHint.current?.querySelector<HTMLElement>("textarea, input")?.focus()
  }
  return (
    <>
      <Fields>
        <TextField
          className="sm:col-span-2"
          label={t("text>title")}
          hint={t("text>titleHint")}
          value={text(spec["title"])}
          onChange={(title) => setTitle(model, title)}
        />
        <SelectField
          label={t("text>use")}
          hint={"exam" in spec ? t("text>examHint") : undefined}
          value={"exam" in spec ? "exam" : "drill"}
          options={[
            ["drill", t("text>drill")],
            ["exam", t("text>exam")],
          ]}
          onChange={(use) => editSpec([["exam"], use === "exam" ? {} : undefined])}
        />
        <SelectField
          label={t("text>knowledge")}
          value={text(spec["knowledge"] ?? "Everything")}
          options={(["Everything", "API", "Commands"] as const).map((each) => [each, t(`text>levels>${each}`)])}
          onChange={set("knowledge")}
        />
        <NumberField
          label={t("text>minutes")}
          min={1}
          max={600}
          placeholder=""
          value={spec["minutes"]}
          onChange={set("minutes")}
        />
        <TextField
          className="col-span-full"
          label={t("text>description")}
          hint={t("text>descriptionHint")}
          rows={3}
          value={text(spec["description"])}
          onChange={set("description")}
        />
      </Fields>
      <Section
        title={t("text>hints")}
        about={t("text>hintsAbout")}
        controls={<AddButton onClick={addHint}>{t("text>addHint")}</AddButton>}
      >
        {hints.map((hint, i) => {
          const name = t("text>hint", { number: i + 1 })
          return (
            <fieldset
              key={i}
              ref={i === hints.length - 1 ? lastHint : undefined}
              aria-label={name}
              className="grid min-w-0 grid-cols-[1fr_88px_88px_auto] gap-3"
            >
              <TextField
                label={name}
                rows={Math.min(4, 1 + Math.floor(text(hint["text"]).length / 90))}
                value={text(hint["text"])}
                onChange={(value) => editSpec([["hints", i, "text"], value])}
              />
              <DurationField
                label={t("text>after")}
                placeholder="0s"
                value={hint["after"]}
                onChange={(value) => editSpec([["hints", i, "after"], value])}
              />
              <NumberField
                label={t("text>cost")}
                min={0}
                max={1_000}
                placeholder="0"
                value={hint["cost"]}
                onChange={(value) => editSpec([["hints", i, "cost"], value])}
              />
              <RemoveButton name={name} className="mt-5" onRemove={() => editSpec([["hints", i], undefined])} />
            </fieldset>
          )
        })}
      </Section>
      <TextField
        label={t("text>debrief")}
        hint={t("text>debriefHint")}
        rows={5}
        value={text(spec["debrief"])}
        onChange={set("debrief")}
      />
    </>
  )
}
