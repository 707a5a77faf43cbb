import type { ReactNode } from "react"
import { textAt } from "../../../core/base/json-path.ts"
import { SelectField, TextField } from "../../widgets/form-fields.tsx"
import { t } from "./builder-text.ts"
import { qualified } from "./inventory.ts"
import type { ModelProps } from "./model.ts"
import { defectEdits, defectKinds, defectsOf, releaseEdits, releasesOf, type Release } from "./release.ts"
import { editSpec, itemsOf } from "./spec.ts"

const keyOf = ({ object, namespace, container }: Release): string =>
  `${qualified({ name: object.replace(/.*\//, ""), namespace })} (${container})`

export function ReleaseFields({
  model: { spec, inventory },
  release,
  index,
}: ModelProps & { readonly release: Release; readonly index: number }): ReactNode {
  const choices = releasesOf(inventory.workloads)
  const defect = itemsOf(spec, "timeline")[defectsOf(spec, index)[0] ?? -1]
  const change = (to: Release = release): void => editSpec(...releaseEdits(spec, index, to))
  return (
    <>
      <SelectField
        label={t("faults>release>workload")}
        value={keyOf(release)}
        options={choices.map((each) => [keyOf(each), keyOf(each)])}
        onChange={(key) => change(choices.find((each) => keyOf(each) === key))}
      />
      <TextField
        className="sm:col-span-2"
        label={t("faults>release>image")}
        isCode
        parse={(typed) => (/^[\w./:@-]+$/.test(typed) ? typed : undefined)}
        expected={t("goals>imageExpected")}
        value={release.image}
        onChange={(image) => change({ ...release, image })}
      />
      <SelectField
        className="col-span-full"
        label={t("faults>release>defect")}
        hint={
          defect ? t("faults>release>defectHint", { step: textAt(defect, "name") }) : t("faults>release>noDefectHint")
        }
        value={textAt(defect, "fault", "kind")}
        options={[
          ...defectKinds.map((kind) => [kind, t(`faults>release>defects>${kind}`)] as const),
          ["", t("faults>release>noDefect")],
        ]}
        onChange={(value) =>
          editSpec(
            ...defectEdits(
              spec,
              index,
              release,
              defectKinds.find((kind) => kind === value),
            ),
          )
        }
      />
    </>
  )
}
