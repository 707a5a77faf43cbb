import { CircleCheck, Flag, KeyRound, Lightbulb, type LucideIcon } from "lucide-react"
import type { ReactNode } from "react"
import { CoachNote } from "../../../tools/advice/coach-note.tsx"
import { ReadingArea } from "../../lesson/reading-area.tsx"
import { scrollIntoView } from "../../../platform/scroll.ts"
import { useText } from "../../../widgets/text.ts"
import { Card } from "../../../widgets/card.tsx"
import { TextWithCode } from "../../../widgets/text-with-code.tsx"
import { Remarks } from "../remarks.tsx"
import { CheckResults, hasSolution, Solution, TaskLinks, TaskText } from "../task-parts.tsx"
import { PracticeActions, type PracticeProps } from "./practice-actions.tsx"

/** The task, its help and its feedback scroll together. The buttons stay in view below them, as in a lesson. */
export function PracticeTask(props: PracticeProps): ReactNode {
  const t = useText()
  const { run, list } = props
  const [task] = list.tasks
  if (!task?.review) return null
  const { review } = task
  const isSolved = run.status === "passed"
  const hasFailed = !isSolved && run.goals.every(({ decidedAt }) => decidedAt !== undefined)
  const showsSolution = (isSolved || list.isSolutionOpen) && hasSolution(review)
  const hints = showsSolution ? [] : run.hints.flatMap(({ text }) => text ?? [])
  return (
    <section
      tabIndex={-1}
      aria-label={task.title}
      className={`appear lesson-text flex min-h-0 flex-col outline-none wrap-anywhere ${isSolved ? "[--tint:var(--ready)]" : ""}`}
    >
      <ReadingArea>
        <div className="grid grid-cols-1 gap-1 px-(--gutter) py-4 compact:py-2">
          <h3 className="text-lg leading-snug font-semibold compact:text-[15px]">{task.title}</h3>
          <p className="text-body text-muted empty:hidden">
            <TextWithCode text={run.description} />
          </p>
        </div>
        <div className="task-band grid grid-cols-1 gap-3 pt-4 pb-1 compact:gap-2 compact:pt-2">
          <Card icon={Flag} title={t("lesson>check>title")} waits={!isSolved}>
            <TaskText text={task.text} />
            <TaskLinks task={task} />
          </Card>
          {hints.map((hint, i) => (
            <div key={i} ref={scrollIntoView} data-testid="hint-text">
              <Help icon={Lightbulb} title={t("lesson>check>hintTitle", { number: i + 1 })}>
                <TaskText text={hint} />
              </Help>
            </div>
          ))}
          {isSolved && (
            <div ref={scrollIntoView} className="appear grid gap-1">
              <Success {...props} />
              <Remarks remarks={review.remarks} />
            </div>
          )}
          {showsSolution && (
            <div ref={isSolved ? undefined : scrollIntoView} data-testid="solution">
              <Help icon={KeyRound} title={t("exam>tasks>solution")}>
                <Solution review={review} />
              </Help>
            </div>
          )}
          {hasFailed && (
            <div
              key={run.goals[0]?.decidedAt}
              ref={keepInView}
              className="appear grid grid-cols-1 gap-2 rounded-lg border border-line bg-canvas p-3 text-body"
              data-testid="check-results"
            >
              <CheckResults review={review} />
            </div>
          )}
          {!isSolved && <CoachNote place="task" />}
        </div>
      </ReadingArea>
      <PracticeActions {...props} offersSolution={!showsSolution && hasSolution(review)} />
    </section>
  )
}

/** The diagnosis arrives after the results, and makes them taller. */
function keepInView(element: HTMLDivElement): () => void {
  const observer = new ResizeObserver(() => scrollIntoView(element))
  observer.observe(element)
  return () => observer.disconnect()
}

interface HelpProps {
  readonly icon: LucideIcon
  readonly title: string
  readonly children: ReactNode
}

const Help = ({ icon: Icon, title, children }: HelpProps): ReactNode => (
  <div className="grid grid-cols-1 gap-2 border-t border-line pt-2.5">
    <h4 className="flex items-center gap-1.5 text-body font-semibold text-muted">
      <Icon size={14} aria-hidden="true" />
      {title}
    </h4>
    {children}
  </div>
)

function Success({ list, session }: PracticeProps): ReactNode {
  const t = useText()
  return (
    <>
      <output className="flex items-center gap-2 font-semibold text-ready" data-testid="outcome">
        <CircleCheck size={18} aria-hidden="true" />
        {t("lesson>outcome>done")}
      </output>
      {session && list.isSolutionOpen && <p className="text-body text-muted">{t("practice>returns")}</p>}
    </>
  )
}
