import { FlaskConical, Network, X } from "lucide-react"
import { useEffect, useRef, type ReactNode } from "react"
import { useStore } from "zustand"
import { experimentEngine } from "../../cluster/engine/connection.ts"
import { isSandboxed } from "../../cluster/engine/visit.ts"
import { siteUrl } from "../../platform/site-url.ts"
import { loadBootSnapshot } from "../../cluster/opening/boot-snapshots.ts"
import { navigate, useScreen } from "../../navigation/navigate.ts"
import { experimentOn } from "../../navigation/screen.ts"
import { useScrollingNeed } from "../../stage/diagram/use-scrolling-need.ts"
import { ExperimentFigure } from "../../stage/experiment/experiment-figure.tsx"
import type { ExperimentServices } from "../../stage/experiment/experiment-store.ts"
import { controllerOf, solvingValues } from "../../stage/experiment/staged-controller.ts"
import { reportFigureNeed } from "../../view-state/pane-needs.ts"
import { setExperimentShown, useIsExperimentShown, type StagedExperiment } from "../../view-state/staged-experiment.ts"
import { Button } from "../../widgets/button.tsx"
import { IconButton } from "../../widgets/icon-button.tsx"
import { PaneBar } from "../../widgets/pane-bar.tsx"
import { useText } from "../../widgets/text.ts"

interface Props {
  readonly staged: StagedExperiment
}

const services: ExperimentServices = {
  engine: experimentEngine,
  loadSnapshot: (topology) => loadBootSnapshot(topology.seed, topology),
}

/** A value that a drag only passes is no answer. */
const restMillis = 500

/** Switches between the experiment and the diagram. */
export function ExperimentBar({ staged }: Props): ReactNode {
  const t = useText()
  const isShown = useIsExperimentShown()
  const isClosable = useScreen(experimentOn) !== undefined
  const title = useStore(controllerOf(staged, services).store, ({ experiment }) => experiment?.title)
  return (
    <PaneBar>
      <span className="min-w-0 flex-1 truncate px-1.5 font-semibold">
        {isShown ? title : t("lesson>experiment>ownCluster")}
      </span>
      <Button
        icon={isShown ? Network : FlaskConical}
        onClick={() => setExperimentShown(!isShown)}
        data-testid="toggle-experiment"
      >
        {t(isShown ? "lesson>experiment>showDiagram" : "lesson>experiment>show")}
      </Button>
      {isClosable && (
        <IconButton
          icon={X}
          label={t("lesson>experiment>close")}
          onClick={() => void navigate({ type: "sandbox" })}
          data-testid="close-experiment"
        />
      )}
    </PaneBar>
  )
}

export function ExperimentStage({ staged }: Props): ReactNode {
  const controller = controllerOf(staged, services)
  useEffect(() => controller.start(), [controller])
  const solving = useStore(controller.store, solvingValues)
  useEffect(() => {
    if (!solving) return undefined
    const submit = (): void => {
      controller.markSolved()
      staged.onGoalsMet?.(solving)
    }
    const hasSlider = controller.store.getState().experiment?.settings.some(({ control }) => control === "slider")
    const timer = setTimeout(submit, hasSlider ? restMillis : 0)
    return () => clearTimeout(timer)
  }, [solving, staged, controller])
  const pane = useRef<HTMLDivElement>(null)
  const title = useStore(controller.store, ({ experiment }) => experiment?.title)
  useScrollingNeed(pane, reportFigureNeed, title)
  return (
    <div ref={pane} className="relative h-full overflow-y-auto">
      <ExperimentFigure
        controller={controller}
        sandboxUrl={isSandboxed() ? undefined : siteUrl("./")}
        isTask={staged.onGoalsMet !== undefined}
      />
    </div>
  )
}
