import { BellRing } from "lucide-react"
import type { ReactNode } from "react"
import { useWorld } from "../../../cluster/engine/world.ts"
import { showView } from "../../../view-state/diagram-view.ts"
import { useText } from "../../../widgets/text.ts"
import { chooseDisplay } from "../direction.ts"

function showAlerts(): void {
  chooseDisplay({ metrics: "alerts" })
  showView("metrics")
}

/** Announces the alerts that are firing, in every view, and leads to them. A crowded toolbar has room only for the bell. */
export function FiringAlerts({ isCrowded }: { readonly isCrowded: boolean }): ReactNode {
  const t = useText()
  const names = useWorld(({ diagram }) => diagram.firingAlerts) ?? []
  const hint = t("views>firingHint", { names: names.join(", ") })
  return (
    <span aria-live="polite" className="flex shrink-0">
      {names.length > 0 && (
        <button
          type="button"
          title={hint}
          aria-label={hint}
          className="appear mx-1 flex h-6 items-center gap-1.5 rounded-full bg-(--problem) px-2.5 font-medium text-canvas"
          data-testid="firing-alerts"
          onClick={showAlerts}
        >
          <BellRing size={14} aria-hidden="true" />
          <span
            className={`max-w-40 truncate ${isCrowded ? "@max-[1060px]/diagram:hidden" : "@max-[520px]/diagram:hidden"}`}
          >
            {t("views>firing", { count: names.length, name: names[0] })}
          </span>
        </button>
      )}
    </span>
  )
}
