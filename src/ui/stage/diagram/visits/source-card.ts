import type { Text } from "../../../../messages/format.ts"
import type { HostView } from "../../../../worker/protocol/protocol.ts"
import type { Source } from "../../../../worker/protocol/visits.ts"
import { machineFault } from "../cards/machine-cards.ts"
import { problemRow } from "../cards/object-card.ts"
import { icon, phrase, row, text, type Card, type Phrase } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { rowWidth } from "../layout/typeset.ts"
import { isNamed } from "../named.ts"
import { sentences } from "../scene.ts"

interface Facts {
  readonly sources: readonly Source[]
  readonly hosts: readonly HostView[]
  readonly named: readonly string[]
}

export const sourceIcons = { users: "users", browser: "laptop", terminal: "terminal" } as const
const widthMin = 220
/** In a narrower row, a source without counts is only its icon. */
const namedWidthMin = 480
const scoreSize = 20
/** The counts have room for this number, so that they grow without a new layout. */
const roomFor = { served: 4444, lost: 444 }

const paceOf = (t: Text, { rate }: Source): string =>
  rate === undefined ? "" : rate === 0 ? t("views>source>stopped") : t("views>source>rate", { rate })

/** Why its requests lead nowhere, if that is known. */
export const missingText = (t: Text, { missing }: Source): string => (missing ? t("views>source>missing", missing) : "")

export function sourceFrame(t: Text, source: Source): Omit<Card, "rows"> {
  const { id, type, target, lost, hasFailedLookups } = source
  return {
    id,
    frame: "pill",
    isCentred: true,
    selects: id === "users" ? undefined : type === "users" ? "users" : "laptop",
    description: sentences(
      t("views>source>spoken", { name: t(`views>source>${type}`), target }),
      paceOf(t, source),
      t(`views>source>state>${lost}`),
      hasFailedLookups && t("traffic>kind>dns"),
      missingText(t, source),
    ),
  }
}

/** How many of a source's requests were served, and how many lost. */
export const tallyPhrases = ({ t }: Sheet, source: string, size: number): readonly Phrase[] =>
  (["served", "lost"] as const).map((outcome) => {
    const width = textWidth(t(`views>source>${outcome}`, { number: roomFor[outcome] }), size, "bold")
    return phrase({ type: "tally", source, outcome, width, size })
  })

/** Who sends requests, with counts that follow the clock by themselves. They share a row of this width. */
export function sourceCards(sheet: Sheet, { sources, hosts, named }: Facts, width: number): readonly Card[] {
  if (!sheet.shows("users")) return []
  const { t, density } = sheet
  const machine = hosts.find(({ role }) => role === "users")
  const size = density.level < level.tight ? density.body + 1 : density.body
  const hasGroups = sources.filter(({ type }) => type === "users").length > 1
  // The address matters where it tells groups apart, or where the way in or a route is the subject.
  const showsTarget = (source: Source): boolean =>
    source.type === "users"
      ? hasGroups
      : isCounted(source) && (sheet.isSubject("entrances") || sheet.isSubject("routes") || source.type === "terminal")
  // Beside the visitors, the learner's own requests need no counts: the browser and the terminal show each outcome.
  const isCounted = ({ type }: Source): boolean => type === "users" || sources.every((each) => each.type !== "users")
  const widthMax = Math.min(width, Math.max(widthMin, width / sources.filter(isCounted).length - density.gap))
  // Groups of users are there to be compared, so their counts are large, and on a line of their own.
  const isScore = hasGroups && sheet.isSubject("users") && density.level < level.dense
  // To stay side by side on a phone, groups give up their common name and their rate, and stack their counts.
  const isStacked = hasGroups && width / sources.filter(isCounted).length < widthMin
  const countSize = isScore ? scoreSize : size
  const cardOf = (source: Source): Card => {
    const { id, type, target, lost } = source
    const name = t(`views>source>${type}`)
    const title = row(
      phrase(
        icon(sourceIcons[type], 16),
        isCounted(source) ? text(name, "name", size) : text(width < namedWidthMin ? "" : name, "plain", size),
      ),
      showsTarget(source) && phrase(text(`→ ${target}`, "label", density.small)),
      (hasGroups || !sheet.isSubject("users")) && phrase(text(paceOf(t, source), "muted", density.small)),
    )
    const counts = isCounted(source) ? tallyPhrases(sheet, id, countSize) : []
    const fitsOneLine = !isScore && rowWidth([...title, ...counts]) + 2 * (density.padX + 4) <= widthMax
    const stacked = [
      row(phrase(icon(sourceIcons[type], 16), text(target, "name", size))),
      ...counts.map((each) => [each]),
    ]
    const lines = isStacked && type === "users" ? stacked : fitsOneLine ? [[...title, ...counts]] : [title, counts]
    return {
      ...sourceFrame(t, source),
      marks: (lost === "most" || source.missing) && isCounted(source) ? ["alert"] : [],
      rows: [
        ...lines,
        row(type === "users" && machine && machineFault(sheet, machine)),
        problemRow(sheet, isCounted(source) ? missingText(t, source) : ""),
      ],
    }
  }
  const isAskedFor = isNamed(named, "users") || (sources.length === 0 && sheet.isSubject("users"))
  const isAbsent = machine !== undefined && isAskedFor && !sources.some(({ id }) => id === "users")
  return [...(isAbsent ? [absentUsers(sheet, size)] : []), ...sources.map(cardOf)]
}

function absentUsers({ t, density }: Sheet, size: number): Card {
  const [name, note] = [t("views>source>users"), t("views>source>none")]
  return {
    id: "users",
    frame: "pill",
    marks: ["dashed"],
    description: sentences(name, note),
    rows: [row(phrase(icon("users", 16), text(name, "name", size)), phrase(text(note, "muted", density.small)))],
  }
}
