import { Activity, FileText, MessageSquare, Rocket, SquareTerminal, Wrench } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { JsonObject } from "../../../core/base/json.ts"
import { text, textAt } from "../../../core/base/json-path.ts"
import { textOf } from "../../../messages/format.ts"
import { FaultFields, faultName, newFault } from "../../learning/scenario/fault-fields.tsx"
import { DurationField, Fields, SelectField, TextField } from "../../widgets/form-fields.tsx"
import { ActionFields } from "./action-fields.tsx"
import { stepAddition } from "./additions.ts"
import { t } from "./builder-text.ts"
import type { Model, ModelProps } from "./model.ts"
import { Card, Cards, focusForm, NameField, RemoveButton, Section, type CardProps } from "./parts.tsx"
import { durationText, editSpec, itemsOf, namesOf, objectOf, references, removeItem, secondsOf, under } from "./spec.ts"
import { editManifest, useView, closeStepForm, openAddedStep } from "./view-store.ts"
import type { Edit } from "./yaml-edit.ts"
import { ReleaseFields } from "./release-fields.tsx"
import { readRelease, releaseAddition, releasesOf } from "./release.ts"
import { addApplyStep } from "./sources.ts"
import type { FaultFacts } from "../../../worker/protocol/lesson.ts"
import { imageCommit } from "./incident-additions.ts"
import { canHitNodeOfPods, MachineTarget } from "./machine-target.tsx"
import { StartFields } from "./start-fields.tsx"

export function FaultsTab({ model }: ModelProps): ReactNode {
  const index = useView(({ step }) => step) ?? -1
  const step = itemsOf(model.spec, "timeline")[index]
  return step ? <StepForm key={index} model={model} step={step} index={index} /> : <StepChoices model={model} />
}

const mechanismOf = (kind: string): string => textOf(`builder>mechanisms>${kind}`, { defaultValue: "" })

interface Choice extends Pick<CardProps, "icon" | "name" | "about" | "disabled"> {
  readonly group: (typeof groups)[number]
  readonly id: string
  readonly add: (at: string) => void
}

const groups = ["actions", "machines", "pods", "nothing"] as const

function groupOf({ kind, targets }: FaultFacts): Choice["group"] {
  if (kind === "GitPush") return "actions"
  return targets === "images" ? "nothing" : targets
}

function choicesOf({ spec, inventory, faults, targets }: Model): readonly Choice[] {
  const [workload] = inventory.workloads
  const [flow] = namesOf(itemsOf(spec, "traffic"))
  const [release] = releasesOf(inventory.workloads)
  const run = workload
    ? `kubectl ${workload.namespace === "default" ? "" : `-n ${workload.namespace} `}delete ${workload.kind.toLowerCase()}/${workload.name}`
    : "kubectl cordon node-1"
  const step =
    (name: string, fields: JsonObject) =>
    (at: string): void =>
      editSpec(stepAddition(spec, name, at, fields))
  const action = (
    id: "release" | "apply" | "drain" | "run" | "traffic" | "say",
    icon: Choice["icon"] & {},
    add: Choice["add"],
  ): Choice => ({
    group: "actions",
    id,
    icon,
    name: t(`faults>actions>${id}`),
    about: t(`faults>actions>${id}Hint`),
    add,
  })
  return [
    {
      ...action("release", Rocket, (at) => release && editSpec(...releaseAddition(spec, at, release))),
      disabled: !release,
    },
    action("apply", FileText, (at) => editManifest(addApplyStep(at))),
    action("drain", Wrench, step("drain", { do: { run: "kubectl drain node-1 --ignore-daemonsets" } })),
    action("run", SquareTerminal, step("change", { do: { run } })),
    {
      ...action("traffic", Activity, step("rush", { do: { traffic: { name: flow ?? "", rps: 50 } } })),
      disabled: flow === undefined,
    },
    action("say", MessageSquare, step("message", { do: { say: t("faults>sampleMessage") } })),
    ...faults.map((facts) => ({
      group: groupOf(facts),
      id: facts.kind,
      name: faultName(facts.kind),
      about: mechanismOf(facts.kind),
      add: step(facts.kind, {
        fault: (facts.kind === "GitPush" && imageCommit(spec, inventory)) || newFault(facts, targets),
      }),
    })),
  ]
}

function StepChoices({ model }: ModelProps): ReactNode {
  const [query, setQuery] = useState("")
  const steps = itemsOf(model.spec, "timeline")
  const at = durationText(
    useView(({ addAt }) => addAt) ?? 30 + Math.max(0, ...steps.map((step) => Math.round(secondsOf(step["at"]) ?? 0))),
  )
  const words = query.toLowerCase().split(/\s+/)
  const choices = choicesOf(model).filter(({ id, name, about }) =>
    words.every((word) => `${id} ${name} ${about}`.toLowerCase().includes(word)),
  )
  const add = (choice: Choice): void => {
    focusForm()
    choice.add(at)
    openAddedStep(steps.length)
  }
  const search = (
    <input
      type="search"
      aria-label={t("faults>search")}
      placeholder={t("faults>search")}
      value={query}
      onChange={({ currentTarget }) => setQuery(currentTarget.value)}
      className="h-7 w-52 min-w-0 rounded-card border border-line-strong bg-canvas px-2 placeholder:text-muted"
    />
  )
  return (
    <Section title={t("faults>title", { time: at })} controls={search}>
      {choices.length === 0 && <p className="text-muted">{t("faults>noMatch")}</p>}
      {groups.map((group) => {
        const members = choices.filter((choice) => choice.group === group)
        return (
          members.length > 0 && (
            <div key={group} className="grid gap-1">
              <h3 className="text-small font-medium text-muted">{t(`faults>groups>${group}`)}</h3>
              <Cards>
                {members.map((choice) => (
                  <Card
                    key={choice.id}
                    {...(choice.icon && { icon: choice.icon })}
                    name={choice.name}
                    about={choice.about}
                    disabled={choice.disabled}
                    onClick={() => add(choice)}
                  />
                ))}
              </Cards>
            </div>
          )
        )
      })}
    </Section>
  )
}

/** What a step does, in a few words. */
export function stepTitle(step: JsonObject): string {
  const action = objectOf(step["do"])
  if ("fault" in step) return faultName(textAt(step, "fault", "kind"))
  if (readRelease(action)) return t("faults>actions>release")
  if ("apply" in action) return t("faults>actions>apply")
  if ("run" in action || "kubectl" in action) return t("faults>actions>run")
  return "say" in action
    ? t("faults>actions>say")
    : "traffic" in action
      ? t("faults>actions>traffic")
      : (Object.keys(action)[0] ?? "")
}

/** Examples of repairs that end a fault. */
const endConditions = ({ inventory }: Model): readonly string[] => [
  ...inventory.workloads.map(
    ({ kind, name, namespace, replicas }) => `workload('${kind}', '${name}', '${namespace}').ready > ${replicas}`,
  ),
  "node('node-1').unschedulable",
]

function StepForm({
  model,
  step,
  index,
}: ModelProps & { readonly step: JsonObject; readonly index: number }): ReactNode {
  const { spec, faults, targets } = model
  const [name, kind] = [text(step["name"]), textAt(step, "fault", "kind")]
  const names = namesOf(itemsOf(spec, "timeline"))
  const release = readRelease(objectOf(step["do"]))
  const facts = faults.find((each) => each.kind === kind)
  const edit = (...edits: readonly Edit[]): void => editSpec(...under(["timeline", index], edits))
  const remove = (): void => {
    removeItem(spec, "timeline", index)
    closeStepForm()
  }
  return (
    <Section
      title={stepTitle(step)}
      about={kind && mechanismOf(kind)}
      controls={<RemoveButton name={name} onRemove={remove} />}
    >
      <Fields>
        <StartFields model={model} step={step} index={index} />
        {facts && (
          <FaultFields
            facts={facts}
            targets={targets}
            fault={objectOf(step["fault"])}
            {...(canHitNodeOfPods(facts) && { Target: MachineTarget })}
            onChange={(path, value) => edit([["fault", ...path], value])}
          />
        )}
        {facts?.targets === "pods" && (
          <TextField
            className="sm:col-span-2"
            label={t("faults>image")}
            placeholder={t("faults>anyImage")}
            isCode
            suggestions={[...new Set(targets.images)]}
            value={textAt(step, "fault", "target", "image")}
            onChange={(value) => edit([["fault", "target", "image"], value || undefined])}
          />
        )}
        {facts && !facts.once && (
          <TextField
            className="sm:col-span-2"
            label={t("faults>until")}
            placeholder={t("faults>noCondition")}
            isCode
            suggestions={endConditions(model)}
            value={textAt(step, "fault", "until")}
            onChange={(value) => edit([["fault", "until"], value || undefined])}
          />
        )}
        {release && <ReleaseFields model={model} release={release} index={index} />}
        {"do" in step && !release && (
          <ActionFields
            model={model}
            action={objectOf(step["do"])}
            edit={(...edits) => edit(...under(["do"], edits))}
          />
        )}
      </Fields>
      <Fields>
        <NameField
          label={t("faults>name")}
          value={name}
          taken={names.toSpliced(index, 1)}
          onChange={(value) =>
            editSpec([["timeline", index, "name"], value], ...references(spec, "timeline", name, value))
          }
        />
        <DurationField
          label={t("faults>every")}
          placeholder={t("faults>once")}
          value={step["every"]}
          onChange={(value) => edit([["every"], value])}
        />
        {model.isExperiment ? (
          <TextField
            label={t("figure>stepTitle")}
            value={text(step["title"])}
            onChange={(value) => edit([["title"], value || undefined])}
          />
        ) : (
          <SelectField
            label={t("faults>reveal")}
            value={text(step["reveal"] ?? "Always")}
            options={(["Always", "OnGoal", "Never"] as const).map((each) => [each, t(`faults>reveals>${each}`)])}
            onChange={(value) => edit([["reveal"], value])}
          />
        )}
      </Fields>
    </Section>
  )
}
