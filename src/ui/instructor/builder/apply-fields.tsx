import { PenLine } from "lucide-react"
import { useMemo, type ReactNode } from "react"
import { stringify } from "yaml"
import { nameOf, text } from "../../../core/base/json-path.ts"
import { Button } from "../../widgets/button.tsx"
import { SelectField } from "../../widgets/form-fields.tsx"
import { t } from "./builder-text.ts"
import { changeDraft } from "./draft-store.ts"
import { manifestOf, objectsIn } from "./inventory.ts"
import type { ModelProps } from "./model.ts"
import { listOf } from "./spec.ts"
import { editManifest } from "./view-store.ts"

/** The fields of a step that applies the manifest in `file`. */
export function ApplyFields({ model: { spec, draft }, file }: ModelProps & { readonly file: string }): ReactNode {
  const setup = listOf(spec["manifests"])
    .map((entry) => manifestOf(entry, draft.manifests).text)
    .join("\n---\n")
  const objects = useMemo(() => objectsIn(setup), [setup])
  const copy = (index: string): void => {
    const documents = [
      manifestOf(file, draft.manifests).text.trimEnd(),
      stringify(objects[Number(index)], { indentSeq: false, compat: "yaml-1.1" }),
    ]
    changeDraft({ manifests: { ...draft.manifests, [file]: documents.filter(Boolean).join("\n---\n") } })
    editManifest(file)
  }
  return (
    <>
      <SelectField
        className="sm:col-span-2"
        label={t("faults>apply>copy")}
        hint={t("faults>apply>hint", { file })}
        value=""
        options={[
          ["", t("faults>apply>choose")],
          ...objects.map((each, i) => [String(i), `${text(each["kind"])} ${nameOf(each)}`] as const),
        ]}
        onChange={copy}
      />
      <Button variant="secondary" icon={PenLine} className="mt-5 self-start" onClick={() => editManifest(file)}>
        {t("cluster>edit", { name: file })}
      </Button>
    </>
  )
}
