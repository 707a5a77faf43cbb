import type { MachineAction } from "../../../worker/protocol/protocol.ts"
import { machineActions } from "../../tools/actions/machine-actions.ts"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"

/** The actions on a machine or process, as buttons in the inspector. */
export function ActionButtons({ actions }: { readonly actions: readonly MachineAction[] }) {
  const t = useText()
  const offered = machineActions(t, actions)
  if (offered.length === 0) return <p className="text-muted">{t("action>nothing")}</p>
  return (
    <div className="flex flex-wrap gap-1.5">
      {offered.map(({ icon: Icon, name, hint, run }) => (
        <Button
          key={name}

          title={hint}
          variant="secondary"
          onClick={run}
        >
          <Icon size={14} strokeWidth={1.75} aria-hidden="true" className="text-muted" />
          {name}
        </Button>
      ))}
    </div>
  )
}
