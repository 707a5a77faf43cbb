import { ArrowRight, KeyRound, Lightbulb, PenLine, RotateCcw, SquareTerminal } from "lucide-react"
import type { ReactNode } from "react"
import type { Text } from "../../../../messages/format.ts"
import { solutionHint, type ScenarioRunView, type TaskListView } from "../../../../worker/protocol/scenario.ts"
import { examClusterOf } from "../runner/reopen-task.ts"
import { openTerminal } from "../../../cluster/engine/terminal-tabs.ts"
import { showTab } from "../../../view-state/settings.ts"
import { useText } from "../../../widgets/text.ts"
import type { Action } from "../../../widgets/action.ts"
import { IconMenu } from "../../../widgets/bar-button.tsx"
import { Button, ButtonRow } from "../../../widgets/button.tsx"
import { MenuItems } from "../../../widgets/menu-items.tsx"
import { Menu } from "../../../widgets/menu.tsx"
import type { Session } from "./session.tsx"
import { openCluster, openCourseHome, openScenario } from "../../../navigation/links.ts"
import { runAgain, submitTasks, takeHint } from "../runner/actions.ts"

export interface PracticeProps {
  readonly run: ScenarioRunView
  readonly list: TaskListView
  readonly session: Session | undefined
  /** Ends the session with its summary. */
  readonly onFinish: () => void
}

const restart = (): void => runAgain()

/** The status of a practice task, and its buttons. */
export function PracticeActions({
  offersSolution,
  ...props
}: PracticeProps & { readonly offersSolution: boolean }): ReactNode {
  const t = useText()
  const { run } = props
  const onward = onwardAction(t, props)
  const menuActions: readonly Action[] = [
    { id: "open-terminal", icon: SquareTerminal, name: t("lesson>check>terminal"), run: openTerminal },
    { id: "open-editor", icon: PenLine, name: t("lesson>check>editor"), run: () => showTab("editor") },
    { id: "restart-task", icon: RotateCcw, name: t("practice>restart"), hint: t("practice>restartHint"), run: restart },
    onward,
  ]
  return (
    <div
      className="task-band grid shrink-0 grid-cols-[minmax(0,1fr)_auto] items-end gap-x-1 gap-y-2 py-3 compact:gap-y-1 compact:py-2"
      data-task-actions
    >
      <output className="col-span-2 min-h-4 pr-22 text-body text-muted" data-testid="standing">
        {statusText(t, props)}
      </output>
      <ButtonRow>
        {run.status === "playing" ? (
          <OpenTaskButtons run={run} offersSolution={offersSolution} />
        ) : run.status === "passed" ? (
          <Button variant="primary" onClick={onward.run} data-testid="continue">
            {onward.name}
            <ArrowRight size={14} aria-hidden="true" />
          </Button>
        ) : (
          <Button variant="primary" icon={RotateCcw} onClick={restart}>
            {t("practice>restart")}
          </Button>
        )}
      </ButtonRow>
      <IconMenu
        label={t("practice>options")}
        data-testid="task-menu"
        menu={(menu) => (
          <Menu {...menu} className="w-72">
            <MenuItems actions={menuActions} />
          </Menu>
        )}
      />
    </div>
  )
}

function OpenTaskButtons({
  run,
  offersSolution,
}: Pick<PracticeProps, "run"> & { readonly offersSolution: boolean }): ReactNode {
  const t = useText()
  const next = run.taskList?.isSolutionOpen ? undefined : run.hints.find(({ text }) => text === undefined)
  return (
    <>
      <Button variant="primary" onClick={submitTasks} data-testid="check">
        {t("practice>check")}
      </Button>
      {next && (
        <Button icon={Lightbulb} disappears onClick={() => takeHint(next.hint)} data-testid="take-hint">
          {t(next.hint === 0 ? "lesson>check>hint" : "lesson>check>nextHint")}
        </Button>
      )}
      {offersSolution && (
        <Button icon={KeyRound} disappears onClick={() => takeHint(solutionHint)} data-testid="show-solution">
          {t("practice>solution")}
        </Button>
      )}
    </>
  )
}

/** Where the learner goes after this task, whether it is solved or not. */
function onwardAction(t: Text, { run, list, session, onFinish }: PracticeProps): Action {
  const action = (name: string, go: () => unknown): Action => ({
    id: "leave-task",
    icon: ArrowRight,
    name,
    run: () => void go(),
  })
  const [exam, next] = [examClusterOf(list), session?.next]
  if (exam !== undefined) return action(t("practice>results"), () => openCluster(exam))
  if (next === undefined) return action(t("practice>finish"), session ? onFinish : openCourseHome)
  return action(t(run.status === "passed" ? "practice>next" : "practice>skip"), () => openScenario({ name: next }))
}

function statusText(t: Text, { run: { status, goals, why }, list, session }: PracticeProps): string {
  if (status === "broken") return why
  if (status === "passed") return t(session && !session.next ? "practice>done" : "practice>allPassed")
  if (status !== "playing") return t("practice>ended")
  if (list.submittedAt !== undefined) return t("practice>checking")
  if (goals.some(({ decidedAt }) => decidedAt === undefined)) return t("practice>unchecked")
  return t("practice>checked", { passed: goals.filter(({ state }) => state === "passed").length, all: goals.length })
}
