import { useEffect, type ComponentType, type ReactNode } from "react"
import type { CoursePageName } from "../../navigation/destination.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { takeLostFocus } from "../../platform/lost-focus.ts"
import { Button } from "../../widgets/button.tsx"
import { SiteLink } from "../../widgets/site-link.tsx"
import { useText } from "../../widgets/text.ts"
import { loadLibrary, useLibrary } from "../course/library.ts"
import { Home, type HomeProps } from "./home.tsx"
import { InstructorsPage } from "./instructors-page.tsx"
import { LessonsPage } from "./lessons-page.tsx"
import { textLink } from "./parts.tsx"
import { linkToPlace, usePlace } from "./place.ts"
import { PracticePage } from "./practice-page.tsx"

const contents: Readonly<Record<CoursePageName, ComponentType<HomeProps>>> = {
  course: Home,
  lessons: LessonsPage,
  practice: PracticePage,
  instructors: InstructorsPage,
}

function scrollTo(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" })
}

/** The open page of the course. Everything comes from the site's catalog, so any course gets the same pages. */
export function CoursePages({ backup }: { readonly backup: ReactNode }): ReactNode {
  const t = useText()
  const { catalog, error } = useLibrary()
  const place = usePlace()
  const Content = contents[place]
  useEffect(() => void loadLibrary(), [])
  return (
    <div
      key={place}
      ref={takeLostFocus}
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
        {isEmbedded && place !== "course" && (
          <SiteLink {...linkToPlace("course")} className={`${textLink} -mb-8`}>
            {t("course>back")}
          </SiteLink>
        )}
        {catalog ? (
          <Content catalog={catalog} backup={backup} />
        ) : (
          error === undefined && <p className="text-muted">{t("late>coming")}</p>
        )}
      </div>
    </div>
  )
}
