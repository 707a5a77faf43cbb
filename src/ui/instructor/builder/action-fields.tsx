// The fields of a step's `do`, in the scenario and in its solution.
import type { ReactNode } from "react"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { text, textAt } from "../../../core/base/json-path.ts"
import { asOptions, NumberField, SelectField, TextField } from "../../widgets/form-fields.tsx"
import { t } from "./builder-text.ts"
import type { ModelProps } from "./model.ts"
import { itemsOf, namesOf } from "./spec.ts"
import type { Edit } from "./yaml-edit.ts"
import { ApplyFields } from "./apply-fields.tsx"

interface Props {
  readonly action: JsonObject
  /** Its paths start below `do`. */
  readonly edit: (...edits: readonly Edit[]) => void
}

/** The command line of a `run` or `kubectl` action. */
export function commandOf({ run, kubectl }: JsonObject): string | undefined {
  if (kubectl !== undefined) return `kubectl ${text(kubectl)}`
  return run === undefined ? undefined : isObject(run) ? text(run["line"]) : text(run)
}

/** Only a `kubectl` action fills in `{{ expressions }}`, so it stays one for as long as it begins with kubectl. */
function commandEdits({ run, kubectl }: JsonObject, line: string): readonly Edit[] {
  if (kubectl === undefined) return [[isObject(run) ? ["run", "line"] : ["run"], line]]
  return line.startsWith("kubectl ")
    ? [[["kubectl"], line.slice("kubectl ".length)]]
    : [
        [["run"], line],
        [["kubectl"], undefined],
      ]
}

export function CommandField({
  action,
  edit,
  label,
  hint,
}: Props & { readonly label: string; readonly hint?: string | undefined }): ReactNode {
  const line = commandOf(action) ?? ""
  const rows = Math.min(
    6,
    line.split("\n").reduce((total, each) => total + Math.ceil((each.length + 1) / 90), 0),
  )
  return (
    <TextField
      className="col-span-full"
      label={label}
      hint={hint}
      isCode
      rows={rows}
      value={line}
      onChange={(value) => edit(...commandEdits(action, value))}
    />
  )
}

export function ActionFields({ model, action, edit }: Props & ModelProps): ReactNode {
  const line = commandOf(action)
  if (line !== undefined) {
    const machines = model.targets.machines.filter(({ role }) => /^(worker|control-plane|etcd)$/.test(role))
    const moveTo = (node: string): void =>
      isObject(action["run"])
        ? edit([["run", "node"], node || undefined])
        : edit([["run"], { node, line }], [["kubectl"], undefined])
    return (
      <>
        <SelectField
          label={t("faults>on")}
          value={textAt(action, "run", "node")}
          options={[["", t("faults>laptop")], ...asOptions(machines.map(({ name }) => name))]}
          onChange={moveTo}
        />
        <CommandField label={t("faults>command")} action={action} edit={edit} />
      </>
    )
  }
  if (typeof action["apply"] === "string") return <ApplyFields model={model} file={action["apply"]} />
  if ("say" in action)
    return (
      <TextField
        className="col-span-full"
        label={t("faults>message")}
        rows={2}
        value={text(action["say"])}
        onChange={(value) => edit([["say"], value])}
      />
    )
  const { traffic } = action
  if (isObject(traffic))
    return (
      <>
        <SelectField
          label={t("faults>flow")}
          value={text(traffic["name"])}
          options={asOptions(namesOf(itemsOf(model.spec, "traffic")))}
          onChange={(value) => edit([["traffic", "name"], value])}
        />
        <NumberField
          label={t("cluster>rps")}
          min={0}
          max={20_000}
          value={traffic["rps"]}
          onChange={(value) => edit([["traffic", "rps"], value])}
        />
      </>
    )
  return <p className="col-span-full text-small text-muted">{t("faults>inYaml")}</p>
}
