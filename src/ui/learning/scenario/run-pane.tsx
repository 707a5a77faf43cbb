import { EyeOff, FastForward, Flag, Lightbulb, Play } from "lucide-react"
import { useEffect, type ReactNode } from "react"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import { formatLine, type Text } from "../../../messages/format.ts"
import { useDirectionSource } from "../../stage/diagram/direction.ts"
import { askToFastForward, pace } from "../../cluster/engine/connection.ts"
import { inHistory, isBeforeOpening, useWorld } from "../../cluster/engine/world.ts"
import { useCan, usePolicy } from "../../cluster/engine/policy.ts"
import { GiveUp } from "./incident/give-up.tsx"
import { IncidentDebrief } from "./incident/incident-debrief.tsx"
import { useText } from "../../widgets/text.ts"
import { spanText } from "../../platform/time.ts"
import { isAtStake, isPaidFor, useLoggedRun } from "./attempts/open-run.ts"
import { attemptText } from "./attempts/text.ts"
import { Debrief } from "./debrief.tsx"
import { Goals } from "./goals.tsx"
import { TimeLink } from "./time-link.tsx"
import { TaskClock } from "./task-clock.tsx"
import { TaskList } from "./task-list.tsx"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { Verdict } from "./verdict.tsx"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { Card } from "../../widgets/card.tsx"
import { LiveAlerts } from "./incident/live-alerts.tsx"
import { OwnOutageNotice } from "./incident/own-outage.tsx"
import { useDashboard } from "./incident/use-dashboard.ts"
import { Channel } from "./incident/channel.tsx"
import { waitFor } from "./runner/wait.ts"
import { seconds } from "../../../core/base/time.ts"
import { clearHighlight, showHighlight } from "../../stage/diagram/highlight.ts"
import { reveal, takeHint } from "./runner/actions.ts"
import { WaitingForCluster } from "../../widgets/waiting.tsx"
import { fastForwardSpeed } from "../../view-state/speed.ts"

/**
 * The pane for a scenario run: its status, messages, goals and hints, and the faults and commands that it has executed.
 */
export function RunPane({ scenarioRun }: { readonly scenarioRun: ScenarioRunView }) {
  const t = useText()
  const { description, status, said, goals, focus, taskList, isIncident, diagnosis, alerts, ownOutages } = scenarioRun
  const isOnCall = isIncident || alerts !== undefined
  const isAttempt = isAtStake(useLoggedRun(scenarioRun))
  const isAboutToPass = goals.some(
    ({ holdsSince, awaitsFault, decidedAt }) => holdsSince !== undefined && !awaitsFault && decidedAt === undefined,
  )
  const { can } = usePolicy()
  useDashboard(scenarioRun)
  useDirectionSource("scenario", scenarioRun.diagram)
  const focusKeys = focus.join("\n")
  useEffect(() => {
    showHighlight({ on: focusKeys === "" ? [] : focusKeys.split("\n"), action: undefined })
    return clearHighlight
  }, [focusKeys])
  const briefing = description !== "" && !diagnosis && (
    <p className="whitespace-pre-line">
      <TextWithCode text={description} />
    </p>
  )
  return (
    <div className={`grid grid-cols-1 ${alerts ? "gap-3" : "gap-4"}`}>
      {status === "setting" ? (
        <WaitingForCluster
          text={t(scenarioRun.hasPast ? "incident>preparing" : "scenario>preparing")}
          className="text-muted"
          data-testid="setting"
        />
      ) : (
        status !== "playing" && <Verdict scenarioRun={scenarioRun} />
      )}
      {alerts && status === "playing" && <LiveAlerts />}
      {ownOutages && <OwnOutageNotice {...ownOutages} />}
      {diagnosis && status !== "broken" && <IncidentDebrief scenarioRun={scenarioRun} diagnosis={diagnosis} />}
      {!isOnCall && briefing}
      {!isIncident && (scenarioRun.debrief !== undefined || scenarioRun.endedAt !== undefined) && (
        <Debrief scenarioRun={scenarioRun} />
      )}
      {alerts && status === "playing" && <Channel messages={said} />}
      {!alerts && said.length > 0 && (
        <Part title={t("scenario>said")}>
          <ul className="grid gap-2" aria-live="polite">
            {said.map(({ at, text }) => (
              <li key={`${at} ${text}`} className="appear border-l-2 border-accent pl-2.5 wrap-anywhere">
                <TimeLink at={at} /> <TextWithCode text={text} />
              </li>
            ))}
          </ul>
        </Part>
      )}
      {taskList && (
        <div>
          {status === "playing" && <TaskClock list={taskList} />}
          <TaskList list={taskList} />
        </div>
      )}
      <div className="task-band -mx-(--gutter) grid grid-cols-1 gap-3 py-4 empty:hidden">
        {!taskList && !diagnosis && goals.length > 0 && (
          <Card icon={Flag} title={t("scenario>goals>title")} waits={status === "playing"}>
            <Goals scenarioRun={scenarioRun} />
          </Card>
        )}
        {!diagnosis && <Hints scenarioRun={scenarioRun} />}
        {status === "playing" && <Clock scenarioRun={scenarioRun} />}
      </div>
      {/* An incident's runbook is long, and would push the alert and the goal out of view. */}
      {isOnCall && briefing && <Part title={t("incident>runbook")}>{briefing}</Part>}
      {status === "playing" && can.giveUp && (
        <GiveUp
          question={
            isAttempt || scenarioRun.isWithheld
              ? attemptText(isAboutToPass ? "confirmGiveUpEarly" : "confirmGiveUp")
              : t("incident>confirmGiveUp")
          }
        />
      )}
      {can.listFaults && <Causes scenarioRun={scenarioRun} />}
    </div>
  )
}

export const Part = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <section className="grid gap-2">
    <h3 className="text-body font-semibold text-muted">{title}</h3>
    {children}
  </section>
)

/** About as long as a change takes to show in the graphs. */
const waitSeconds = 30

/** The elapsed time, and buttons to resume or fast-forward. */
function Clock({
  scenarioRun: { goals, isIncident, incident, begunAt, startedAt = begunAt, openedAt = startedAt },
}: {
  readonly scenarioRun: ScenarioRunView
}) {
  const t = useText()
  const running = useWorld(({ playing, skipping }) => playing || skipping)
  const isPast = useWorld(inHistory)
  const isReadOnly = useWorld(isBeforeOpening)
  const isEndFinal = usePolicy().fastUntil !== undefined
  const isExam = useWorld(({ exam }) => exam !== undefined)
  const time = useWorld(({ now }) => spanText(t, Math.max(0, Math.floor((now - openedAt) / 1_000_000) * 1_000_000)))
  if (isReadOnly)
    return <p className="text-small text-muted">{t(isExam ? "incident>readOnly" : "incident>beforeCall")}</p>
  return (
    <div className="grid gap-2" data-task-actions>
      <p className="text-small text-muted tabular-nums" data-testid="play-clock">
        {incident !== undefined && `${t("incident>code", { code: incident })} · `}
        {t("scenario>since", { time })}
        {!running && ` · ${t("scenario>stands")}`}
      </p>
      {isPast && <p className="text-small text-muted">{t("scenario>verdict>history")}</p>}
      <ButtonRow>
        {!running && (
          <Button icon={Play} variant="primary" disappears onClick={() => pace(true, 1)} data-testid="go-on">
            {t("scenario>goOn")}
          </Button>
        )}
        {isIncident && running && (
          <Button icon={FastForward} className="-ml-2" onClick={() => waitFor(seconds(waitSeconds))} data-testid="wait">
            {t("incident>wait", { seconds: waitSeconds })}
          </Button>
        )}
        {goals.length > 0 && !isIncident && (
          <Button
            icon={FastForward}
            className={running ? "-ml-2" : ""}
            onClick={() => (isEndFinal ? void askToFastForward(fastForwardSpeed) : pace(true, fastForwardSpeed))}
            data-testid="decide"
          >
            {t("scenario>decide")}
          </Button>
        )}
      </ButtonRow>
    </div>
  )
}

/** The hints that are available now, and those already taken. */
export function Hints({ scenarioRun }: { readonly scenarioRun: ScenarioRunView }) {
  const t = useText()
  const { levelHint } = usePolicy()
  const run = useLoggedRun(scenarioRun)
  const hints = levelHint ? [...scenarioRun.hints, levelHint] : scenarioRun.hints
  if (hints.length === 0) return null
  return (
    <Part title={t("scenario>hints>title")}>
      {hints.map(({ hint, cost, reveals, text }) =>
        text === undefined ? (
          <ButtonRow key={hint}>
            <Button
              icon={Lightbulb}
              disappears
              className="-ml-2"
              onClick={() => takeHint(hint)}
              data-testid={`hint-${hint}`}
            >
              {hintLabel(t, isPaidFor(run, hint) ? 0 : cost, reveals === "Everything")}
            </Button>
          </ButtonRow>
        ) : (
          <p
            key={hint}
            className="appear rounded-card bg-hover px-2.5 py-2 wrap-anywhere"
            data-spoken
            data-testid="hint-text"
          >
            <TextWithCode text={text} />
          </p>
        ),
      )}
    </Part>
  )
}

function hintLabel(t: Text, cost: number, showsCluster: boolean): string {
  if (cost === 0) return t(showsCluster ? "scenario>hints>takeLevel" : "scenario>hints>take")
  return t(showsCluster ? "scenario>hints>level" : "scenario>hints>cost", { count: cost })
}

/** Lists the faults and commands that the scenario has performed. If it hides some, a button reveals them. */
export function Causes({ scenarioRun: { steps, endedAt } }: { readonly scenarioRun: ScenarioRunView }) {
  const t = useText()
  const canReveal = useCan("revealFaults")
  const lines = useWorld((state) => state.lines)
  const causeLines = lines.filter(({ say }) => /^(fault\/|play\/(entered|recovered)$)/.test(say))
  return (
    <Part title={t("scenario>causes>title")}>
      {causeLines.length === 0 && !canReveal && <p className="text-small text-muted">{t("scenario>causes>none")}</p>}
      <ul className="grid gap-1.5 text-small" data-testid="causes">
        {causeLines.map((line) => (
          <li key={line.id} className="wrap-anywhere">
            <TimeLink at={line.at} /> {formatLine(line).who} {formatLine(line).what}
          </li>
        ))}
        {steps.flatMap(({ name, problem }) =>
          problem === ""
            ? []
            : [
                <li key={name} className="text-muted wrap-anywhere">
                  {t("scenario>causes>problem", { problem })}
                </li>,
              ],
        )}
      </ul>
      {canReveal && (
        <div className="grid gap-2 rounded-card border border-dashed border-line-strong p-2.5 text-small">
          <p className="flex gap-1.5 text-muted">
            <EyeOff size={14} aria-hidden="true" className="mt-0.5 shrink-0" />
            {t(endedAt === undefined ? "scenario>causes>hidden" : "scenario>causes>unlisted")}
          </p>
          <ButtonRow>
            <Button disappears className="-ml-2" onClick={reveal} data-testid="reveal">
              {t("scenario>causes>reveal")}
            </Button>
          </ButtonRow>
        </div>
      )}
    </Part>
  )
}
