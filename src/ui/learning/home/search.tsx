import { Search } from "lucide-react"
import type { ReactNode } from "react"
import { useText } from "../../widgets/text.ts"
import { drillsIn, lessonsIn, useLibrary } from "../course/library.ts"
import { matches } from "../course/overview.ts"
import { Group, type Item } from "./rows.tsx"

interface Props {
  readonly query: string
  readonly onQuery: (query: string) => void
}

/** The search box and its results. It covers the whole site, whichever path is chosen. */
export function CourseSearch({ query, onQuery }: Props): ReactNode {
  const t = useText()
  const library = useLibrary()
  const found = (items: readonly Item[]): readonly Item[] =>
    items.filter((item) => query !== "" && matches(item, query))
  const [lessons, drills] = [found(lessonsIn(library)), found(drillsIn(library))]
  return (
    <>
      <label className="relative flex items-center">
        <Search size={18} aria-hidden="true" className="absolute left-4 text-muted" />
        <input
          type="search"
          value={query}
          onChange={({ currentTarget }) => onQuery(currentTarget.value)}
          aria-label={t("course>search")}
          placeholder={t("course>search")}
          className="h-11 w-full rounded-xl border border-line-strong bg-raised pr-3 pl-11 text-[16px] placeholder:text-muted"
          data-testid="course-search"
        />
      </label>
      <output className="text-muted empty:absolute">
        {query !== "" && t("course>matches", { count: lessons.length + drills.length })}
      </output>
      <Group title={t("lesson>title")} items={lessons} />
      <Group title={t("course>drills")} items={drills} />
    </>
  )
}
