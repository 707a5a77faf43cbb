import type { ReactNode } from "react"
import type { JsonObject } from "../../../core/base/json.ts"
import { text } from "../../../core/base/json-path.ts"
import { methods, takesBody } from "../../../worker/protocol/traffic.ts"
import { NumberField, SelectField, TextField } from "../../widgets/form-fields.tsx"
import { addonEdits, flowTo } from "./additions.ts"
import { t } from "./builder-text.ts"
import { destinationKey, type Destination } from "./inventory.ts"
import type { ModelProps } from "./model.ts"
import { AddButton, RemoveButton, Section } from "./parts.tsx"
import { editSpec, itemsOf, under } from "./spec.ts"

export const destinationLabel = ({ way, name }: Destination): string => t(`cluster>ways>${way}`, { name })

export function TrafficSection({ model }: ModelProps): ReactNode {
  const { spec, inventory } = model
  const addition = inventory.destinations.map((each) => flowTo(spec, each).edits).find((edits) => edits.length > 0)
  return (
    <Section
      title={t("cluster>traffic")}
      about={t("cluster>trafficAbout")}
      controls={
        <AddButton disabled={!addition} onClick={() => editSpec(...(addition ?? []))}>
          {t("cluster>addTraffic")}
        </AddButton>
      }
    >
      {itemsOf(spec, "traffic").map((flow, i) => (
        <FlowFields key={i} model={model} flow={flow} index={i} />
      ))}
    </Section>
  )
}

function FlowFields({
  model: { spec, inventory },
  flow,
  index,
}: ModelProps & { readonly flow: JsonObject; readonly index: number }): ReactNode {
  const { name, to, rps, host, path, body } = flow
  const method = text(flow["method"]) || (body === undefined ? "GET" : "POST")
  const isRouted = /^(ingress|gateway)\//.test(text(to))
  const set = (field: string, value: string | number | undefined): void =>
    editSpec([["traffic", index, field], value || undefined])
  const choose = (key: string): void => {
    const chosen = inventory.destinations.find(({ fields }) => destinationKey(fields) === key)
    if (!chosen) return
    const edits = under(
      ["traffic", index],
      [
        [["to"], chosen.fields.to],
        [["from"], chosen.fields.from],
        [["host"], undefined],
      ],
    )
    editSpec(...edits, ...addonEdits(spec, [chosen]))
  }
  const chooseMethod = (chosen: string): void =>
    editSpec(
      [["traffic", index, "method"], chosen === "GET" ? undefined : chosen],
      [["traffic", index, "body"], takesBody(chosen) ? body : undefined],
    )
  // Without its body, a flow that names no method would go back to GET, and the field would vanish while it is edited.
  const setBody = (value: string): void =>
    editSpec([["traffic", index, "method"], method], [["traffic", index, "body"], value || undefined])
  return (
    <fieldset aria-label={text(name)} className="flex min-w-0 flex-wrap gap-3">
      <SelectField
        className="flex-[2_1_14rem]"
        label={t("cluster>destination")}
        value={destinationKey(flow)}
        options={inventory.destinations.map((each) => [destinationKey(each.fields), destinationLabel(each)])}
        onChange={choose}
      />
      {(isRouted || host !== undefined) && (
        <TextField
          className="flex-[1_1_8rem]"
          label={t("cluster>host")}
          placeholder={t("cluster>fromRules")}
          value={text(host)}
          onChange={(value) => set("host", value)}
        />
      )}
      <SelectField
        className="w-28"
        label={t("cluster>method")}
        value={method}
        options={methods.map((each) => [each, each])}
        onChange={chooseMethod}
      />
      <TextField
        className="flex-[1_1_6rem]"
        label={t("cluster>path")}
        placeholder={isRouted ? t("cluster>fromRules") : "/"}
        value={text(path)}
        onChange={(value) => set("path", value)}
      />
      {takesBody(method) && (
        <TextField
          className="flex-[2_1_10rem]"
          label={t("cluster>body")}
          placeholder={t("cluster>bodyHint")}
          value={text(body)}
          onChange={setBody}
        />
      )}
      <NumberField
        className="w-32"
        label={t("cluster>rps")}
        min={1}
        max={1_000}
        value={rps}
        onChange={(value) => set("rps", value)}
      />
      <RemoveButton name={text(name)} className="mt-5" onRemove={() => editSpec([["traffic", index], undefined])} />
    </fieldset>
  )
}
