// The interface's strings as a course translates them: one flat list, with the plural forms of its language.
import { causeTexts } from "../teaching/why/cause-texts.ts"
import { builder } from "./builder.ts"
import { en } from "./en.ts"
import { figure } from "./figure.ts"
import { glossary } from "./glossary.ts"
import { board, liveClass } from "./live-class.ts"
import { metrics } from "./metrics.ts"
import { sharing } from "./sharing.ts"
import { speech } from "./speech.ts"

type Entry = readonly [key: string, english: string]

const flatten = (texts: object, prefix = ""): readonly Entry[] =>
  Object.entries(texts).flatMap(([name, value]: [string, string | object]) =>
    typeof value === "string" ? [[prefix + name, value] as const] : flatten(value, `${prefix}${name}>`),
  )

const pluralSuffix = /_(zero|one|two|few|many|other)$/

/** The English text of each key. What a student sees first comes first. */
export function translatableMessages(pluralCategories: readonly string[]): ReadonlyMap<string, string> {
  const terms = Object.fromEntries(glossary.map(({ id, term, definition }) => [id, { term, definition }]))
  const { app, course, lesson, dock, time, handIn, line, noticed, ...rest } = en
  const all = new Map([
    ...flatten({
      app,
      course,
      lesson,
      dock,
      time,
      handIn,
      ...rest,
      metrics,
      figure,
      speech,
      liveClass,
      terms,
      line,
      noticed,
      sharing,
      builder,
      board,
    }),
    ...causeTexts(),
  ])
  return new Map(
    [...all].flatMap(([key, english]): readonly Entry[] => {
      const base = key.replace(pluralSuffix, "")
      if (base === key || key.endsWith("_zero") || !all.has(`${base}_other`) || !all.has(`${base}_one`))
        return [[key, english]]
      return key.endsWith("_other")
        ? pluralCategories.map((form) => [`${base}_${form}`, all.get(`${base}_${form}`) ?? english])
        : []
    }),
  )
}

const placeholdersIn = (text: string): readonly string[] =>
  (text.match(/\$t\([^)]*\)|\{\{.*?\}\}/g) ?? []).map((each) => each.replaceAll(" ", ""))

/** Why a translation's placeholders do not fit. A plural form may spell its number out, or add it. */
export function placeholderProblem(key: string, english: string, translation: string): string | undefined {
  const matters = (placeholder: string): boolean => placeholder !== "{{count}}" || !pluralSuffix.test(key)
  const [expected, found] = [placeholdersIn(english).filter(matters), placeholdersIn(translation).filter(matters)]
  const unknown = found.find((each) => !expected.includes(each))
  if (unknown !== undefined) return `${unknown} is not a placeholder of "${english}"`
  const missing = expected.find((each) => !found.includes(each))
  return missing && `lacks the placeholder ${missing} of "${english}"`
}

/**
 * Adds the English text of the untranslated variants of a translated key, such as "why/last-heard_never". i18next would
 * otherwise show the key's main text, which says something else.
 */
export function withVariants(
  translated: Readonly<Record<string, string>>,
  english: ReadonlyMap<string, string>,
): Readonly<Record<string, string>> {
  const baseOf = (key: string): string => key.replace(/_[^>]*$/, "")
  const bases = new Set(Object.keys(translated).map(baseOf))
  return { ...Object.fromEntries([...english].filter(([key]) => bases.has(baseOf(key)))), ...translated }
}
