import { ClipboardCheck, Timer } from "lucide-react"
import type { ReactNode } from "react"
import { attemptsIn } from "../../../teaching/practice/tasks/attempts.ts"
import { parseName } from "../../../teaching/practice/tasks/code.ts"
import { examNames, trackTitled } from "../../../teaching/practice/tasks/curriculum.ts"
import { useProgress } from "../course/progress.ts"
import { useText } from "../../widgets/text.ts"
import { newSetName } from "../practice/task-sets.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { openScenario } from "../../navigation/links.ts"

/** The offer of generated exams. */
export function PracticeCard(): ReactNode {
  const t = useText()
  const attempts = attemptsIn(useProgress(({ scenarios }) => scenarios))
  const latest = new Map(attempts.toSorted((a, b) => a.endedAt - b.endedAt).map(({ task, passed }) => [task, passed]))
  const solved = [...latest.values()].filter(Boolean).length
  return (
    <section className="grid gap-2 rounded-lg border border-line p-3 text-small" data-testid="practice">
      <h3 className="text-[14px] font-semibold">{t("practice>exams")}</h3>
      <p className="text-muted">{t("practice>about")}</p>
      <ButtonRow>
        {examNames.map((exam) => (
          <Button
            icon={Timer}
            variant="secondary"
            key={exam}
            onClick={() => openScenario({ name: newSetName({ kind: "exam", exam }) })}
          >
            {t("practice>exam", { exam: exam.toUpperCase() })}
          </Button>
        ))}
      </ButtonRow>
      {latest.size > 0 && <p className="text-muted">{t("practice>record", { solved, all: latest.size })}</p>}
    </section>
  )
}

/** Offers the test of the track with that title, if it has one. */
export function TrackTest({ title }: { readonly title: string }): ReactNode {
  const t = useText()
  const results = useProgress(({ scenarios }) => scenarios)
  const track = trackTitled(title)
  if (!track) return null
  const scores = Object.entries(results).flatMap(([name, { points, pointsMax }]) => {
    const code = parseName(name)
    return code?.kind === "test" && code.track === track ? [Math.round((100 * points) / pointsMax)] : []
  })
  return (
    <div className="flex items-center justify-between gap-2">
      <Button
        icon={ClipboardCheck}
        aria-label={`${t("practice>test")}: ${title}`}
        onClick={() => openScenario({ name: newSetName({ kind: "test", track }) })}
      >
        {t("practice>test")}
      </Button>
      {scores.length > 0 && (
        <span className="text-small text-muted">{t("practice>best", { percent: Math.max(...scores) })}</span>
      )}
    </div>
  )
}
