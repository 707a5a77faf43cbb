import { Search } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { Course, DrillTitle, LessonTitle } from "../../../teaching/lessons/contract.ts"
import { useCompact } from "../../platform/use-compact.ts"
import { TrackTest } from "./practice-card.tsx"
import { storage } from "../../platform/storage.ts"
import { useText } from "../../widgets/text.ts"
import type { ChosenPath } from "../course/chosen-path.ts"
import { drillsIn, lessonsIn, useLibrary } from "../course/library.ts"
import { matches } from "../course/overview.ts"
import { CourseMap } from "./map.tsx"
import { Section, Switch } from "./parts.tsx"
import { Group } from "./rows.tsx"

interface Props {
  readonly tracks: readonly Course[]
  readonly chosen: ChosenPath | undefined
  readonly next: LessonTitle | undefined
  readonly query: string
  readonly onQuery: (query: string) => void
}

const viewKey = "course-view"

/** The lessons of the chosen path or the whole course, as a map or by track, and the search. */
export function Lessons({ tracks, chosen, next, query, onQuery: setQuery }: Props): ReactNode {
  const t = useText()
  const [view, setView] = useState(() => storage.getItem(viewKey) ?? "map")
  const isShown = (lesson: LessonTitle): boolean => chosen?.lessons.includes(lesson) ?? true
  const lessons = tracks.flatMap((track) => track.lessons).filter(isShown)
  const compact = useCompact()
  const hasMap = !compact && lessons.some(({ needs }) => needs.length > 0)
  const showsMap = hasMap && view === "map" && query === ""
  const choose = (value: string): void => {
    storage.setItem(viewKey, value)
    setView(value)
    setQuery("")
  }
  const views = (["map", "list"] as const).map((value) => ({ value, label: t(`course>view>${value}`) }))
  return (
    <Section
      title={chosen ? t("course>lessonsOf", { title: chosen.path.title }) : t("lesson>title")}
      about={showsMap ? t("course>mapHint") : undefined}
      controls={
        <div className="flex min-w-0 grow gap-2 @2xl:grow-0">
          <label className="relative flex min-w-0 grow items-center">
            <Search size={14} aria-hidden="true" className="absolute left-2.5 text-muted" />
            <input
              type="search"
              value={query}
              onChange={({ currentTarget }) => setQuery(currentTarget.value)}
              aria-label={t("course>search")}
              placeholder={t("course>search")}
              className="h-8 w-full rounded-lg border border-line-strong bg-canvas pr-2 pl-8 @2xl:w-60"
              data-testid="course-search"
            />
          </label>
          {hasMap && <Switch label={t("course>view>title")} options={views} value={view} onChange={choose} />}
        </div>
      }
    >
      <Results query={query} />
      {showsMap && <CourseMap lessons={lessons} next={next} />}
      {!showsMap &&
        query === "" &&
        tracks.map(({ title, lessons: all }) => (
          <Group
            key={title}
            title={title}
            items={all.filter(isShown)}
            isFolded={compact && !all.some((lesson) => lesson === next)}
            controls={<TrackTest title={title} />}
          />
        ))}
    </Section>
  )
}

/** A search covers the whole site, whichever path is chosen. */
function Results({ query }: { readonly query: string }): ReactNode {
  const t = useText()
  const library = useLibrary()
  const found = <T extends LessonTitle | DrillTitle>(items: readonly T[]): readonly T[] =>
    items.filter((item) => query !== "" && matches(item, query))
  const [lessons, drills] = [found(lessonsIn(library)), found(drillsIn(library))]
  return (
    <>
      <output className="text-muted empty:absolute">
        {query !== "" && t("course>matches", { count: lessons.length + drills.length })}
      </output>
      <Group title={t("lesson>title")} items={lessons} />
      <Group title={t("course>drills")} items={drills} />
    </>
  )
}
