// The fields that say when a step of the timeline starts.
import type { ReactNode } from "react"
import type { JsonObject } from "../../../core/base/json.ts"
import { text } from "../../../core/base/json-path.ts"
import { asOptions, DurationField, NumberField, SelectField, TextField } from "../../widgets/form-fields.tsx"
import { t } from "./builder-text.ts"
import type { Model, ModelProps } from "./model.ts"
import { moveEdits } from "./release.ts"
import { durationText, editSpec, itemsOf, namesOf, startOf } from "./spec.ts"
import { expressionOf, readCondition, startConditions, type StartCondition } from "./start-conditions.ts"
import type { Edit } from "./yaml-edit.ts"

const triggers = ["at", "after", "when"] as const
const defaultStartSeconds = 30

function conditionsOf({ spec, inventory, targets }: Model): readonly StartCondition[] {
  const workers = targets.machines.filter(({ role }) => role === "worker").map(({ name }) => name)
  return startConditions(spec, inventory, workers)
}

export function StartFields({
  model,
  step,
  index,
}: ModelProps & { readonly step: JsonObject; readonly index: number }): ReactNode {
  const steps = itemsOf(model.spec, "timeline")
  const earlier = namesOf(steps).slice(0, index)
  const conditions = conditionsOf(model)
  const trigger = triggers.findLast((each) => each in step) ?? "at"
  const edit = (field: string, value: string | undefined): Edit => [["timeline", index, field], value]
  const firstValues: Readonly<Record<string, string | undefined>> = {
    at: durationText(startOf(steps, text(step["name"])) ?? defaultStartSeconds),
    after: earlier.at(-1),
    when: conditions[0] ? expressionOf(conditions[0]) : "true",
  }
  const choose = (chosen: string): void =>
    editSpec(
      edit(chosen, firstValues[chosen]),
      ...triggers.filter((each) => each !== chosen && each in step).map((each) => edit(each, undefined)),
    )
  return (
    <>
      <SelectField
        label={t("faults>trigger")}
        value={trigger}
        options={triggers
          .filter((each) => each === trigger || firstValues[each] !== undefined)
          .map((each) => [each, t(`faults>triggers>${each}`)])}
        onChange={choose}
      />
      {trigger === "at" && (
        <DurationField
          label={t("faults>at")}
          value={step["at"]}
          onChange={(value) => editSpec(...moveEdits(model.spec, index, value))}
        />
      )}
      {trigger === "after" && (
        <SelectField
          label={t("faults>after")}
          value={text(step["after"])}
          options={asOptions(earlier)}
          onChange={(value) => editSpec(edit("after", value))}
        />
      )}
      {trigger === "when" && (
        <ConditionFields
          conditions={conditions}
          expression={text(step["when"])}
          onChange={(value) => editSpec(edit("when", value))}
        />
      )}
    </>
  )
}

interface ConditionProps {
  readonly conditions: readonly StartCondition[]
  readonly expression: string
  readonly onChange: (expression: string) => void
}

function ConditionFields({ conditions, expression, onChange }: ConditionProps): ReactNode {
  const current = readCondition(expression, conditions)
  const kinds = [...new Set(conditions.map(({ kind }) => kind))]
  const choose = (kind: string, subject: string | undefined): void => {
    const ofKind = conditions.filter((each) => each.kind === kind)
    const chosen = ofKind.find((each) => each.subject === subject) ?? ofKind[0]
    if (chosen) onChange(expressionOf(chosen))
  }
  return (
    <>
      <SelectField
        className="sm:col-span-2"
        label={t("faults>condition")}
        value={current?.kind ?? ""}
        options={[
          ...(current ? [] : [["", t("faults>ownCondition")] as const]),
          ...kinds.map((kind) => [kind, t(`faults>conditions>${kind}>name`)] as const),
        ]}
        onChange={(kind) => choose(kind, current?.subject)}
      />
      {current && (
        <SelectField
          label={t(`faults>conditions>${current.kind}>subject`)}
          value={current.subject}
          options={asOptions(conditions.filter(({ kind }) => kind === current.kind).map(({ subject }) => subject))}
          onChange={(subject) => choose(current.kind, subject)}
        />
      )}
      {current?.count !== undefined && (
        <NumberField
          label={t(current.kind === "fewerReady" ? "faults>fewerThan" : "faults>moreThan")}
          min={0}
          max={1_000_000}
          value={current.count}
          onChange={(count = 0) => onChange(expressionOf({ ...current, count }))}
        />
      )}
      <TextField className="col-span-full" label={t("faults>when")} isCode value={expression} onChange={onChange} />
    </>
  )
}
