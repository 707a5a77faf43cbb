import { ArrowRight, CircleCheck, CircleDashed, CircleX } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import type { PractisedTask } from "../../../../teaching/practice/tasks/summary.ts"
import { openCourseHome, openScenario } from "../../../navigation/links.ts"
import { Button, ButtonRow } from "../../../widgets/button.tsx"
import { useText } from "../../../widgets/text.ts"
import { progressStore } from "../../course/progress.ts"
import { todaysPractice } from "../../practice/task-sets.ts"
import type { Session } from "./session.tsx"

const icons = { solved: CircleCheck, failed: CircleX, skipped: CircleDashed } as const
const colours = { solved: "text-ready", failed: "text-failed", skipped: "text-muted" } as const

async function loadSummary({ set }: Session): Promise<readonly PractisedTask[]> {
  const { bankOf, summaryOf } = await import("../../practice/bank.ts")
  return summaryOf(await bankOf(set.edition), set, progressStore.getState().scenarios, Date.now())
}

const focus = (element: HTMLElement | null): void => element?.focus()

interface Props {
  readonly session: Session
  /** Returns to the task that is open. */
  readonly onClose: () => void
}

/** How each task of daily practice went, and when it comes back. */
export function SessionSummary({ session, onClose }: Props): ReactNode {
  const t = useText()
  const [opened] = useState(session)
  const [tasks, setTasks] = useState<readonly PractisedTask[]>([])
  // Without a connection, the count and the buttons are still of use.
  useEffect(() => void loadSummary(opened).then(setTasks, () => {}), [opened])
  const { solved, number } = session
  return (
    <section
      ref={focus}
      tabIndex={-1}
      aria-label={t("practice>summary>title")}
      className="appear lesson-text grid grid-cols-1 gap-4 overflow-y-auto px-(--gutter) py-4 outline-none"
      data-testid="practice-summary"
    >
      <div className="grid gap-1">
        <h3 className="text-lg leading-snug font-semibold">{t("practice>summary>title")}</h3>
        <p>{t("practice>summary>solved", { solved: solved.filter(Boolean).length, all: solved.length })}</p>
      </div>
      <ul className="grid grid-cols-1 gap-3 empty:hidden">
        {tasks.map((task, i) => (
          <Row
            key={task.name}
            task={task}
            onOpen={i + 1 === number ? onClose : () => openScenario({ name: task.name })}
          />
        ))}
      </ul>
      <ButtonRow>
        <Button variant="primary" onClick={openCourseHome}>
          {t("practice>summary>leave")}
          <ArrowRight size={14} aria-hidden="true" />
        </Button>
        <Button onClick={() => openScenario({ name: todaysPractice })}>{t("practice>more")}</Button>
      </ButtonRow>
    </section>
  )
}

function Row({ task, onOpen }: { readonly task: PractisedTask; readonly onOpen: () => void }): ReactNode {
  const t = useText()
  const { title, outcome, days } = task
  const Icon = icons[outcome]
  return (
    <li className="flex items-start gap-2">
      <Icon size={16} aria-hidden="true" className={`mt-1 shrink-0 ${colours[outcome]}`} />
      <div className="min-w-0 flex-1">
        <p className="font-medium">{title}</p>
        <p className="text-body text-muted">
          {t(`practice>summary>outcome>${outcome}`)} {days !== undefined && t("practice>summary>due", { count: days })}
        </p>
      </div>
      {outcome !== "solved" && (
        <Button className="shrink-0" onClick={onOpen}>
          {t("practice>summary>open")}
        </Button>
      )}
    </li>
  )
}
