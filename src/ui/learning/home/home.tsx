import { Clapperboard, Dices, Table2, Zap } from "lucide-react"
import { useEffect, useRef, useState, type ReactNode } from "react"
import type { Catalog, DrillTitle } from "../../../teaching/lessons/contract.ts"
import { OnCall } from "./on-call.tsx"
import { useCompact } from "../../platform/use-compact.ts"
import { useProgress } from "../course/progress.ts"
import { RecapCard } from "./recap-card.tsx"
import { PracticeCard } from "./practice-card.tsx"
import { QuizOffer } from "../quiz/quiz-offer.tsx"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { useText } from "../../widgets/text.ts"
import { useChosenPath, followPath, useDefaultPath, useLessonOrder } from "../course/chosen-path.ts"
import { assignmentsIn, lessonsIn, loadLibrary, removeCourse, removeImports, useLibrary } from "../course/library.ts"
import { lessonToContinue, pickDrill } from "../course/overview.ts"
import { ImportForm } from "./import-form.tsx"
import { Lessons } from "./lessons.tsx"
import { MasterySection } from "./mastery-section.tsx"
import { Section } from "./parts.tsx"
import { Paths } from "./paths.tsx"
import { CardGrid, Group, LessonRow, type Item } from "./rows.tsx"
import { SyllabusSection } from "./syllabus.tsx"
import { UpNext } from "./up-next.tsx"
import { Button } from "../../widgets/button.tsx"
import { otherCourses, switchCourse } from "../course/other-courses.ts"
import { openInstructorTools } from "../scenario/scenario-store.ts"
import { openGrading, openScenario, openSitePage } from "../../navigation/links.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { pageOn } from "../../navigation/screen.ts"
import { newSeed } from "../scenario/runner/actions.ts"
import { PathOutline } from "./path-outline.tsx"
import { ExtraTimeLink } from "../course/extra-time-link.tsx"
import { ExtraTimeNote } from "../course/extra-time-note.tsx"
import { pageQuery } from "../../navigation/destination.ts"

const isDrill = ({ tasks }: DrillTitle): boolean => tasks === undefined

function scrollTo(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" })
}

/** Focuses the page if the control that opened it is gone, so that the keyboard scrolls it. */
function takeFocus(element: HTMLElement | null): void {
  if (!isEmbedded && document.activeElement === document.body) element?.focus()
}

/** The course's home page. Everything on it comes from the site's catalog, so any course gets the same page. */
export function CourseHome({ backup }: { readonly backup: ReactNode }): ReactNode {
  const t = useText()
  const { catalog, error } = useLibrary()
  useEffect(() => void loadLibrary(), [])
  return (
    <div
      ref={takeFocus}
      tabIndex={-1}
      className="@container relative h-full overflow-y-auto bg-canvas normal-nums outline-none"
      data-testid="shelf"
    >
      <div className="mx-auto grid max-w-290 grid-cols-1 gap-10 p-4 pb-12 wrap-anywhere @xl:p-6 @xl:pb-16">
        {error !== undefined && (
          <p
            key={error}
            ref={scrollTo}
            role="alert"
            className="-mb-6 rounded-xl border border-failed px-4 py-3"
            data-testid="course-error"
          >
            {error} {!catalog && <Button onClick={() => void loadLibrary()}>{t("course>retry")}</Button>}
          </p>
        )}
        {catalog ? (
          <Sections catalog={catalog} backup={backup} />
        ) : (
          error === undefined && <p className="text-muted">{t("late>coming")}</p>
        )}
      </div>
    </div>
  )
}

function choosePath(id: string | undefined): void {
  followPath(id)
  openSitePage("course", id)
}

/** A link to a path chooses it, and Back undoes the choice. Arriving with no path in the address keeps the stored one. */
function usePathInAddress(): void {
  const topic = useScreen(pageOn)?.topic
  const previous = useRef(topic)
  useEffect(() => {
    if (topic !== undefined || previous.current !== undefined) followPath(topic)
    previous.current = topic
  }, [topic])
}

function Sections({
  catalog: { courses, paths = [], drills, syllabus },
  backup,
}: {
  readonly catalog: Catalog
  readonly backup: ReactNode
}): ReactNode {
  const t = useText()
  const library = useLibrary()
  const journeys = useProgress((state) => state.journeys)
  const [query, setQuery] = useState("")
  usePathInAddress()
  const chosen = useChosenPath()
  const lessons = useLessonOrder()
  const next = lessonToContinue(lessons, journeys)
  const defaultPath = useDefaultPath()
  const followed = chosen ?? (next && defaultPath?.lessons.includes(next) ? defaultPath : undefined)
  const projects = courses.flatMap((track) => (track.projects ? track.lessons : []))
  const assigned = new Set(assignmentsIn(library).map((each) => "key" in each && each.key))
  const imported = library.imported
    .filter(({ key }) => !assigned.has(key))
    .flatMap<Item>(({ lesson, drill }) => lesson ?? drill ?? [])
  const tracks = courses.filter((track) => !track.projects)
  return (
    <>
      <ExtraTimeNote className="-mb-6" />
      <OtherCourses />
      <ImportedSyllabuses />
      {syllabus && <SyllabusSection syllabus={syllabus} />}
      <div className="grid grid-cols-1 gap-3 empty:hidden">
        {!syllabus && (
          <UpNext tracks={courses} lessons={followed?.lessons ?? lessons} path={followed?.path.title} next={next} />
        )}
        <RecapCard />
        <Group
          title={t("course>own>imported")}
          items={query === "" ? imported : []}
          controls={<Button onClick={() => void removeImports()}>{t("course>own>remove")}</Button>}
        />
      </div>
      {!syllabus && defaultPath && (!chosen || chosen.path.default) && <PathOutline {...defaultPath} next={next} />}
      <Paths paths={paths} chosen={chosen?.path.id} onChoose={choosePath} />
      {(!syllabus || chosen) && (
        <Lessons tracks={tracks} chosen={chosen} next={next} query={query} onQuery={setQuery} />
      )}
      {query === "" && projects.length > 0 && (
        <Section title={t("course>projects>title")} about={t("course>projects>hint")} testId="projects">
          <CardGrid>
            {projects.map((lesson) => (
              <LessonRow key={lesson.folder} lesson={lesson} />
            ))}
          </CardGrid>
        </Section>
      )}
      {(!syllabus || chosen) && (
        <MasterySection key={chosen?.path.exam} lessons={lessonsIn(library)} exam={chosen?.path.exam} />
      )}
      <Practice drills={query === "" && !syllabus ? drills.filter(({ path }) => !assigned.has(path)) : []} />
      <footer className="grid grid-cols-1 items-start gap-8 border-t border-line pt-6 @4xl:grid-cols-3">
        {backup}
        <ImportForm />
        <section className="grid justify-items-start gap-1.5 text-small">
          <h2 className="text-body font-semibold">{t("course>teach")}</h2>
          <p className="text-muted">{t("scenario>direct>hint")}</p>
          {!isEmbedded && (
            <Button icon={Clapperboard} className="-ml-2" onClick={() => openSitePage("builder")}>
              {t("scenario>builder>open")}
            </Button>
          )}
          <Button icon={Zap} className="-ml-2" onClick={() => void openInstructorTools()} data-testid="direct">
            {t("scenario>direct>open")}
          </Button>
          {!isEmbedded && (
            <Button icon={Table2} className="-ml-2" onClick={openGrading}>
              {t("classSheet>title")}
            </Button>
          )}
          {!isEmbedded && <ExtraTimeLink link={new URL(pageQuery({ name: "course" }), location.href).href} />}
        </section>
      </footer>
    </>
  )
}

function OtherCourses(): ReactNode {
  const t = useText()
  const others = otherCourses()
  if (others.length === 0) return null
  return (
    <nav
      aria-label={t("course>syllabus>others")}
      className="-mb-7 flex flex-wrap items-center gap-2 text-small text-muted"
    >
      {t("course>syllabus>others")}
      {others.map(({ id, title, scope }) => (
        <Button key={id} variant="secondary" onClick={() => switchCourse(scope)}>
          {title}
        </Button>
      ))}
    </nav>
  )
}

function ImportedSyllabuses(): ReactNode {
  const t = useText()
  return useLibrary().imported.map(
    ({ key, syllabus }) =>
      syllabus && (
        <SyllabusSection
          key={key}
          syllabus={syllabus}
          controls={<Button onClick={() => void removeCourse(key)}>{t("course>syllabus>remove")}</Button>}
        />
      ),
  )
}

function Practice({ drills }: { readonly drills: readonly DrillTitle[] }): ReactNode {
  const t = useText()
  const compact = useCompact()
  const results = useProgress((state) => state.scenarios)
  const openRandomDrill = (): void => {
    const drill = pickDrill(drills.filter(isDrill), results, Math.random())
    if (drill) openScenario({ drill, seed: newSeed() })
  }
  return (
    <Section title={t("practice>title")}>
      <div className="grid grid-cols-1 gap-3 *:content-start *:rounded-xl *:bg-raised *:p-4 @4xl:grid-cols-3">
        <OnCall />
        <PracticeCard />
        <QuizOffer />
      </div>
      <Group
        title={t("course>drills")}
        about={t("scenario>hint")}
        items={drills.filter(isDrill)}
        controls={
          <Button icon={Dices} onClick={openRandomDrill} data-testid="random-drill">
            {t("course>randomDrill")}
          </Button>
        }
        isFolded={compact}
        testId="scenarios"
      />
      <Group
        title={t("course>practiceExams")}
        about={t("course>practiceExamsHint")}
        items={drills.filter((drill) => !isDrill(drill))}
        testId="practice-exams"
      />
    </Section>
  )
}
