import type { ReactNode } from "react"
import { useStore } from "zustand"
import { goalCells, goalColumns, notesOf, selfReportedText } from "../../../worker/grading/sheets/result-sheet.ts"
import { goalTitle } from "../../../core/base/goal-title.ts"
import type { Grade } from "../../../worker/protocol/grading.ts"
import { useText } from "../../widgets/text.ts"
import { spanText } from "../../platform/time.ts"
import { Button } from "../../widgets/button.tsx"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { grading } from "./actions.ts"
import { openRun } from "./viewed-run.ts"
import { Diagnosed } from "./diagnosed.tsx"
import { TimeFactorLabel } from "../../learning/course/extra-time-note.tsx"

/** One row per file, and one column per goal. */
export function GradeTable({ grades }: { readonly grades: readonly Grade[] }): ReactNode {
  const t = useText()
  const goals = goalColumns(grades)
  const written = listAt(
    useStore(grading, ({ scenario }) => scenario?.script),
    "goals",
  )
  const titleOf = (goal: string): string =>
    goalTitle(
      goal,
      textAt(
        written.find(({ name }) => name === goal),
        "title",
      ),
    )
  const scores = [t("grading>points"), ...goals.map(titleOf), t("grading>time"), t("grading>hints")]
  return (
    <div className="min-h-24 overflow-auto">
      <table className="w-full text-left text-small tabular-nums [&_:is(td,th)]:px-2 [&_:is(td,th)]:py-1.5">
        <thead className="sticky top-0 bg-surface text-muted">
          <tr>
            {[t("grading>student"), ...scores, t("grading>state"), t("grading>recording")].map((title, column) => (
              <th key={column} scope="col" className="font-medium">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {grades.map((grade, row) => (
            <Row key={row} grade={grade} goals={goals} scoreColumns={scores.length} />
          ))}
        </tbody>
      </table>
    </div>
  )
}

interface RowProps {
  readonly grade: Grade
  readonly goals: readonly string[]
  readonly scoreColumns: number
}

function Row({ grade, goals, scoreColumns }: RowProps): ReactNode {
  const t = useText()
  const run = grade.status === "error" ? undefined : grade
  return (
    <tr className="border-t border-line align-baseline">
      <th scope="row" className="max-w-56 min-w-32 font-medium wrap-anywhere">
        {run?.student}
        <span className="block font-normal text-muted">{grade.file}</span>
      </th>
      {run ? (
        <>
          <td className="font-semibold">
            {`${run.points}/${run.pointsMax}`}
            <Diagnosed diagnosed={run.diagnosed} />
          </td>
          {goalCells(run, goals).map((goal, column) => (
            <td key={column}>{goal ? `${goal.points}/${goal.pointsMax}` : "–"}</td>
          ))}
          <td className="whitespace-nowrap">
            {spanText(t, run.seconds * 1e6)}
            <TimeFactorLabel factor={run.timeFactor} />
          </td>
          <td>{run.hintCost > 0 ? `${run.hints} (−${run.hintCost})` : run.hints}</td>
        </>
      ) : (
        <td colSpan={scoreColumns}>–</td>
      )}
      <td className="max-w-80 min-w-32 whitespace-pre-line wrap-anywhere">
        <span className={`block font-medium ${grade.status === "ok" ? "" : "text-failed"}`}>
          {t(`grading>status>${grade.status}`)}
        </span>
        {notesOf(grade).join("\n")}
        {run?.selfReported && (
          <span className="block text-muted">
            {t("classSheet>selfReported", { text: selfReportedText(run.selfReported) })}
          </span>
        )}
      </td>
      <td>
        {run && (
          <Button
            variant="secondary"
            className="whitespace-nowrap"
            aria-label={t("grading>openOf", { name: run.student || run.file })}
            onClick={() => void openRun(run.run, run.student || run.file)}
          >
            {t("grading>open")}
          </Button>
        )}
      </td>
    </tr>
  )
}
