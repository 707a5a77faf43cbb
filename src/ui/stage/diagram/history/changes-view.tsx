import { ArrowLeft } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { micros, seconds, type Micros } from "../../../../core/base/time.ts"
import type { Change, ChangesListed, CommitChange, StatusChange } from "../../../../worker/protocol/changes.ts"
import { listChanges } from "../../../cluster/engine/connection.ts"
import { typeInTerminal } from "../../../tools/terminal/type-in.ts"
import { inHistory, useWorld, world } from "../../../cluster/engine/world.ts"
import { usePolicy, useShowsOnlyListed } from "../../../cluster/engine/policy.ts"
import { timeText } from "../../../cluster/engine/time-text.ts"
import { toPresent } from "../../../tools/actions/scrub.ts"
import { earliestComparedTime } from "../../../tools/actions/show-changes.ts"
import { compareMoments, type ComparedMoments } from "../../../view-state/diagram-view.ts"
import { latestCommand } from "../../../view-state/terminal-activity.ts"
import { Button } from "../../../widgets/button.tsx"
import { ChangeCard } from "../../../widgets/change-card.tsx"
import { useText } from "../../../widgets/text.ts"
import { historyActionText } from "../../../../messages/history-text.ts"

/** Dragging a slider asks the engine only once it rests. */
const restMillis = 250

/** "What changed?" between two moments of the current branch. */
export function ChangesView({ moments }: { readonly moments: ComparedMoments }): ReactNode {
  const t = useText()
  const listed = useChanges(moments)
  const { to, from = listed?.from ?? to } = moments
  const isLimited = useShowsOnlyListed()
  const isCurrent = listed?.from === from && listed.to === to
  return (
    <div className="flex size-full flex-col" data-testid="changes-view">
      <div className="flex shrink-0 flex-wrap items-center gap-x-4 border-b border-line py-1 pr-3 pl-1.5">
        <Button icon={ArrowLeft} onClick={() => compareMoments(undefined)}>
          {t("views>name>history")}
        </Button>
        <h3 className="font-semibold">{t("changes>title")}</h3>
        <MomentField
          label={t("changes>from")}
          at={from}
          onChange={(at) => compareMoments({ from: at, to: micros(Math.max(at, to)) })}
        />
        <MomentField
          label={t("changes>to")}
          at={to}
          onChange={(at) => compareMoments({ from: micros(Math.min(at, from)), to: at })}
        />
        <Button onClick={() => compareMoments({ from, to: world.getState().end })}>{t("changes>untilNow")}</Button>
      </div>
      <section
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={0}
        aria-label={t("changes>title")}
        aria-busy={!isCurrent}
        className="min-h-0 flex-1 overflow-y-auto px-3 py-2 -outline-offset-2 [scrollbar-width:thin] aria-busy:*:opacity-50"
      >
        {listed ? <ChangeList listed={listed} isLimited={isLimited} /> : <p>{t("changes>comparing")}</p>}
      </section>
    </div>
  )
}

/** It asks again after each command, which may have shown more. */
function useChanges({ from, to }: ComparedMoments): ChangesListed | undefined {
  const [listed, setListed] = useState<ChangesListed>()
  const branch = useWorld((state) => state.branch)
  const { level } = usePolicy()
  const command = useStore(latestCommand, (latest) => level !== "Everything" && latest.hasEnded && latest)
  useEffect(() => {
    let isCurrent = true
    const ask = (): void => void listChanges(from, to).then((answer) => isCurrent && answer && setListed(answer))
    const timer = setTimeout(ask, restMillis)
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [from, to, branch, level, command])
  return listed
}

interface FieldProps {
  readonly label: string
  readonly at: Micros
  readonly onChange: (at: Micros) => void
}

function MomentField({ label, at, onChange }: FieldProps): ReactNode {
  const min = useWorld((state) => Math.floor(Math.min(at, earliestComparedTime(state)) / seconds(1)))
  const max = useWorld(({ end }) => Math.ceil(end / seconds(1)))
  const time = timeText(at)
  return (
    <label className="flex min-w-52 flex-1 items-center gap-2 text-small">
      <span className="text-muted">{label}</span>
      <input
        type="range"
        min={min}
        max={max}
        value={Math.round(at / seconds(1))}
        aria-valuetext={time}
        className="h-6 min-w-0 flex-1 accent-accent"
        onChange={({ currentTarget }) =>
          onChange(micros(Math.min(seconds(currentTarget.valueAsNumber), world.getState().end)))
        }
      />
      <span aria-hidden="true" className="font-mono tabular-nums">
        {time}
      </span>
    </label>
  )
}

const idOf = (change: Change): string =>
  change.type === "object"
    ? `${change.key} ${change.writer?.manager}`
    : change.type === "file"
      ? change.machine + change.path
      : change.id

function showCommit({ repository, id }: CommitChange): void {
  // At an earlier moment the commit may not exist yet.
  if (inHistory(world.getState())) toPresent()
  typeInTerminal(`git -C ~/${repository} show ${id}`, true)
}

function ChangeList({ listed, isLimited }: { readonly listed: ChangesListed; readonly isLimited: boolean }): ReactNode {
  const t = useText()
  const { actions, changes, statuses, omitted, lacksObjects } = listed
  return (
    <div className="grid grid-cols-1 gap-2">
      {actions.length > 0 && <Actions actions={actions} />}
      {isLimited && <p className="text-small text-muted">{t("changes>limited")}</p>}
      {lacksObjects && <p className="text-small text-muted">{t("changes>lacksObjects")}</p>}
      {actions.length + changes.length + statuses.length === 0 && (
        <output className="text-muted">{t(isLimited ? "changes>noneSeen" : "changes>none")}</output>
      )}
      <div className="grid grid-cols-[repeat(auto-fill,minmax(min(100%,380px),1fr))] items-start gap-2 empty:hidden">
        {changes.map((change) => (
          <ChangeCard key={idOf(change)} change={change}>
            {change.type === "commit" && change.excerpts === undefined && (
              <Button className="m-0.5 text-accent!" onClick={() => showCommit(change)}>
                {t("changes>showCommit", { id: change.id })}
              </Button>
            )}
          </ChangeCard>
        ))}
      </div>
      {statuses.length > 0 && <Statuses statuses={statuses} />}
      {omitted > 0 && <p className="text-small text-muted">{t("changes>omitted", { count: omitted })}</p>}
    </div>
  )
}

function Actions({ actions }: Pick<ChangesListed, "actions">): ReactNode {
  const t = useText()
  return (
    <ol aria-label={t("changes>done")} className="grid gap-0.5" data-testid="actions-done">
      {actions.map((action, i) => (
        <li key={i} className="flex items-baseline gap-2.5">
          <span className="text-small text-muted tabular-nums">{timeText(seconds(action.at))}</span>{" "}
          {action.type === "command" ? (
            <code translate="no" className="font-mono text-small font-semibold wrap-anywhere">
              {action.text}
            </code>
          ) : (
            <strong className="font-semibold">{historyActionText(action)}</strong>
          )}
        </li>
      ))}
    </ol>
  )
}

function Statuses({ statuses }: { readonly statuses: readonly StatusChange[] }): ReactNode {
  const t = useText()
  const kinds = useWorld(({ booted }) => booted?.kinds)
  const titleOf = (key: string): string => {
    const [plural, ...path] = key.replace(/\/default(?=\/)/, "").split("/")
    const [machine, process] = path
    if (plural === "hosts") return t(process ? "changes>process" : "changes>machine", { machine, process })
    return `${kinds?.find((each) => each.plural === plural)?.kind ?? plural} ${path.join("/")}`
  }
  return (
    <table className="justify-self-start text-small" data-testid="status-changes">
      <thead className="text-left text-muted">
        <tr className="*:pr-6 *:font-medium">
          <th>{t("changes>statusOf")}</th>
          <th>{t("changes>before")}</th>
          <th>{t("changes>after")}</th>
        </tr>
      </thead>
      <tbody translate="no">
        {statuses.map(({ key, before = "–", after = "–", look }) => (
          <tr key={key} className="*:py-px *:pr-6 *:align-top">
            <td className="wrap-anywhere">{titleOf(key)}</td>
            <td>{before}</td>
            <td className={look === "failed" || look === "unknown" ? "font-medium text-failed" : ""}>{after}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
