import type { JsonObject } from "../../../core/base/json.ts"
import { runtimeNames } from "../../../core/base/runtime-names.ts"
import { useText } from "../../widgets/text.ts"
import { labelStyle, selectStyle } from "./setup-fields.tsx"

const choices = [...runtimeNames, "mixed"] as const

/** The topology's `runtimes`, unless the choice is the default. Blank machines have no runtime. */
export function runtimesOf(form: FormData): JsonObject {
  const choice = form.get("runtime")
  if (choice === "containerd" || form.get("setup") === "blank") return {}
  return { runtimes: runtimeNames.filter((name) => choice === "mixed" || choice === name) }
}

/** The New cluster dialog's choice of container runtime. */
export function RuntimeField() {
  const t = useText()
  return (
    <label className={`${labelStyle} col-span-2`}>
      {t("cluster>runtime")}
      <select name="runtime" defaultValue="containerd" className={selectStyle} data-testid="fresh-runtime">
        {choices.map((choice) => (
          <option key={choice} value={choice}>
            {t(`cluster>runtimes>${choice}`)}
          </option>
        ))}
      </select>
    </label>
  )
}
