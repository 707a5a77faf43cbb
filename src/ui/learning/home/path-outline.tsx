import type { ReactNode } from "react"
import { card, LessonLink, Section, StatusIcon, useLessonStatus } from "./parts.tsx"
import type { LessonTitle } from "../../../teaching/lessons/contract.ts"
import { useText } from "../../widgets/text.ts"
import type { ChosenPath } from "../course/chosen-path.ts"
import { hoursOf } from "../course/overview.ts"
import { TitleText } from "./title-text.tsx"

interface Props extends ChosenPath {
  readonly next: LessonTitle | undefined
}

/** A path's lessons as a numbered list. */
export function PathOutline({ path, lessons, next }: Props): ReactNode {
  const t = useText()
  const hours = t("course>paths>hours", { count: hoursOf(lessons) })
  return (
    <Section title={`${path.title} · ${hours}`} about={path.summary} testId="path-outline">
      <ol className={`${card} gap-x-3 p-2 @2xl:columns-2 @5xl:columns-3`}>
        {lessons.map((lesson, index) => (
          <Row key={lesson.folder} lesson={lesson} number={index + 1} isNext={lesson === next} />
        ))}
      </ol>
    </Section>
  )
}

interface RowProps {
  readonly lesson: LessonTitle
  readonly number: number
  readonly isNext: boolean
}

function Row({ lesson, number, isNext }: RowProps): ReactNode {
  const t = useText()
  const status = useLessonStatus(lesson)
  return (
    <li className="break-inside-avoid" aria-current={isNext ? "step" : undefined}>
      <LessonLink
        lesson={lesson}
        className={`flex items-center gap-2 rounded-lg px-2 py-1.5 hover:bg-hover ${isNext ? "bg-accent/10 font-semibold" : ""}`}
      >
        <span className="grid w-5 shrink-0 place-items-center text-small text-muted" aria-hidden="true">
          {status === "new" ? number : <StatusIcon status={status} />}
        </span>
        <span className="min-w-0 flex-1">
          <TitleText of={lesson} />
          {status !== "new" && <span className="sr-only">, {t(`course>status>${status}`)}</span>}
        </span>
        <span className="shrink-0 text-small font-normal text-muted">
          {t("lesson>minutes", { minutes: lesson.minutes })}
        </span>
      </LessonLink>
    </li>
  )
}
