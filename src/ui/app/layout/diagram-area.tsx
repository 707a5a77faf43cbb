import { CommandToast } from "./command-toast.tsx"
import { Diagram } from "../../stage/diagram/diagram.tsx"
import { useWorld } from "../../cluster/engine/world.ts"
import { Failure, Refusal } from "./failure.tsx"
import { SavedClusterNotice, OpeningProgress } from "../saved-work/notice.tsx"
import { useText } from "../../widgets/text.ts"
import { ForkToast } from "../../stage/timeline/fork-toast.tsx"
import { HistoryBanner, HistoryFrame } from "../../stage/timeline/history.tsx"
import { UndoToast } from "../../stage/timeline/undo-toast.tsx"
import { LectureStage } from "../../instructor/lecture/index.tsx"
import { Waiting } from "../../widgets/waiting.tsx"
import { KnowledgeBar } from "../../tools/knowledge/knowledge-bar.tsx"
import { NoticesSlot } from "../../widgets/slot.tsx"
import { useScreen } from "../../navigation/navigate.ts"
import { awaitedIncident, experimentOn } from "../../navigation/screen.ts"
import { useIsExperimentShown, useExperimentSource, useStagedExperiment } from "../../view-state/staged-experiment.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"

const ExperimentBar = lazyComponent(async () => (await import("./experiment-stage.tsx")).ExperimentBar, {
  heavy: true,
  silent: true,
})
const ExperimentStage = lazyComponent(async () => (await import("./experiment-stage.tsx")).ExperimentStage, {
  heavy: true,
  placeholder: "experiment>loading",
})

/** The diagram or an experiment, with its banners and notices. */
export function DiagramArea({ hasNotice = true }: { readonly hasNotice?: boolean }) {
  useExperimentSource(useScreen(experimentOn))
  const staged = useStagedExperiment()
  const showsExperiment = useIsExperimentShown()
  return (
    <div className="relative flex size-full flex-col" data-diagram-area>
      <div className="contents" data-outside-lecture>
        <HistoryBanner />
        {hasNotice && <SavedClusterNotice />}
      </div>
      {staged && <ExperimentBar staged={staged} />}
      <div className="relative min-h-0 flex-1">
        {/* The diagram stays mounted, and so keeps its layout. */}
        <div inert={showsExperiment} className={showsExperiment ? "invisible size-full opacity-0" : "contents"}>
          <Diagram />
          <Starting />
          <div className="contents" data-outside-lecture>
            <HistoryFrame />
          </div>
        </div>
        {staged && showsExperiment && (
          <div className="absolute inset-0 bg-canvas">
            <ExperimentStage staged={staged} />
          </div>
        )}
        <Failure />
      </div>
      <div className="contents" data-outside-lecture>
        <KnowledgeBar />
      </div>
      <NoticesSlot.Content fallbackClassName="notices inset-x-0 bottom-0 items-center! px-2 has-[.floating]:bg-canvas pointer-coarse:static!">
        <div className="contents" data-notices data-no-export>
          <OpeningProgress />
          <div className="contents" data-outside-lecture>
            <ForkToast />
            <UndoToast />
          </div>
          <CommandToast />
          <Refusal />
        </div>
      </NoticesSlot.Content>
      <LectureStage />
    </div>
  )
}

function Starting() {
  const t = useText()
  const empty = useWorld(({ hosts, failed }) => hosts.size === 0 && !failed)
  // The diagram then has a note of its own.
  const awaitsIncident = useScreen(awaitedIncident) !== undefined
  return empty && !awaitsIncident ? (
    <Waiting
      text={t("app>starting")}
      className="absolute inset-0 flex flex-col items-center justify-center text-muted"
    />
  ) : null
}
