import { applyFirstExample } from "../../tools/editor/load-example.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { useSettings } from "../../view-state/settings.ts"

/** A view with nothing to draw says why, and offers the sample application. */
export function Empty({ text }: { readonly text: string }) {
  const t = useText()
  // A lesson, a scenario or a documentation page has its own workloads.
  const isGuided = useWorld(({ scenarioRun }) => scenarioRun !== undefined)
  const isDocked = useSettings(({ arrangement }) => arrangement === "docked")
  return (
    <div className="flex size-full flex-col items-center justify-center gap-3 p-4 text-center text-muted">
      <p className="max-w-[56ch]">{text}</p>
      <button
        type="button"
        hidden={isGuided || isDocked}
        className="rounded-card border border-line px-2.5 py-1 text-small font-medium text-text hover:bg-hover"
        onClick={() => void applyFirstExample()}
      >
        {t("hint>apply")}
      </button>
    </div>
  )
}
