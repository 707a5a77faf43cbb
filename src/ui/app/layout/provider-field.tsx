import { useState } from "react"
import type { JsonObject } from "../../../core/base/json.ts"
import { useText } from "../../widgets/text.ts"

const autoscaledNodes = 6

/** Each choice as fields of a topology. */
const choices = {
  cloud: {},
  autoscaled: { autoscaledNodes },
  "bare-metal": { provider: "bare-metal" },
} as const satisfies Readonly<Record<string, JsonObject>>

type Choice = keyof typeof choices

/** A disabled field is not in the form. A manual setup implies bare metal. */
export const providerOf = (form: FormData): JsonObject => choices[(form.get("provider") ?? "bare-metal") as Choice]

/** Where the machines of a new cluster run. */
export function ProviderField({ isManual }: { readonly isManual: boolean }) {
  const t = useText()
  const [chosen, setChosen] = useState("cloud")
  return (
    <label className="col-span-2 grid gap-1 text-small text-muted">
      {t("cluster>provider>label")}
      <select
        name="provider"
        value={isManual ? "bare-metal" : chosen}
        disabled={isManual}
        onChange={({ target }) => setChosen(target.value)}
        className="w-full rounded-card border border-line bg-canvas px-2 py-1 text-text disabled:opacity-60"
        data-testid="fresh-provider"
      >
        {(Object.keys(choices) as Choice[]).map((choice) => (
          <option key={choice} value={choice}>
            {t(`cluster>provider>${choice}`, { max: autoscaledNodes })}
          </option>
        ))}
      </select>
    </label>
  )
}
