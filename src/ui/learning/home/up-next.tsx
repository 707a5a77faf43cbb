import { ArrowRight, ChevronRight, Play, Repeat, Siren, type LucideIcon } from "lucide-react"
import type { ReactNode } from "react"
import { lessonStatus } from "../../../teaching/lessons/completion.ts"
import type { Course, LessonTitle } from "../../../teaching/lessons/contract.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { todaysIncident } from "../practice/generate-incident.ts"
import { useProgress } from "../course/progress.ts"
import { todaysPractice } from "../practice/task-sets.ts"
import { useText } from "../../widgets/text.ts"
import { SiteLink } from "../../widgets/site-link.tsx"
import { remaining } from "../course/overview.ts"
import { pageLink } from "../course/page-link.ts"
import { Orbits } from "./orbits.tsx"
import { card, clickableCard, LessonLink, Pause } from "./parts.tsx"
import { openScenario, returnToScenario } from "../../navigation/links.ts"

interface Props {
  readonly tracks: readonly Course[]
  /** The lessons of the chosen path, whose title is `path`, or of the whole course. */
  readonly lessons: readonly LessonTitle[]
  readonly path: string | undefined
  readonly next: LessonTitle | undefined
}

/** The top of the course home: the one lesson to do now, and today's practice. */
export function UpNext({ tracks, lessons, path, next }: Props): ReactNode {
  const t = useText()
  const journeys = useProgress((state) => state.journeys)
  const done = lessons.length - remaining(lessons, journeys).length
  const status = next && lessonStatus(journeys[next.id])
  const lead = status === "new" && Object.keys(journeys).length === 0 ? "first" : (status ?? "completed")
  return (
    <div className="grid grid-cols-1 gap-3 @4xl:grid-cols-3">
      {lessons.length > 0 && (
        <section
          className={`${card} flex items-center gap-6 bg-linear-to-br from-accent/10 to-transparent to-70% p-5 @xl:pl-8 @4xl:col-span-2`}
        >
          <div className="grid min-w-0 flex-1 justify-items-start gap-2">
            <p className="font-semibold text-accent">{t(`course>lead>${lead}`)}</p>
            <h2 className="text-[24px] leading-8 font-semibold tracking-tight @xl:text-[28px] @xl:leading-9">
              {next?.title ?? t("course>allDone")}
            </h2>
            <p className="text-[15px] leading-6 text-muted">{next ? next.summary : t("course>allDoneHint")}</p>
            {next && (
              <div className="mt-2 flex flex-wrap items-center gap-3">
                <LessonLink
                  lesson={next}
                  className="inline-flex h-10 items-center gap-2 rounded-lg bg-accent px-4 text-[14px] font-semibold text-on-accent hover:brightness-110"
                  data-testid="course-continue"
                >
                  {t(status === "new" ? "course>start" : "course>continue")}
                  <span className="sr-only">: {next.title}</span>
                  <ArrowRight size={16} aria-hidden="true" />
                </LessonLink>
                {next.minutes > 0 && (
                  <span className="text-muted">{t("lesson>minutes", { minutes: next.minutes })}</span>
                )}
              </div>
            )}
            <p className="mt-2 text-small text-muted" data-testid="course-progress">
              {path !== undefined && `${path} · `}
              {t("course>progress", { done, all: lessons.length })}
            </p>
          </div>
          <Orbits tracks={tracks} next={next} />
        </section>
      )}
      <Today />
    </div>
  )
}

function Today(): ReactNode {
  const t = useText()
  const running = useWorld(({ scenarioRun: run }) =>
    run && !run.isOfLesson && run.endedAt === undefined ? run.title : undefined,
  )
  const offer = (name: string): Pick<OfferProps, "href" | "onOpen"> => ({
    href: pageLink("scenario", name),
    onOpen: () => openScenario({ name }),
  })
  return (
    <section aria-label={t("course>today")} className="grid auto-rows-fr grid-cols-1 gap-3 only:col-span-full">
      {running !== undefined && (
        <Offer
          icon={Play}
          title={t("course>running")}
          about={running}
          href={location.pathname}
          onOpen={returnToScenario}
        />
      )}
      <Offer icon={Repeat} title={t("practice>daily")} about={t("practice>dailyHint")} {...offer(todaysPractice)} />
      <Offer
        icon={Siren}
        title={t("course>todaysIncident")}
        about={t("course>todaysIncidentHint")}
        {...offer(todaysIncident)}
      />
    </section>
  )
}

interface OfferProps {
  readonly icon: LucideIcon
  readonly title: string
  readonly about: string
  readonly href: string
  readonly onOpen: () => void
}

function Offer({ icon: Icon, title, about, ...link }: OfferProps): ReactNode {
  return (
    <SiteLink {...link} className={`${clickableCard} flex items-center gap-3 px-4 py-3`}>
      <span className="grid size-10 shrink-0 place-items-center rounded-lg bg-accent/10 text-accent">
        <Icon size={20} aria-hidden="true" />
      </span>
      <span className="min-w-0 flex-1">
        <span className="block text-[15px] leading-6 font-semibold">{title}</span>
        <span className="block text-muted">
          <Pause />
          {about}
        </span>
      </span>
      <ChevronRight size={16} aria-hidden="true" className="shrink-0 text-muted" />
    </SiteLink>
  )
}
