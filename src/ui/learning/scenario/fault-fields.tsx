// The fields of a fault, derived from its entry in the fault registry and from what the cluster contains.
import type { ComponentType, ReactNode } from "react"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { text } from "../../../core/base/json-path.ts"
import { textOf } from "../../../messages/format.ts"
import type { MachineFacts } from "../../../worker/protocol/builder.ts"
import type { FaultFacts } from "../../../worker/protocol/lesson.ts"
import { useText } from "../../widgets/text.ts"
import {
  asOptions,
  ChecksField,
  DurationField,
  NumberField,
  SelectField,
  TextField,
} from "../../widgets/form-fields.tsx"

/** What faults can hit in a cluster. */
export interface FaultTargets {
  readonly machines: readonly MachineFacts[]
  readonly pods: readonly { readonly label: string; readonly namespace: string; readonly selector: string }[]
  readonly images: readonly string[]
  readonly containers: readonly string[]
}

export const faultName = (kind: string): string => textOf(`scenario>fault>${kind}`, { defaultValue: kind })

const unique = (values: readonly string[]): readonly string[] => [...new Set(values)].filter((value) => value !== "")
const textsOf = (value: Json | undefined): readonly string[] => (Array.isArray(value) ? value.map(String) : [])
const objectOf = (value: Json | undefined): JsonObject => (isObject(value) ? value : {})
const unlessEmpty = <T extends { readonly length: number }>(value: T): T | undefined =>
  value.length > 0 ? value : undefined

/** An object with a field set or removed; undefined if none is left. */
function withField(object: JsonObject, field: string, value: Json | undefined): JsonObject | undefined {
  const entries = Object.entries({ ...object, [field]: value }).filter(([, each]) => each !== undefined)
  return entries.length > 0 ? (Object.fromEntries(entries) as JsonObject) : undefined
}

const machinesFor = ({ roles }: FaultFacts, { machines }: FaultTargets): readonly MachineFacts[] =>
  roles.flatMap((role) => machines.filter((machine) => machine.role === role))

const podTarget = ({ namespace, selector }: FaultTargets["pods"][number]): JsonObject => ({
  ...(namespace !== "default" && { namespace }),
  selector,
})

/** A fault of this kind on the first target that suits it. */
export function newFault(facts: FaultFacts, targets: FaultTargets): JsonObject {
  const { kind } = facts
  const machines = machinesFor(facts, targets)
  const zone = unique(machines.map((machine) => machine.zone)).at(-1)
  const target = {
    nothing: undefined,
    machines: kind === "ZoneOutage" && zone ? { zones: [zone] } : machines[0] && { names: [machines[0].name] },
    images: targets.images.length > 0 ? { names: targets.images.slice(0, 1) } : undefined,
    pods: targets.pods[0] && podTarget(targets.pods[0]),
  }[facts.targets]
  if (kind === "GitPush") return { kind, with: { repository: "shop", message: "Update the release" } }
  return { kind, ...(target && { target }) }
}

export interface FaultFieldsProps {
  readonly facts: FaultFacts
  readonly targets: FaultTargets
  readonly fault: JsonObject
  readonly onChange: (path: readonly string[], value: Json | undefined) => void
}

/** The duration, target and settings, as cells of the enclosing `Fields`. */
export function FaultFields({
  Target,
  ...props
}: FaultFieldsProps & { readonly Target?: ComponentType<FaultFieldsProps> }): ReactNode {
  const t = useText()
  const { facts, fault, targets, onChange } = props
  const TargetFields = Target ?? (facts.targets === "pods" ? PodTarget : NamedTarget)
  return (
    <>
      {!facts.once && (
        <DurationField
          label={t("scenario>form>lasts")}
          value={fault["duration"]}
          placeholder={t("scenario>form>untilRepaired")}
          onChange={(value) => onChange(["duration"], value)}
        />
      )}
      <TargetFields {...props} />
      {Object.entries(facts.settings).map(([name, schema]) => (
        <Setting
          key={`${facts.kind} ${name}`}
          name={name}
          schema={objectOf(schema)}
          isRequired={facts.required.includes(name)}
          targets={targets}
          value={objectOf(fault["with"])[name]}
          onChange={(value) => onChange(["with", name], value)}
        />
      ))}
    </>
  )
}

/** Applies a change that `FaultFields` reports. */
export function changedFault(
  fault: JsonObject,
  [field = "", ...rest]: readonly string[],
  value: Json | undefined,
): JsonObject {
  const inner = rest.length === 0 ? value : changedFault(objectOf(fault[field]), rest, value)
  return withField(fault, field, isObject(inner) && Object.keys(inner).length === 0 ? undefined : inner) ?? {}
}

function Count({ fault, onChange }: FaultFieldsProps): ReactNode {
  const t = useText()
  const target = objectOf(fault["target"])
  const field = "percent" in target ? "percent" : "count"
  return (
    <NumberField
      label={t(`scenario>form>${field}`)}
      min={1}
      max={field === "count" ? 1_000 : 100}
      placeholder={t("scenario>form>all")}
      value={target[field]}
      onChange={(value) => onChange(["target", field], value)}
    />
  )
}

function PodTarget(props: FaultFieldsProps): ReactNode {
  const { fault, targets, onChange } = props
  return (
    <>
      <PodFields
        targets={targets}
        target={objectOf(fault["target"])}
        onChange={(target) => onChange(["target"], target)}
      />
      <Count {...props} />
    </>
  )
}

interface PodProps {
  readonly targets: FaultTargets
  readonly target: JsonObject
  readonly onChange: (target: JsonObject) => void
}

/** Chooses Pods by their workload, or by a selector and a namespace. */
export function PodFields({ targets, target, onChange }: PodProps): ReactNode {
  const t = useText()
  const set = (field: string, value: string): void => onChange(withField(target, field, unlessEmpty(value)) ?? {})
  const keyOf = ({ namespace = "default", selector }: JsonObject): string => `${text(namespace)}/${text(selector)}`
  const choose = (key: string): void => {
    const chosen = targets.pods.find((pods) => keyOf(pods) === key)
    const { namespace: _namespace, names: _names, ...rest } = target
    if (chosen) onChange({ ...rest, ...podTarget(chosen) })
  }
  const isListed = targets.pods.some((pods) => keyOf(pods) === keyOf(target))
  const options = targets.pods.map((pods) => [keyOf(pods), pods.label] as const)
  return (
    <>
      <SelectField
        label={t("scenario>form>pods")}
        value={isListed ? keyOf(target) : ""}
        options={
          isListed
            ? options
            : [
                [
                  "",
                  t(
                    "image" in target && !("selector" in target)
                      ? "scenario>form>anyWorkload"
                      : "scenario>form>otherPods",
                  ),
                ],
                ...options,
              ]
        }
        onChange={choose}
      />
      <TextField
        label={t("scenario>form>selector")}
        isCode
        value={text(target["selector"])}
        onChange={(value) => set("selector", value)}
      />
      <TextField
        label={t("scenario>form>namespace")}
        placeholder="default"
        value={text(target["namespace"])}
        suggestions={unique(targets.pods.map(({ namespace }) => namespace))}
        onChange={(value) => set("namespace", value)}
      />
    </>
  )
}

/** Machines, zones or images. */
export function NamedTarget(props: FaultFieldsProps): ReactNode {
  const t = useText()
  const { facts, fault, targets, onChange } = props
  const target = objectOf(fault["target"])
  const machines = machinesFor(facts, targets)
  if (facts.targets === "nothing" && machines.length < 2 && !("target" in fault)) return null
  const isOfZones = !("names" in target) && (facts.kind === "ZoneOutage" || "zones" in target)
  const field = isOfZones ? "zones" : "names"
  const kind = facts.targets === "images" ? "images" : isOfZones ? "zones" : "machines"
  const options = {
    images: targets.images,
    zones: machines.map(({ zone }) => zone),
    machines: machines.map(({ name }) => name),
  }[kind]
  const hint =
    options.length === 0
      ? t("scenario>form>noTargets")
      : facts.targets === "nothing"
        ? t("scenario>form>optionalTarget")
        : undefined
  return (
    <>
      <ChecksField
        label={t(`scenario>form>${kind}`)}
        hint={hint}
        values={textsOf(target[field])}
        options={asOptions(unique(options))}
        onChange={(values) => onChange(["target", field], unlessEmpty(values))}
      />
      {kind === "machines" && <Count {...props} />}
    </>
  )
}

interface SettingProps {
  readonly name: string
  readonly schema: JsonObject
  readonly isRequired: boolean
  readonly targets: FaultTargets
  readonly value: Json | undefined
  readonly onChange: (value: Json | undefined) => void
}

/** The control for one setting, chosen by its JSON Schema. */
function Setting({ name, schema, isRequired, targets, value, onChange }: SettingProps): ReactNode {
  const t = useText()
  const label = textOf(`scenario>setting>${name}`, { defaultValue: name })
  const [about = "", fallback = t(name === "container" ? "scenario>form>all" : "scenario>form>default")] = text(
    schema["description"],
  ).split(/\.? Default: /)
  // A mapping, such as the files of a commit, is edited in the YAML.
  if (schema["type"] === "object") return null
  const placeholder = isRequired ? undefined : fallback
  const isList = schema["type"] === "array"
  const item = isList ? objectOf(schema["items"]) : schema
  const listed = schema["type"] === "boolean" ? ["true", "false"] : textsOf(item["enum"])
  if (isList && (listed.length > 0 || name === "to")) {
    const machines = targets.machines.filter(({ zone }) => zone !== "")
    const choices =
      listed.length > 0 ? listed : unique([...machines.map((each) => each.name), ...machines.map(({ zone }) => zone)])
    return (
      <ChecksField
        label={t("scenario>form>unlessChosen", { label })}
        values={textsOf(value)}
        options={asOptions(choices)}
        onChange={(values) => onChange(unlessEmpty(values))}
      />
    )
  }
  if (listed.length > 0) {
    const choose = (choice: string): void =>
      onChange(choice === "" ? undefined : schema["type"] === "boolean" ? choice === "true" : choice)
    return (
      <SelectField
        label={label}
        value={typeof value === "boolean" ? String(value) : text(value)}
        options={[
          ["", fallback === t("scenario>form>default") ? fallback : t("scenario>form>defaultIs", { value: fallback })],
          ...asOptions(listed),
        ]}
        onChange={choose}
      />
    )
  }
  if (schema["type"] === "integer")
    return (
      <NumberField
        label={label}
        placeholder={placeholder}
        min={Number(schema["minimum"])}
        max={Number(schema["maximum"])}
        value={value}
        onChange={onChange}
      />
    )
  const pattern = new RegExp(text(item["pattern"]))
  if (!isList && pattern.test("1m30s") && !pattern.test("a") && !pattern.test("1"))
    return (
      <DurationField
        label={label}
        placeholder={placeholder}
        isSigned={pattern.test("-1s")}
        value={value}
        onChange={onChange}
      />
    )
  const suggestions: Readonly<Record<string, readonly string[]>> = {
    container: targets.containers,
    peers: targets.pods.map(({ selector }) => selector),
    peerNamespace: targets.pods.map(({ namespace }) => namespace),
  }
  return (
    <TextField
      label={label}
      className={isList ? "col-span-full" : ""}
      hint={isList ? t("scenario>form>list", { about: about && `${about}.` }) : undefined}
      placeholder={placeholder}
      suggestions={suggestions[name] && unique(suggestions[name])}
      value={isList ? textsOf(value).join(", ") : text(value)}
      onChange={(typed) => onChange(unlessEmpty(isList ? unique(typed.split(/[\s,]+/)) : typed))}
    />
  )
}
