import type { ReactNode } from "react"
import type { JsonObject } from "../../../core/base/json.ts"
import { useText } from "../../widgets/text.ts"
import { labelStyle, selectStyle } from "./setup-fields.tsx"

const choices = ["kindnet", "flannel"] as const

/** The topology's `podNetwork`, unless the choice is the default. */
export const podNetworkIn = (form: FormData): JsonObject =>
  form.get("podNetwork") === "flannel" ? { podNetwork: "flannel" } : {}

/** The New cluster dialog's choice of Pod network. With a manual setup, the learner installs one. */
export function PodNetworkField({ isManual }: { readonly isManual: boolean }): ReactNode {
  const t = useText()
  if (isManual) return null
  return (
    <label className={`${labelStyle} col-span-2`}>
      {t("cluster>podNetwork")}
      <select name="podNetwork" defaultValue="kindnet" className={selectStyle} data-testid="fresh-pod-network">
        {choices.map((choice) => (
          <option key={choice} value={choice}>
            {t(`cluster>podNetworks>${choice}`)}
          </option>
        ))}
      </select>
    </label>
  )
}
