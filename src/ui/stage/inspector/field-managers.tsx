import { useMemo } from "react"
import type { JsonObject } from "../../../core/base/json.ts"
import { useText } from "../../widgets/text.ts"
import { ownedFields } from "./owned-fields.ts"
import { Section } from "../../widgets/section.tsx"

/** Lists of at most this many fields start expanded. */
const shortListMax = 3

/** The field managers of an object and their fields, from `metadata.managedFields`. */
export function FieldManagers({ object }: { readonly object: JsonObject }) {
  const t = useText()
  const owners = useMemo(() => ownedFields(object), [object])
  if (owners.length === 0) return null
  return (
    <Section title={t("inspector>fieldManagers")}>
      <ul className="divide-y divide-line rounded-card border border-line bg-canvas" data-testid="field-managers">
        {owners.map(({ id, manager, operation, subresource, paths }) => (
          <li key={id}>
            <details open={paths.length <= shortListMax} className="px-2.5 py-1.5">
              <summary className="cursor-pointer">
                <span className="font-medium wrap-anywhere">{manager}</span>{" "}
                <span className="text-small text-muted">
                  {subresource === "" ? operation : `${operation} /${subresource}`}
                  {" · "}
                  {t("inspector>fieldCount", { count: paths.length })}
                </span>
              </summary>
              <ul translate="no" className="mt-1 font-mono text-small">
                {paths.map((path) => (
                  <li key={path} className="wrap-anywhere">
                    {path}
                  </li>
                ))}
              </ul>
            </details>
          </li>
        ))}
      </ul>
    </Section>
  )
}
