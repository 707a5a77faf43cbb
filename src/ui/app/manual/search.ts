// Finds a topic, a flag, a field or a pasted error in the manual's sections.
import MiniSearch, { type SearchOptions, type SearchResult } from "minisearch"
import type { ManualSection } from "../../../worker/protocol/manual.ts"

export interface Found extends ManualSection {
  /** The text around the best match. Parts at odd indexes are matches. */
  readonly excerpt: readonly string[]
}

const resultsMax = 12
const excerptLength = 170
const excerptLead = 50

/** Words, of which a compound such as `force-conflicts` or `spec.type` is one. */
const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{N}]+(?:[-_./][\p{L}\p{N}]+)*/gu) ?? []
const partsOf = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? []
/** The words within names such as `ClockSkew`. */
const humpsOf = (text: string): string[] =>
  partsOf(text).flatMap((part) => (/[a-z][A-Z]/.test(part) ? part.split(/(?<=[a-z])(?=[A-Z])/) : []))
const tokenize = (text: string): string[] => [
  ...partsOf(text),
  ...humpsOf(text),
  ...wordsOf(text).filter((word) => /[-_./]/.test(word)),
]

/** From strict to loose. The first that finds something is used. */
const attempts: readonly SearchOptions[] = [
  { combineWith: "AND", tokenize: wordsOf },
  { combineWith: "AND", tokenize: partsOf },
  // A pasted error has words that the manual lacks, such as the name of a Pod. A typed word may be misspelt.
  { combineWith: "OR", fuzzy: (term) => term.length > 4 && 0.2 },
]

export function createSearch(sections: readonly ManualSection[]): (query: string) => readonly Found[] {
  const index = new MiniSearch({ fields: ["page", "heading", "text"], tokenize })
  index.addAll(sections.map((section, id) => ({ id, ...section })))
  const texts = sections.map(({ page, heading, text }) => `${heading || page} ${text}`.toLowerCase())
  return (query) => {
    const phrase = query.trim().replaceAll(/\s+/g, " ").toLowerCase()
    const options: SearchOptions = {
      boost: { page: 2, heading: 3 },
      prefix: (_term, i, terms) => i === terms.length - 1,
      boostDocument: (id: number) => (texts[id]?.includes(phrase) ? 4 : 1),
    }
    let results: readonly SearchResult[] = []
    for (const attempt of attempts) if (results.length === 0) results = index.search(phrase, { ...options, ...attempt })
    return results.slice(0, resultsMax).flatMap(({ id, terms }) => {
      const section = sections[id as number]
      return section ? [{ ...section, excerpt: excerptOf(section.text, phrase, terms) }] : []
    })
  }
}

function excerptOf(text: string, phrase: string, terms: readonly string[]): readonly string[] {
  const lower = text.toLowerCase()
  const longestFirst = terms.toSorted((a, b) => b.length - a.length)
  const needles = lower.includes(phrase)
    ? [phrase]
    : longestFirst.filter((term) => term.length > 2 && lower.includes(term))
  const at = lower.indexOf(needles[0] ?? "")
  const start = at > excerptLead ? text.indexOf(" ", at - excerptLead) + 1 : 0
  const end = start + excerptLength
  const excerpt = `${start > 0 ? "… " : ""}${text.slice(Math.min(start, at), end)}${end < text.length ? "…" : ""}`
  const escaped = needles.map((needle) => needle.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&"))
  return needles.length === 0 ? [excerpt] : excerpt.split(new RegExp(`(${escaped.join("|")})`, "i"))
}
