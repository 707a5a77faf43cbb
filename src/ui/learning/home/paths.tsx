import { Check, Compass, GraduationCap, Rocket, Route, ShieldCheck, Siren, type LucideIcon } from "lucide-react"
import type { ReactNode } from "react"
import type { LearningPath } from "../../../teaching/lessons/contract.ts"
import { useProgress } from "../course/progress.ts"
import { useText } from "../../widgets/text.ts"
import { lessonsIn, useLibrary } from "../course/library.ts"
import { lessonsOnPath, remaining, hoursOf } from "../course/overview.ts"
import { Bar, clickableCard, Section } from "./parts.tsx"

const icons: ReadonlyMap<string, LucideIcon> = new Map([
  ["understand", Compass],
  ["ship", Rocket],
  ["on-call", Siren],
  ["security", ShieldCheck],
])

interface Props {
  readonly paths: readonly LearningPath[]
  readonly chosen: string | undefined
  /** Undefined chooses the whole course. */
  readonly onChoose: (id: string | undefined) => void
}

/** The paths by goal. Choosing one narrows the list of lessons, and decides which lesson comes next. */
export function Paths({ paths, chosen, onChoose }: Props): ReactNode {
  const t = useText()
  const all = lessonsIn(useLibrary())
  const journeys = useProgress((state) => state.journeys)
  if (paths.length === 0) return null
  return (
    <Section
      title={t("course>paths>title")}
      about={t("course>paths>hint")}
      controls={
        chosen !== undefined && (
          <button
            type="button"
            className="h-8 font-medium text-accent hover:underline"
            onClick={() => onChoose(undefined)}
          >
            {t("course>paths>all")}
          </button>
        )
      }
    >
      <ul className="grid grid-cols-1 gap-3 @xl:grid-cols-2 @4xl:grid-cols-3">
        {paths.map((path) => {
          const lessons = lessonsOnPath(path, all)
          const done = lessons.length - remaining(lessons, journeys).length
          const isChosen = path.id === chosen
          const Icon = isChosen ? Check : (icons.get(path.id) ?? (path.exam === undefined ? Route : GraduationCap))
          return (
            <li key={path.id} className={path.default ? "@4xl:col-span-2" : ""}>
              <button
                type="button"
                aria-pressed={isChosen}
                className={`${clickableCard} flex size-full gap-3 p-3.5 aria-pressed:border-accent aria-pressed:ring-3 aria-pressed:ring-accent/25`}
                onClick={() => onChoose(isChosen ? undefined : path.id)}
                data-testid={`path-${path.id}`}
              >
                <span
                  className={`grid size-10 shrink-0 place-items-center rounded-lg ${isChosen ? "bg-accent text-on-accent" : "bg-hover"}`}
                >
                  <Icon size={20} strokeWidth={1.75} aria-hidden="true" />
                </span>
                <span className="flex min-w-0 flex-1 flex-col">
                  <span className="text-[15px] leading-5 font-semibold">{path.title}</span>
                  <span className="mt-0.5 flex-1 text-muted">{path.summary}</span>
                  <span className="mt-2 grid grid-cols-[1fr_auto] items-center gap-3 text-small text-muted">
                    <Bar done={done} all={lessons.length} />
                    {t("course>paths>count", { done, all: lessons.length })}
                    {hoursOf(lessons) > 0 && ` · ${t("course>paths>hours", { count: hoursOf(lessons) })}`}
                  </span>
                </span>
              </button>
            </li>
          )
        })}
      </ul>
    </Section>
  )
}
