import type { ReactNode } from "react"
import { goalTitle } from "../../../core/base/goal-title.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { text } from "../../../core/base/json-path.ts"
import {
  asOptions,
  ChecksField,
  DurationField,
  Fields,
  NumberField,
  SelectField,
  TextField,
} from "../../widgets/form-fields.tsx"
import { canAdd, flowTo, goalAddition, needsOf, serviceValues, workloadValues } from "./additions.ts"
import { t } from "./builder-text.ts"
import {
  allowedBeside,
  goalEdits,
  goalKindNames,
  keptBeside,
  percentOf,
  readGoal,
  safeguardNames,
  type GoalKind,
  type GoalValues,
  type Safeguard,
} from "./goal-kinds.ts"
import { destinationKey, qualified, type Destination } from "./inventory.ts"
import type { ModelProps } from "./model.ts"
import { Card, Cards, focusForm, RemoveButton, Section } from "./parts.tsx"
import { appended, editSpec, itemsOf, namesOf, removeItem, under, uniqueName } from "./spec.ts"
import { useView, showGoalForm } from "./view-store.ts"
import type { Edit } from "./yaml-edit.ts"
import { destinationLabel } from "./traffic-section.tsx"
import { stages } from "../../../worker/protocol/scenario.ts"
import { fixInGit } from "./incident-additions.ts"

export function GoalsTab({ model }: ModelProps): ReactNode {
  const index = useView(({ goal }) => goal) ?? -1
  const goal = itemsOf(model.spec, "goals")[index]
  return goal ? <GoalForm key={index} model={model} goal={goal} index={index} /> : <GoalChoices model={model} />
}

function GoalChoices({ model: { spec, draft, inventory, targets } }: ModelProps): ReactNode {
  const goals = itemsOf(spec, "goals")
  const nodes = targets.machines.filter(({ role }) => role === "worker").length
  const add = (edits: readonly Edit[]): void => {
    focusForm()
    editSpec(...edits)
    showGoalForm(goals.length)
  }
  const inGit = fixInGit(spec, draft.manifests)
  const custom = {
    name: uniqueName("condition", namesOf(goals)),
    title: t("goals>customTitle"),
    within: "5m",
    expect: "pods('').all(p, p.ready)",
  }
  return (
    <Section title={t("goals>title")} about={t("goals>about")}>
      <Cards>
        {goalKindNames.map((kind) => {
          const isPossible = canAdd(kind, spec, inventory)
          return (
            <Card
              key={kind}
              name={t(`goals>kinds>${kind}`)}
              about={t(isPossible ? `goals>how>${kind}` : "goals>unavailable")}
              disabled={!isPossible}
              onClick={() => add(goalAddition(kind, spec, inventory, nodes))}
            />
          )
        })}
        {inGit && (
          <Card
            name={t("repository>goal")}
            about={t("repository>goalHow")}
            onClick={() => add([appended(spec, "goals", inGit)])}
          />
        )}
        <Card
          name={t("goals>kinds>custom")}
          about={t("goals>how>custom")}
          onClick={() => add([appended(spec, "goals", custom)])}
        />
      </Cards>
    </Section>
  )
}

function GoalForm({
  model,
  goal,
  index,
}: ModelProps & { readonly goal: JsonObject; readonly index: number }): ReactNode {
  const { spec } = model
  const read = readGoal(goal)
  const kind = read?.kind ?? "custom"
  const [name, mode] = [text(goal["name"]), text(goal["mode"] ?? "Eventually")]
  const edit = (...edits: readonly Edit[]): void => editSpec(...under(["goals", index], edits))
  const change = (values: Partial<GoalValues>, more: readonly Edit[] = []): void =>
    editSpec(...under(["goals", index], goalEdits(goal, values)), ...more)
  const remove = (): void => {
    removeItem(spec, "goals", index)
    showGoalForm(undefined)
  }
  const feedback = itemsOf(goal, "unless").findIndex(({ when }) => when === "true")
  return (
    <Section
      title={
        kind === "answers" && read
          ? t("goals>answers", { percent: percentOf(read.values.ratio) })
          : t(`goals>kinds>${kind}`)
      }
      about={t(`goals>how>${kind}`)}
      controls={<RemoveButton name={goalTitle(name, text(goal["title"]))} onRemove={remove} />}
    >
      <Fields>
        {read ? (
          <ValueFields model={model} {...read} change={change} />
        ) : (
          <>
            <TextField
              className="col-span-full"
              label={t("goals>expect")}
              isCode
              rows={2}
              value={text(goal["expect"])}
              onChange={(value) => edit([["expect"], value || undefined])}
            />
            <SelectField
              label={t("goals>mode")}
              value={mode}
              options={(["Eventually", "Always", "Never", "AtEnd"] as const).map((each) => [
                each,
                t(`goals>modes>${each}`),
              ])}
              onChange={(value) => edit([["mode"], value])}
            />
          </>
        )}
        {mode !== "AtEnd" && (
          <>
            <DurationField
              label={t(mode === "Eventually" ? "goals>within" : "goals>for")}
              placeholder={t("goals>noDeadline")}
              value={goal["within"]}
              onChange={(value) => edit([["within"], value])}
            />
            <SelectField
              label={t("goals>since")}
              value={text(goal["since"])}
              options={[["", t("goals>start")], ...asOptions(namesOf(itemsOf(spec, "timeline")))]}
              onChange={(value) => edit([["since"], value || undefined])}
            />
          </>
        )}
        {mode === "Eventually" && (
          <DurationField
            label={t("goals>stable")}
            placeholder="0s"
            value={goal["stable"]}
            onChange={(value) => edit([["stable"], value])}
          />
        )}
      </Fields>
      <Fields>
        <TextField
          className="sm:col-span-2"
          label={t("goals>name")}
          value={text(goal["title"])}
          placeholder={goalTitle(name)}
          onChange={(value) => edit([["title"], value || undefined])}
        />
        {feedback >= 0 && (
          <TextField
            className="sm:col-span-2"
            label={t("goals>feedback")}
            value={text(itemsOf(goal, "unless")[feedback]?.["say"])}
            onChange={(value) => edit([["unless", feedback, "say"], value])}
          />
        )}
        <NumberField
          label={t("goals>points")}
          min={0}
          max={1_000}
          placeholder="1"
          value={goal["points"]}
          onChange={(value) => edit([["points"], value])}
        />
        {(mode === "Eventually" || "stage" in goal) && (
          <SelectField
            label={t("incident>stage")}
            value={text(goal["stage"])}
            options={[["", t("incident>none")], ...asOptions(stages)]}
            onChange={(value) => edit([["stage"], value || undefined])}
          />
        )}
      </Fields>
    </Section>
  )
}

interface ValueProps extends ModelProps {
  readonly kind: GoalKind
  readonly values: GoalValues
  /** `more` are further edits of the spec. */
  readonly change: (values: Partial<GoalValues>, more?: readonly Edit[]) => void
}

/** The fields for the values that a kind of goal has. */
function ValueFields(props: ValueProps): ReactNode {
  const { model, kind, values, change } = props
  const needs = needsOf[kind]
  return (
    <>
      {needs.includes("flow") && <FlowField {...props} />}
      {needs.includes("workload") && <WorkloadField {...props} />}
      {needs.includes("service") && <ServiceField {...props} />}
      {values.ratio !== "" && (
        <NumberField
          label={t("goals>ratio")}
          min={1}
          max={100}
          isWhole={false}
          value={percentOf(values.ratio)}
          onChange={(percent = 100) => change({ ratio: (percent / 100).toFixed(4).replace(/0{1,3}$/, "") })}
        />
      )}
      {kind === "fast" && (
        <DurationField label={t("goals>time")} value={values.time} onChange={(time = "") => change({ time })} />
      )}
      {values.count !== "" && (
        <NumberField
          label={t(kind === "nodes" ? "goals>nodes" : "goals>replicas")}
          min={1}
          max={5_000}
          value={values.count}
          onChange={(count) => change({ count: String(count) })}
        />
      )}
      {kind === "image" && (
        <TextField
          label={t("goals>image")}
          isCode
          suggestions={[...new Set(model.targets.images)]}
          parse={(typed) => (/^[\w./:@-]+$/.test(typed) ? typed : undefined)}
          expected={t("goals>imageExpected")}
          value={values.image}
          onChange={(image) => change({ image })}
        />
      )}
      {kind === "safeguards" && (
        <ChecksField
          label={t("goals>kept")}
          hint={t("goals>keptHint")}
          values={keptBeside(values.allowed)}
          options={safeguardNames.map((each) => [each, t(`goals>safeguards>${each}`)])}
          onChange={(kept) => change({ allowed: allowedBeside(kept as readonly Safeguard[]) })}
        />
      )}
    </>
  )
}

/** Choosing a destination that has no users yet adds them. */
function FlowField({ model: { spec, inventory }, values, change }: ValueProps): ReactNode {
  const unvisited = inventory.destinations.filter((each) => flowTo(spec, each).edits.length > 0)
  const keyOf = ({ fields }: Destination): string => `to ${destinationKey(fields)}`
  const choose = (value: string): void => {
    const destination = unvisited.find((each) => keyOf(each) === value)
    const { flow, edits } = destination ? flowTo(spec, destination) : { flow: value, edits: [] }
    change({ flow }, edits)
  }
  const flows = itemsOf(spec, "traffic").map(({ name, to, path }) => [text(name), text(to) + text(path)] as const)
  return (
    <SelectField
      label={t("goals>flow")}
      value={values.flow}
      options={[...flows, ...unvisited.map((each) => [keyOf(each), destinationLabel(each)] as const)]}
      onChange={choose}
    />
  )
}

function WorkloadField({ model: { inventory }, kind, values, change }: ValueProps): ReactNode {
  const keyOf = ({ kind: type, namespace = "", workload = "", selector }: Partial<GoalValues>): string =>
    kind === "connects" ? `${namespace}/${selector}` : `${type} ${qualified({ name: workload, namespace })}`
  const choices = inventory.workloads.map((workload) => ({ workload, key: keyOf(workloadValues(workload)) }))
  const choose = (key: string): void => {
    const { workload } = choices.find((each) => each.key === key) ?? {}
    if (workload) change({ ...workloadValues(workload), count: String(workload.replicas) })
  }
  return (
    <SelectField
      label={t(kind === "connects" ? "goals>from" : "goals>workload")}
      value={keyOf(values)}
      options={choices.map(({ key, workload }) => [key, qualified(workload)])}
      onChange={choose}
    />
  )
}

function ServiceField({ model: { inventory }, values, change }: ValueProps): ReactNode {
  const keyOf = ({ service: name = "", serviceNamespace: namespace = "", port }: Partial<GoalValues>): string =>
    `${qualified({ name, namespace })}:${port}`
  const choices = inventory.services.map(serviceValues)
  return (
    <SelectField
      label={t("goals>service")}
      value={keyOf(values)}
      options={asOptions(choices.map(keyOf))}
      onChange={(key) => change(choices.find((each) => keyOf(each) === key) ?? {})}
    />
  )
}
