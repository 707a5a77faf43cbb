import { EyeOff, FastForward, Lightbulb, Play } from "lucide-react"
import { useEffect, type ReactNode } from "react"
import type { PlayView } from "../../protocol/scenario.ts"
import { sayLine } from "../../messages/say.ts"
import { dark, lit } from "../diagram/lit.ts"
import { pace } from "../engine/connection.ts"
import { inHistory, useWorld } from "../engine/world.ts"
import { Act, Acts } from "../lesson/card.tsx"
import { useText } from "../text.ts"
import { spanText } from "../time.ts"
import { Debrief } from "./debrief.tsx"
import { Goals } from "./goals.tsx"
import { Moment } from "./moment.tsx"
import { decidingSpeed, reveal, takeHint } from "./stage-manager.ts"
import { TaskClock } from "./task-clock.tsx"
import { TaskList } from "./task-list.tsx"
import { TextWithCode } from "./text-with-code.tsx"
import { Verdict } from "./verdict.tsx"

/** A running scenario: its messages, goals, hints and causes. */
export function PlayPane({ play }: { readonly play: PlayView }) {
  const t = useText()
  const { description, status, said, goals, focus, taskList } = play
  const spoken = focus.join("\n")
  useEffect(() => {
    lit.setState({ on: spoken === "" ? [] : spoken.split("\n"), wish: undefined })
    return () => lit.setState(dark)
  }, [spoken])
  return (
    <div className="grid grid-cols-1 gap-4">
      {status === "setting" ? (
        <p className="text-muted" data-testid="setting">
          {t("scenario>preparing")}
        </p>
      ) : status === "playing" ? (
        <Clock play={play} />
      ) : (
        <Verdict play={play} />
      )}
      {description !== "" && (
        <p className="whitespace-pre-line">
          <TextWithCode text={description} />
        </p>
      )}
      {(play.debrief !== undefined || play.endedAt !== undefined) && <Debrief play={play} />}
      {said.length > 0 && (
        <Part title={t("scenario>said")}>
          <ul className="grid gap-2" aria-live="polite">
            {said.map(({ at, text }) => (
              <li key={`${at} ${text}`} className="appear border-l-2 border-accent pl-2.5 wrap-anywhere">
                <Moment at={at} /> <TextWithCode text={text} />
              </li>
            ))}
          </ul>
        </Part>
      )}
      {taskList && (
        <div>
          {status === "playing" && <TaskClock list={taskList} />}
          <TaskList tasks={taskList.tasks} />
        </div>
      )}
      {!taskList && goals.length > 0 && (
        <Part title={t("scenario>goals>title")}>
          <Goals play={play} />
        </Part>
      )}
      <Hints play={play} />
      <Causes play={play} />
    </div>
  )
}

const Part = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <section className="grid gap-2">
    <h3 className="text-small font-semibold text-muted">{title}</h3>
    {children}
  </section>
)

/** The elapsed time, and buttons to resume or fast-forward. */
function Clock({ play: { goals, begunAt, startedAt = begunAt } }: { readonly play: PlayView }) {
  const t = useText()
  const running = useWorld(({ playing, skipping }) => playing || skipping)
  const isPast = useWorld(inHistory)
  const time = useWorld(({ now }) => spanText(t, Math.max(0, Math.floor((now - startedAt) / 1_000_000) * 1_000_000)))
  return (
    <div className="grid gap-2">
      <p className="text-small text-muted tabular-nums" data-testid="play-clock">
        {t("scenario>since", { time })}
        {!running && ` · ${t("scenario>stands")}`}
      </p>
      {isPast && <p className="text-small text-muted">{t("scenario>verdict>history")}</p>}
      <Acts>
        {!running && (
          <Act primary goes onClick={() => pace(true, 1)} data-testid="go-on">
            <Play size={13} aria-hidden="true" />
            {t("scenario>goOn")}
          </Act>
        )}
        {goals.length > 0 && (
          <Act className={running ? "-ml-2" : ""} onClick={() => pace(true, decidingSpeed)} data-testid="decide">
            <FastForward size={13} aria-hidden="true" />
            {t("scenario>decide")}
          </Act>
        )}
      </Acts>
    </div>
  )
}

/** The hints that are available now, and those already taken. */
export function Hints({ play: { hints } }: { readonly play: PlayView }) {
  const t = useText()
  if (hints.length === 0) return null
  return (
    <Part title={t("scenario>hints>title")}>
      {hints.map(({ hint, cost, text }) =>
        text === undefined ? (
          <Acts key={hint}>
            <Act goes className="-ml-2" onClick={() => takeHint(hint)} data-testid={`hint-${hint}`}>
              <Lightbulb size={13} aria-hidden="true" />
              {cost > 0 ? t("scenario>hints>cost", { count: cost }) : t("scenario>hints>take")}
            </Act>
          </Acts>
        ) : (
          <p key={hint} className="appear rounded-card bg-hover px-2.5 py-2 wrap-anywhere" data-testid="hint-text">
            <TextWithCode text={text} />
          </p>
        ),
      )}
    </Part>
  )
}

/** The scenario's faults and commands, as far as they are revealed. */
export function Causes({ play: { cues, hides, endedAt } }: { readonly play: PlayView }) {
  const t = useText()
  const lines = useWorld((state) => state.lines)
  const told = lines.filter(({ say }) => /^(fault\/|play\/(entered|recovered)$)/.test(say))
  return (
    <Part title={t("scenario>causes>title")}>
      {told.length === 0 && !hides && <p className="text-small text-muted">{t("scenario>causes>none")}</p>}
      <ul className="grid gap-1.5 text-small" data-testid="causes">
        {told.map((line) => (
          <li key={line.id} className="wrap-anywhere">
            <Moment at={line.at} /> {sayLine(line).who} {sayLine(line).what}
          </li>
        ))}
        {cues.flatMap(({ name, problem }) =>
          problem === ""
            ? []
            : [
                <li key={name} className="text-muted wrap-anywhere">
                  {t("scenario>causes>problem", { problem })}
                </li>,
              ],
        )}
      </ul>
      {hides && (
        <div className="grid gap-2 rounded-card border border-dashed border-line-strong p-2.5 text-small">
          <p className="flex gap-1.5 text-muted">
            <EyeOff size={14} aria-hidden="true" className="mt-0.5 shrink-0" />
            {t(endedAt === undefined ? "scenario>causes>hidden" : "scenario>causes>unlisted")}
          </p>
          <Acts>
            <Act goes className="-ml-2" onClick={reveal} data-testid="reveal">
              {t("scenario>causes>reveal")}
            </Act>
          </Acts>
        </div>
      )}
    </Part>
  )
}
