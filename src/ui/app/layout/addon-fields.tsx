import type { ReactNode } from "react"
import { optionalAddonNames } from "../../../core/base/addons.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { useText } from "../../widgets/text.ts"

export function addonsIn(form: FormData): JsonObject {
  const addons = optionalAddonNames.filter((name) => form.has(name))
  return addons.length > 0 ? { addons } : {}
}

/** The optional add-ons of a new cluster. A manual setup has no cluster yet to install them in. */
export function AddonFields({ isManual }: { readonly isManual: boolean }): ReactNode {
  const t = useText()
  return (
    <fieldset disabled={isManual} className="col-span-2 flex flex-wrap gap-x-4 text-small disabled:opacity-60">
      <legend className="text-muted">{t("cluster>addons>label")}</legend>
      {optionalAddonNames.map((name) => (
        <label key={name} className="flex min-h-6 items-center gap-1.5">
          <input type="checkbox" name={name} className="accent-accent" data-testid={`fresh-${name}`} />
          {t(`cluster>addons>${name}`)}
        </label>
      ))}
    </fieldset>
  )
}
