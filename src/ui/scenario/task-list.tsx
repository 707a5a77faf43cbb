import { CircleCheck, CircleX, Flag } from "lucide-react"
import { useEffect, useRef, type ReactNode } from "react"
import { splitAtFences } from "../../core/base/fenced-text.ts"
import type { TaskReview, TaskView } from "../../worker/protocol/scenario.ts"
import { useSavedClusters } from "../saved-clusters/state.ts"
import { Code } from "../lesson/code.tsx"
import { useText } from "../text.ts"
import { markTasks, useTaskMarks } from "../course/task-marks.ts"
import { GoalFeedback } from "../why/goal-feedback.tsx"
import { TextWithCode } from "../widgets/text-with-code.tsx"
import { Button } from "../widgets/button.tsx"
import { Remarks } from "./remarks.tsx"

/** The numbered tasks of a timed scenario, with their results once it is graded. */
export function TaskList({ tasks }: { readonly tasks: readonly TaskView[] }): ReactNode {
  return (
    <ol className="grid grid-cols-1 border-t border-line" data-testid="tasks">
      {tasks.map((task, i) => (
        <TaskRow key={task.name} task={task} number={i + 1} />
      ))}
    </ol>
  )
}

function TaskRow({ task, number }: { readonly task: TaskView; readonly number: number }): ReactNode {
  const t = useText()
  const { name, title, domain, text, links = [], points, pointsMax, review } = task
  const cluster = useSavedClusters(({ id }) => id)
  const { flagged, open } = useTaskMarks(cluster)
  const isFlagged = flagged.includes(name)
  const isOpen = open === undefined ? number === 1 && points === undefined : open === name
  const toggleFlag = (): void =>
    markTasks(cluster, { flagged: isFlagged ? flagged.filter((each) => each !== name) : [...flagged, name] })
  const row = useRef<HTMLLIElement>(null)
  // Closing a long task above this one would otherwise move it out of view.
  useEffect(() => {
    if (open === name) row.current?.scrollIntoView({ block: "nearest" })
  }, [open, name])
  return (
    <li ref={row} className="scroll-mt-12 border-b border-line" data-testid={`task-${name}`}>
      <details open={isOpen}>
        <summary
          className="ml-4.5 cursor-pointer list-outside py-1.5 hover:bg-hover"
          onClick={(event) => {
            event.preventDefault()
            markTasks(cluster, { open: isOpen ? "" : name })
          }}
        >
          <span className="float-right ml-2 flex items-center gap-1.5 text-small leading-[21px] text-muted tabular-nums">
            {isFlagged && <Flag size={13} className="text-accent" aria-label={t("exam>tasks>flagged")} />}
            {points === undefined ? t("scenario>goals>points", { count: pointsMax }) : `${points}/${pointsMax}`}
            {points !== undefined && <Outcome passed={points === pointsMax} />}
          </span>
          <span className="font-medium">
            {number}. {title}
          </span>
        </summary>
        <div className="grid grid-cols-1 gap-2.5 pb-3">
          {domain !== "" && <p className="text-small text-muted">{domain}</p>}
          <TaskText text={text} />
          {links.map((link) => (
            <a key={link} href={link} target="_blank" rel="noreferrer" className="text-small text-accent underline">
              {link.replace(/^https:\/\/|\/$/g, "").replace(/\/.*\//, "/…/")}
            </a>
          ))}
          {points === undefined && (
            <Button icon={Flag} className="-ml-2 justify-self-start" onClick={toggleFlag}>
              {t(isFlagged ? "exam>tasks>unflag" : "exam>tasks>flag")}
            </Button>
          )}
          {review && <Review review={review} />}
        </div>
      </details>
    </li>
  )
}

/** Outside fenced code blocks, each line is a paragraph, or an item of a list if it starts with "- ". */
const TaskText = ({ text }: { readonly text: string }): ReactNode => (
  <div className="grid grid-cols-1 gap-1.5">
    {splitAtFences(text).map(({ text: part, language }, i) =>
      language === undefined ? (
        <Paragraphs key={i} text={part} />
      ) : (
        <Code key={i} language={language} text={part} host={undefined} file={undefined} />
      ),
    )}
  </div>
)

const Paragraphs = ({ text }: { readonly text: string }): ReactNode =>
  text.split("\n").map((line, i) => (
    <p key={i} className={line.startsWith("- ") ? "ml-4.5 list-item list-disc" : "empty:hidden"}>
      <TextWithCode text={line.replace(/^- /, "")} />
    </p>
  ))

function Outcome({ passed }: { readonly passed: boolean }): ReactNode {
  const t = useText()
  return passed ? (
    <CircleCheck size={15} className="shrink-0 text-ready" aria-label={t("exam>tasks>met")} />
  ) : (
    <CircleX size={15} className="shrink-0 text-failed" aria-label={t("exam>tasks>missed")} />
  )
}

function Review({ review: { checks, remarks, explanation, solution } }: { readonly review: TaskReview }): ReactNode {
  const t = useText()
  const heading = "text-small font-semibold text-muted"
  return (
    <>
      <h3 className={heading}>{t("exam>tasks>checks")}</h3>
      <ul className="grid gap-1.5">
        {checks.map(({ goal, text, points, passed, why }, i) => (
          <li key={i} className="flex items-start gap-2 [&>svg]:mt-0.75">
            <Outcome passed={passed} />
            <span className="flex-1">
              <TextWithCode text={text} />
              {!passed && (
                <span className="block text-muted">
                  <GoalFeedback goal={goal} why={why} />
                </span>
              )}
            </span>
            <span className="shrink-0 text-muted tabular-nums">{`${passed ? points : 0}/${points}`}</span>
          </li>
        ))}
      </ul>
      <Remarks remarks={remarks} />
      {(explanation !== "" || solution.length > 0) && <h3 className={heading}>{t("exam>tasks>solution")}</h3>}
      {explanation !== "" && <TaskText text={explanation} />}
      {solution.map(({ line, node }, i) => (
        <Code key={i} language="console" text={line.trimEnd()} host={node} file={undefined} isScript />
      ))}
    </>
  )
}
