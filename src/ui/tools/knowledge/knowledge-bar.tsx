import { EyeOff } from "lucide-react"
import { useEffect, type ReactNode } from "react"
import { useDiagramView } from "../../view-state/diagram-view.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { usePolicy } from "../../cluster/engine/policy.ts"
import { hideNamespaces } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { chooseKnowledge, restoreKnowledge } from "./level.ts"

/** Says that the page hides part of the cluster, and offers the next level. */
export function KnowledgeBar(): ReactNode {
  const t = useText()
  const { level, levels } = usePolicy()
  const booted = useWorld((state) => state.booted)
  useEffect(restoreKnowledge, [booted])
  const hasObjects = useDiagramView(({ view }) => view !== "metrics" && view !== "history")
  const folded = useWorld(({ diagram }) => diagram.graph?.folded ?? 0)
  if (level === "Everything" || !hasObjects) return null
  const next = level === "Commands" ? "API" : "Everything"
  return (
    <div
      className="flex flex-wrap items-center gap-x-2 border-t border-line bg-surface px-3 py-0.5 text-small text-muted"
      data-testid="knowledge"
      data-level={level}
    >
      <EyeOff size={14} aria-hidden="true" className="shrink-0" />
      <span className="max-w-max grow basis-48">{t(`knowledge>showing>${level}`)}</span>
      {folded > 0 && (
        <button
          type="button"
          className="shrink-0 rounded px-1.5 py-0.5 text-accent hover:bg-hover"
          onClick={() => hideNamespaces([])}
          data-testid="unfold"
        >
          {t("knowledge>unfold", { count: folded })}
        </button>
      )}
      {levels.includes(next) && (
        <button
          type="button"
          className="shrink-0 rounded px-1.5 py-0.5 text-accent hover:bg-hover"
          onClick={() => chooseKnowledge(next)}
          data-testid="reveal-more"
        >
          {t(`knowledge>reveal>${next}`)}
        </button>
      )}
    </div>
  )
}

/** Shows the diagram's view, or says why this level has no facts for it. */
export function KnowledgeGate({ children }: { readonly children: ReactNode }): ReactNode {
  const t = useText()
  const { level } = usePolicy()
  const view = useDiagramView((state) => state.view)
  const isShown =
    level === "Everything" ||
    ["cluster", "application", "history", "metrics"].includes(view) ||
    (view === "pod" && level === "API")
  if (isShown) return children
  return (
    <p className="flex size-full items-center justify-center px-8 text-center text-muted" data-testid="hidden-view">
      {t(view === "pod" ? "knowledge>hiddenPod" : "knowledge>hiddenView")}
    </p>
  )
}
