import type { ReactNode } from "react"
import type { JsonObject } from "../../../core/base/json.ts"
import { text } from "../../../core/base/json-path.ts"
import { asOptions, DurationField, Fields, NumberField, SelectField, TextField } from "../../widgets/form-fields.tsx"
import { t } from "./builder-text.ts"
import {
  alertAddition,
  alertKinds,
  alertRenaming,
  canAddAlert,
  whenFiring,
  type AlertKind,
} from "./incident-additions.ts"
import type { ModelProps } from "./model.ts"
import { Card, Cards, RemoveButton, Section } from "./parts.tsx"
import { editSpec, itemsOf, namesOf } from "./spec.ts"

export function IncidentTab({ model: { spec } }: ModelProps): ReactNode {
  const alerts = itemsOf(spec, "alerts")
  const openings = namesOf(alerts).map((name) => [whenFiring(name), t("incident>whenFiring", { name })] as const)
  return (
    <>
      <Section title={t("incident>title")} about={t("incident>about")}>
        <div className="grid items-start gap-3 sm:grid-cols-3">
          <DurationField
            label={t("incident>past")}
            hint={t("incident>pastHint")}
            placeholder={t("incident>none")}
            value={spec["past"]}
            onChange={(value) => editSpec([["past"], value])}
          />
          <SelectField
            label={t("incident>opens")}
            hint={t("incident>opensHint")}
            value={text(spec["openWhen"])}
            options={[["", t("incident>atOnce")], ...openings]}
            onChange={(value) => editSpec([["openWhen"], value || undefined])}
          />
          <NumberField
            label={t("incident>outageCost")}
            hint={t("incident>outageCostHint")}
            min={0}
            max={1_000}
            placeholder="0"
            value={spec["outageCost"]}
            onChange={(value) => editSpec([["outageCost"], value])}
          />
        </div>
      </Section>
      <Section title={t("incident>alerts")} about={t("incident>alertsAbout")}>
        <Cards>
          {(Object.keys(alertKinds) as AlertKind[]).map((kind) => (
            <Card
              key={kind}
              name={t(`incident>kinds>${kind}`)}
              about={t(canAddAlert(kind, spec) ? `incident>how>${kind}` : "incident>needsUsers")}
              disabled={!canAddAlert(kind, spec)}
              onClick={() => editSpec(...alertAddition(kind, spec))}
            />
          ))}
        </Cards>
        {alerts.map((alert, i) => (
          <AlertFields key={i} spec={spec} alert={alert} index={i} />
        ))}
      </Section>
    </>
  )
}

interface AlertProps {
  readonly spec: JsonObject
  readonly alert: JsonObject
  readonly index: number
}

function AlertFields({ spec, alert, index }: AlertProps): ReactNode {
  const name = text(alert["name"])
  const others = namesOf(itemsOf(spec, "alerts")).toSpliced(index, 1)
  const set = (field: string, value: string | undefined): void =>
    editSpec([["alerts", index, field], value || undefined])
  return (
    <fieldset aria-label={name} className="grid min-w-0 grid-cols-[1fr_auto] gap-3 border-t border-line pt-2">
      <Fields>
        <TextField
          className="sm:col-span-2"
          label={t("incident>name")}
          parse={(typed) => (/^[A-Za-z]\w*$/.test(typed) && !others.includes(typed) ? typed : undefined)}
          expected={t("incident>nameExpected")}
          value={name}
          onChange={(value) => editSpec(...alertRenaming(spec, index, value))}
        />
        <DurationField
          label={t("incident>for")}
          placeholder="0s"
          value={alert["for"]}
          onChange={(value) => set("for", value)}
        />
        <SelectField
          label={t("incident>severity")}
          value={text(alert["severity"] ?? "critical")}
          options={asOptions(["critical", "warning", "info"])}
          onChange={(value) => set("severity", value)}
        />
        <TextField
          className="col-span-full"
          label={t("incident>expr")}
          isCode
          rows={2}
          value={text(alert["expr"])}
          onChange={(value) => set("expr", value)}
        />
        <TextField
          className="col-span-full"
          label={t("incident>summary")}
          value={text(alert["summary"])}
          onChange={(value) => set("summary", value)}
        />
      </Fields>
      <RemoveButton name={name} className="mt-5" onRemove={() => editSpec(...alertRenaming(spec, index, undefined))} />
    </fieldset>
  )
}
