import { CircleCheck, ExternalLink, List, RotateCcw, Target } from "lucide-react"
import { translateMessage as t } from "../../../messages/format.ts"
import { useEffect, useRef, useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { useShallow } from "zustand/react/shallow"
import { runResultsText } from "../../../messages/history-text.ts"
import type { Experiment, ExperimentRun, SettingLine } from "../../../worker/protocol/experiment.ts"
import { isSandboxed } from "../../cluster/engine/visit.ts"
import { siteUrl } from "../../platform/site-url.ts"
import { Button } from "../../widgets/button.tsx"
import { HistoryLegend } from "../../widgets/history/history-legend.tsx"
import { initialValues, runKey, type ExperimentController } from "./experiment-store.ts"
import { ExperimentProblems, RunPanel, settingsText } from "./run-panel.tsx"
import { SettingControl } from "./setting-control.tsx"
import { scrollIntoView } from "../../platform/scroll.ts"

/** An experiment's settings, and its first and latest runs on one time axis. The caller starts the controller. */
export function ExperimentFigure({ controller }: { readonly controller: ExperimentController }): ReactNode {
  const { experiment, problems, isEngineReady, values, tried } = useStore(
    controller.store,
    useShallow(({ runs: _runs, ...rest }) => rest),
  )
  const shown = [initialValues(experiment), ...tried]
  // Runs of neighbouring values arrive too, and must not draw the figure again.
  const runs = useStore(
    controller.store,
    useShallow((state) => shown.map((each) => state.runs.get(runKey(each)))),
  )
  const [isText, setIsText] = useState(false)
  // The first run is not announced when it appears, but it is after Reset.
  const [hasChanged, setHasChanged] = useState(false)
  if (tried.length > 0 && !hasChanged) setHasChanged(true)
  const currentIndex = shown.findIndex((each) => runKey(each) === runKey(values))
  const current = runs[currentIndex]
  // A run's lines arrive a moment after its value was chosen.
  const [lines, setLines] = useState<readonly SettingLine[]>([])
  if (current && current.lines.length > 0 && current.lines !== lines) setLines(current.lines)
  const list = useRef<HTMLOListElement>(null)
  const finished = current?.status === "done" ? current : undefined
  useEffect(() => {
    if (finished) scrollIntoView(list.current?.children.item(currentIndex) as HTMLElement | null)
  }, [finished, currentIndex])
  const retry = (): void => controller.retry()
  if (problems.length > 0)
    return (
      <div className="p-3">
        <p className="font-semibold">{t("experiment>invalid")}</p>
        <ExperimentProblems problems={problems} onRetry={retry} />
      </div>
    )
  if (!experiment) return <p className="grid h-72 place-items-center text-muted">{t("experiment>loading")}</p>
  const waitingText = t(isEngineReady ? "experiment>running" : "experiment>loading")
  const histories = runs.flatMap((run) => run?.history ?? [])
  return (
    <figure
      aria-label={experiment.title}
      className="@container flex flex-col bg-canvas text-body [@container_experiment-stage_(height>460px)]:h-full"
      data-testid="experiment"
    >
      <div className="flex flex-wrap gap-x-6 gap-y-1.5 bg-surface px-3 py-2.5 empty:hidden">
        {experiment.settings.map((setting) => (
          <SettingControl
            key={setting.name}
            setting={setting}
            value={values[setting.name] ?? setting.initial}
            lines={lines}
            controller={controller}
          />
        ))}
        {experiment.settings.length > 0 && (
          // On a phone, the run itself can be a screen further down.
          <p aria-hidden="true" className="w-full text-muted @min-[460px]:hidden">
            {current && current.status !== "running" ? runResultsText({ ...current, goals: [] }) : waitingText}
          </p>
        )}
        {runs[0]?.goals.map(({ title }, i) => (
          <GoalLine key={i} title={title} isMet={current?.status === "done" ? current.goals[i]?.isMet : undefined} />
        ))}
      </div>
      {/* On a tall stage, the runs scroll under the settings. */}
      <div className="relative overflow-y-auto motion-safe:scroll-smooth" data-scroller="">
        <ol ref={list}>
          {shown.map((each, i) => (
            <RunPanel
              key={i}
              experiment={experiment}
              values={each}
              run={runs[i]}
              place={i === 0 ? "first" : i === currentIndex ? "current" : "previous"}
              peers={histories}
              isText={isText}
              waitingText={waitingText}
              onRetry={retry}
            />
          ))}
        </ol>
        <div className="px-3 pb-2 empty:hidden">{!isText && <HistoryLegend histories={histories} />}</div>
        <div className="flex flex-wrap items-center border-t border-line px-1 py-0.5">
          <Button
            icon={List}
            aria-pressed={isText}
            className="aria-pressed:text-accent"
            onClick={() => setIsText(!isText)}
          >
            {t("history>asText")}
          </Button>
          <Button icon={RotateCcw} onClick={() => controller.reset()}>
            {t("experiment>reset")}
          </Button>
          {current?.link && !isSandboxed() && (
            <a
              href={siteUrl(`./?view=history#${current.link}`)}
              target="_blank"
              rel="noreferrer"
              className="ml-auto inline-flex min-h-7 items-center gap-1.5 px-2 text-accent hover:underline"
            >
              {t("experiment>open")}
              <ExternalLink size={14} aria-hidden="true" />
            </a>
          )}
        </div>
      </div>
      <output aria-live="polite" className="sr-only" data-testid="experiment-outcome">
        {hasChanged && current?.status === "done" && announcementOf(experiment, current)}
      </output>
    </figure>
  )
}

function GoalLine({ title, isMet }: { readonly title: string; readonly isMet: boolean | undefined }): ReactNode {
  const Icon = isMet ? CircleCheck : Target
  return (
    <p
      className={`flex w-full gap-1.5 font-medium ${isMet ? "text-ready" : ""}`}
      data-testid="experiment-goal"
      data-met={isMet}
    >
      <Icon size={16} aria-hidden="true" className="mt-px shrink-0" />
      {t("experiment>goal", { title })}
      <span className="ml-auto min-w-14 text-right">
        {isMet !== undefined && t(isMet ? "experiment>currentMet" : "experiment>unmet")}
      </span>
    </p>
  )
}

const announcementOf = (experiment: Experiment, run: ExperimentRun): string =>
  `${settingsText(experiment, run.values)}. ${runResultsText(run)}`
