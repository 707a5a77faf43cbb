import { Dumbbell, FlaskConical, LibraryBig, LifeBuoy } from "lucide-react"
import type { ReactNode } from "react"
import type { Catalog } from "../../../teaching/lessons/contract.ts"
import { pageQuery } from "../../navigation/destination.ts"
import { openSitePage } from "../../navigation/links.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { answerUrl, hasAnswers } from "../../platform/site-url.ts"
import { Button } from "../../widgets/button.tsx"
import { ConfirmButton } from "../../widgets/confirm-button.tsx"
import { SiteLink } from "../../widgets/site-link.tsx"
import { useText } from "../../widgets/text.ts"
import { useChosenPath, useDefaultPath, useLessonOrder, useNextLesson } from "../course/chosen-path.ts"
import { ExtraTimeNote } from "../course/extra-time-note.tsx"
import { isAssigned, removeCourse, removeImports, syllabusesIn, useLibrary } from "../course/library.ts"
import { useOfferedPages } from "../course/offered-pages.ts"
import { otherCourses, switchCourse } from "../course/other-courses.ts"
import { ImportForm } from "./import-form.tsx"
import { Offer, RunningScenario } from "./offer.tsx"
import { textLink } from "./parts.tsx"
import { PathOutline } from "./path-outline.tsx"
import { linkToPlace, usePathInAddress } from "./place.ts"
import { RecapCard } from "./recap-card.tsx"
import { Group, type Item } from "./rows.tsx"
import { CourseSearch } from "./search.tsx"
import { SyllabusSection } from "./syllabus.tsx"
import { UpNext } from "./up-next.tsx"

export interface HomeProps {
  readonly catalog: Catalog
  readonly backup: ReactNode
}

const places = [
  { name: "lessons", icon: LibraryBig },
  { name: "practice", icon: Dumbbell },
] as const

const unfoldedImportsMax = 6

/** The course home: the search, the next step, the path that the learner follows, and the links to everything else. */
export function Home({ catalog: { courses, syllabus }, backup }: HomeProps): ReactNode {
  const t = useText()
  usePathInAddress()
  const chosen = useChosenPath()
  const defaultPath = useDefaultPath()
  const lessons = useLessonOrder()
  const offered = useOfferedPages()
  const hasAssignments = syllabusesIn(useLibrary()).length > 0
  const next = useNextLesson()
  const followed = chosen ?? (next && defaultPath?.lessons.includes(next) ? defaultPath : undefined)
  const outlined = chosen ?? defaultPath ?? { lessons: courses.flatMap((track) => track.lessons) }
  return (
    <>
      <ExtraTimeNote className="-mb-6" />
      <OtherCourses />
      <CourseSearch />
      <ImportedSyllabuses />
      {syllabus && <SyllabusSection syllabus={syllabus} />}
      <div className="grid grid-cols-1 gap-4 empty:hidden">
        {!hasAssignments && (
          <UpNext tracks={courses} lessons={followed?.lessons ?? lessons} path={followed?.path.title} next={next} />
        )}
        {!syllabus && <RunningScenario />}
        <RecapCard />
        <Imports />
      </div>
      {(!hasAssignments || chosen) && <PathOutline {...outlined} next={next} />}
      <nav aria-label={t("course>places>title")} className="grid gap-4 @2xl:grid-cols-2">
        {places
          .filter(({ name }) => offered.includes(name))
          .map(({ name, icon }) => (
            <Offer
              key={name}
              icon={icon}
              title={t(`course>places>${name}`)}
              about={t(`course>places>${name}Hint`)}
              data-testid={`open-${name}`}
              {...linkToPlace(name)}
            />
          ))}
        {hasAnswers() && !isEmbedded && (
          <Offer
            icon={LifeBuoy}
            title={t("course>places>answers")}
            about={t("course>places>answersHint")}
            href={answerUrl()}
            onOpen={() => location.assign(answerUrl())}
          />
        )}
        {!isEmbedded && (
          <Offer
            icon={FlaskConical}
            title={t("resilience>title")}
            about={t("resilience>offer")}
            href={pageQuery({ name: "test" })}
            onOpen={() => openSitePage("test")}
            data-testid="open-test"
          />
        )}
      </nav>
      <footer className="grid grid-cols-1 items-start gap-8 border-t border-line pt-6 @4xl:grid-cols-3">
        {backup}
        <ImportForm />
        {offered.includes("instructors") && (
          <section className="grid gap-1.5 text-small">
            <h2 className="text-body font-semibold">{t("course>teach")}</h2>
            <p className="text-muted">{t("course>instructors>hint")}</p>
            <SiteLink {...linkToPlace("instructors")} className={textLink} data-testid="open-instructors">
              {t("scenario>direct>open")}
            </SiteLink>
          </section>
        )}
      </footer>
    </>
  )
}

function Imports(): ReactNode {
  const t = useText()
  const library = useLibrary()
  const items = library.imported
    .filter(({ key }) => !isAssigned(library, key))
    .flatMap<Item>(({ lesson, drill }) => lesson ?? drill ?? [])
  return (
    <Group
      title={t("course>own>imported")}
      items={items}
      isFolded={items.length > unfoldedImportsMax}
      controls={
        <ConfirmButton question={t("course>own>confirmRemove")} onConfirm={() => void removeImports()}>
          {t("course>own>remove")}
        </ConfirmButton>
      }
    />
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
          controls={
            <ConfirmButton question={t("course>syllabus>confirmRemove")} onConfirm={() => void removeCourse(key)}>
              {t("course>syllabus>remove")}
            </ConfirmButton>
          }
        />
      ),
  )
}
