import { useEffect, type ReactNode } from "react"
import { parseCode, scenarioNameOf } from "../../../teaching/practice/incidents/code.ts"
import { useText } from "../../widgets/text.ts"
import { ExamStart } from "../../learning/exam/exam-start.tsx"
import { isExam } from "../../navigation/shown-exam.ts"
import { AttemptNote, NextAttemptNote } from "../../learning/scenario/attempts/attempt-note.tsx"
import { ScenarioErrors } from "../../learning/scenario/scenario-errors.tsx"
import { ScenarioIntro } from "../../learning/scenario/intro.tsx"
import { Instructor } from "../../learning/scenario/instructor.tsx"
import { IncidentPreview } from "../../learning/scenario/incident/preview.tsx"
import { isGraded } from "../../learning/scenario/assigned-drill.ts"
import { RunPane } from "../../learning/scenario/run-pane.tsx"
import { useShownRun } from "../../learning/scenario/shown-run.ts"
import { titleIn, useScenarioStore } from "../../learning/scenario/scenario-store.ts"
import { drillsIn, loadLibrary, useLibrary } from "../../learning/course/library.ts"
import { BuilderRunBar } from "../../instructor/builder/run-bar.tsx"
import { PaneHeader } from "../../learning/course/pane-header.tsx"
import { useScreen } from "../../navigation/navigate.ts"
import { awaitedIncident, clusterOn, comingSetup, isOpening } from "../../navigation/screen.ts"
import { watchRun } from "../../learning/scenario/runner/watch-run.ts"
import { useStore } from "zustand"
import { lastReadScenario } from "../../tools/editor/scenario-files.ts"
import { ExtraTimeNote, TimeFactorLabel } from "../../learning/course/extra-time-note.tsx"
import { isTimed, timeFactorFor } from "../../learning/scenario/time-factor.ts"
import { WaitingForCluster } from "../../widgets/waiting.tsx"
import { useCan } from "../../cluster/engine/policy.ts"
import { takeLostFocus } from "../../platform/lost-focus.ts"

/** The scenario pane: an introduction, or the run in progress. A lesson's run gets only the instructor tools. */
export function ScenarioPane(): ReactNode {
  const t = useText()
  const screen = useScreen((shown) => shown)
  const chosen = "source" in screen ? screen.source : undefined
  const broken = "invalid" in screen ? screen.invalid : undefined
  const preparing = isOpening(screen)
  const drill = useScenarioStore((state) => state.drill)
  const { usesBuiltinShop } = useStore(lastReadScenario)
  const incident = awaitedIncident(screen)
  // The preview names the alert, which a student must not read in a start that they can still abandon for free.
  const isUncounted = clusterOn(screen) === undefined && isGraded(comingSetup(screen)?.name ?? "")
  const shownRun = useShownRun()
  const hasInstructorTools = useCan("useInstructorTools")
  const isOfLesson = !preparing && shownRun?.isOfLesson === true
  // Until the scenario has its own cluster, the run is that of the previous one.
  const isPrevious = preparing && (isUncounted || shownRun?.status !== "setting")
  const scenarioRun = isOfLesson || isPrevious ? undefined : shownRun
  useEffect(watchRun, [])
  useEffect(() => void loadLibrary(), [])
  const title =
    (chosen
      ? titleIn(chosen.scenario)
      : broken
        ? broken.file
        : isOfLesson
          ? t("scenario>direct>title")
          : preparing
            ? (comingSetup(screen)?.script.title ?? "")
            : scenarioRun?.title) || t("scenario>untitled")
  const listed = [drill, ...drillsIn(useLibrary())].find((each) => each?.title === title)
  const code = chosen ? undefined : parseCode(scenarioRun?.incident ?? "")
  const item = code ? { path: "", name: scenarioNameOf(code) } : listed
  return (
    <div className="flex h-full flex-col bg-canvas" data-testid="scenario-pane">
      <header className="shrink-0">
        <PaneHeader title={title} item={item} />
        <BuilderRunBar title={title} hasStarted={!preparing && scenarioRun?.startedAt !== undefined} />
      </header>
      <section
        // The button that started a drill is gone. An incident starts without one.
        ref={scenarioRun && !code ? takeLostFocus : undefined}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={0}
        aria-label={title}
        className="min-h-0 flex-1 overflow-y-auto lesson-text px-(--gutter) py-4 outline-offset-[-2px]"
      >
        {usesBuiltinShop === title && (
          <p className="mb-3 rounded-card border border-line-strong p-2.5 text-small" data-testid="builtin-shop">
            {t("course>builtinShop")}
          </p>
        )}
        {chosen ? (
          isTimed(chosen.scenario.script) && <ExtraTimeNote className="mb-3" />
        ) : (
          <TimeFactorLabel factor={incident ? timeFactorFor(incident) : scenarioRun?.timeFactor} className="mb-3" />
        )}
        {chosen ? (
          <NextAttemptNote scenario={chosen.scenario} />
        ) : (
          scenarioRun && <AttemptNote scenarioRun={scenarioRun} />
        )}
        {chosen && isExam(chosen.scenario) ? (
          <ExamStart key={chosen.text} scenario={chosen.scenario} />
        ) : chosen ? (
          <ScenarioIntro key={chosen.text} written={chosen} />
        ) : broken ? (
          <ScenarioErrors {...broken} />
        ) : incident && !isUncounted ? (
          <IncidentPreview script={incident} />
        ) : scenarioRun ? (
          <RunPane key={`${scenarioRun.number} ${scenarioRun.begunAt}`} scenarioRun={scenarioRun} />
        ) : (
          preparing && <WaitingForCluster text={t("scenario>preparing")} className="text-muted" />
        )}
        {!chosen && !broken && !preparing && hasInstructorTools && (
          <div className="not-first:mt-5">
            <Instructor scenarioRun={shownRun} />
          </div>
        )}
      </section>
    </div>
  )
}
