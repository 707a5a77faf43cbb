import type { Text } from "../../../../messages/format.ts"
import type { Seen } from "../../../../worker/protocol/knowledge.ts"
import type { GraphObject, Revision } from "../../../../worker/protocol/diagram.ts"
import type { CardFact, ReadingFact } from "../../../../world/scenarios/direction.ts"
import { atEnd, badge, icon, phrase, present, row, status, text } from "../layout/content.ts"
import type { Card, Mark, Phrase, Row, Span } from "../layout/content.ts"
import { fold, level, textSizeMin } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { factText, sentences } from "../scene.ts"
import type { Appearance } from "./appearance.ts"
import { loadGauge } from "./load-gauge.ts"
import { readingRows, readingSentences } from "./readings.ts"
import { countsText, slotsSpan } from "./slots.ts"

/** The frame of an API object: its version's colour, and how it marks problems and revisions. */
export function objectFrame({ object, colour, description }: Appearance): Omit<Card, "rows"> {
  const { key, name, workload, problem, missing, revision, look, seen } = object
  return {
    id: key,
    frame: "card",
    marks: present<Mark>(
      colour && "identity",
      problem || missing ? "problem" : revision?.stage === "new" && look !== "failed" && "tint",
      (missing || look === "terminating" || revision?.stage === "retired") && "dashed",
      seen?.stale && "stale",
    ),
    colour,
    description,
    selects: missing && workload,
    object: { name, workload, look },
  }
}

/** "Deployment web", with the namespace unless it is the default one. */
export function titleOf(
  { density }: Sheet,
  { kind, name, namespace }: GraphObject,
  { showsKind = true, showsNamespace = true, size = density.body } = {},
): Phrase {
  return phrase(
    showsKind && text(kind, "muted", size),
    text(name, "name", size),
    showsNamespace && namespace !== "default" && namespace !== "" && text(`· ${namespace}`, "reference", density.small),
  )
}

/** A status as a shape and words. */
export const statusOf = ({ density }: Sheet, look: GraphObject["look"], words: string): Phrase =>
  phrase(status(look), text(words, look === "failed" ? "problem" : "muted", density.small))

/** A controller's slots, or else an object's status as a shape. Words follow either. */
export function stateOf(sheet: Sheet, appearance: Appearance, words: string): Phrase {
  const slots = appearance.object.look === "terminating" ? undefined : slotsSpan(sheet, appearance)
  if (!slots) return statusOf(sheet, appearance.object.look, words)
  return phrase(slots, text(words, "muted", sheet.density.small))
}

const versionLengthMax = 12

/** The image's tag, in the colour of that version. */
export const versionBadge = ({ object: { version } }: Appearance): Span | undefined =>
  version === undefined
    ? undefined
    : badge(version.length > versionLengthMax ? `${version.slice(0, versionLengthMax - 1)}…` : version, "new")

/** For a Node or a Namespace. Other objects say it in their status. */
export const terminatingPhrase = (sheet: Sheet): Phrase => statusOf(sheet, "terminating", sheet.t("status>terminating"))

export const detailRow = ({ density }: Sheet, words: string, tone: "muted" | "label" | "plain" = "muted"): Row =>
  row(phrase(text(words, tone, density.small)))

export const cautionRow = ({ density }: Sheet, words: string): Row =>
  row(phrase(icon("warning", 12), text(words, "label", density.small)))

/** The reason why something is broken. No level of detail hides it. */
export const problemRow = ({ density }: Sheet, words: string): Row =>
  words === "" ? [] : row(phrase(icon("warning", 12, "problem"), text(words, "problem", density.small)))

/** How an object differs from Git. No level of detail hides it. */
export const driftRows = ({ t, density }: Sheet, { drift = [], role }: GraphObject): readonly Row[] =>
  drift.map((fact, index) =>
    row(
      index === 0 && role !== "application" && phrase(status("notReady"), text("OutOfSync", "muted", density.small)),
      phrase(text(factText(t, fact), "label", density.small)),
    ),
  )

export const revisionBadge = ({ t }: Sheet, revision: Revision | undefined): Span | undefined =>
  revision &&
  badge(t(`views>revision>${revision.stage}`, { number: revision.number }), revision.stage === "new" ? "new" : "quiet")

/** Says how long ago a command showed an object. It has room for the longest age. */
export const seenSpan = (t: Text, seen: Seen): Span => ({
  type: "seen",
  seen,
  width: textWidth(t(seen.stale ? "knowledge>stale" : "knowledge>seen", { age: "00 min" }), textSizeMin),
})

type ShownFact = Exclude<CardFact, "usage" | "processes" | ReadingFact>

/** The facts that the lesson or the user has asked for, and that the object has. */
function shownFacts(
  { t, display }: Sheet,
  { pod, address, facts, selector, seen }: GraphObject,
): readonly [ShownFact, string][] {
  const clusterIp = /^[\d.]+/.exec(address ?? "")?.[0]
  const values: Readonly<Record<ShownFact, string | false | undefined>> = {
    ips: pod ? pod.ip || (!seen && t("views>card>noIp")) : clusterIp,
    ports: facts?.ports,
    labels: selector ? t("views>card>selector", { labels: selector }) : facts?.labels,
    requests: facts && (facts.requests || t("views>card>noRequests")),
    limits: facts?.limits,
    priority: facts?.priority,
    owners: facts?.owner,
    images: facts?.images,
    digests: facts?.digests,
  }
  const isShown = (fact: CardFact): fact is ShownFact => fact in values
  return display.facts.filter(isShown).flatMap((fact) => (values[fact] ? [[fact, values[fact]]] : []))
}

/** When the object was seen, if only commands reveal it, and its shown facts. */
export function factRow(sheet: Sheet, object: GraphObject): Row {
  const { t, density } = sheet
  return row(
    object.seen && phrase(seenSpan(t, object.seen)),
    ...shownFacts(sheet, object).map(([fact, value]) =>
      phrase(
        fact !== "labels" && text(t(`views>card>name>${fact}`), "muted", density.small),
        text(value, "label", density.small),
      ),
    ),
  )
}

/** The shown facts as part of an accessible name. */
export const factSentences = (sheet: Sheet, object: GraphObject): string =>
  sentences(...shownFacts(sheet, object).map(([fact, value]) => `${sheet.t(`views>card>name>${fact}`)} ${value}`))

const gaugeRows = ({ density }: Sheet, { gauges = [] }: GraphObject): readonly Row[] =>
  gauges.flatMap(({ name, percent, text: amounts }): readonly Row[] => [
    row(phrase(text(name, "reference", density.small)), atEnd(phrase(text(amounts, "label", density.small)))),
    [{ spans: [{ type: "bar", parts: [{ amount: percent }], scale: 100, hint: `${name} ${amounts}` }], align: "fill" }],
  ])

function loadRows(sheet: Sheet, { object: { load, problem }, colour }: Appearance): readonly Row[] {
  if (!load || problem) return []
  return [[loadGauge(sheet, load, colour)], detailRow(sheet, sheet.t("views>load>target", { target: load.target }))]
}

const abbreviations: ReadonlyMap<string, string> = new Map([
  ["HorizontalPodAutoscaler", "HPA"],
  ["PersistentVolume", "PV"],
  ["PersistentVolumeClaim", "PVC"],
  ["PodDisruptionBudget", "PDB"],
])

export interface ObjectCardOptions {
  /** One of many: as space runs out it shrinks to its name and count. */
  readonly isBrief?: boolean
  /** False where a heading names the kind. */
  readonly showsKind?: boolean
  /** False where a heading names the namespace. */
  readonly showsNamespace?: boolean
  /** Set where the card may be too narrow for the name of its kind. */
  readonly width?: number
  /** Where the card can grow sideways, a fault takes the place of its state, and so needs no further line. */
  readonly canWiden?: boolean
}

/** The card of any object but a Pod. */
export function objectCard(sheet: Sheet, appearance: Appearance, options: ObjectCardOptions = {}): Card {
  const { t, density, display } = sheet
  const { object } = appearance
  const { isBrief = false, showsKind = true, showsNamespace = true, width = Infinity, canWiden = false } = options
  const isKindTooWide = textWidth(object.kind, density.body) + 2 * density.padX > width
  const kind = (isKindTooWide && abbreviations.get(object.kind)) || object.kind
  // A route's details are its rules, so they are the last to go.
  const isFolded = sheet.fold >= (object.role === "route" ? fold.services : fold.extras)
  const isMinimal = (isBrief || isFolded) && !object.missing && density.level >= level.snug
  const isAskedFor = object.role === "service" && display.facts.some((fact) => fact === "ports" || fact === "labels")
  // A Service's ports and its selector each stay on one line where they can.
  const details = factText(t, object.detail).split(/(?<= ·) /)
  // The problem of a Service without endpoints says why it has none.
  const repeatsProblem = object.role === "service" && object.look === "failed" && object.problem !== undefined
  const showsDetail = isAskedFor || !(isMinimal || (repeatsProblem && density.level >= level.tight))
  const spellsCounts =
    object.role === "workload" && object.look !== "terminating" && !isBrief && density.level < level.dense
  const counts = spellsCounts ? countsText(t, object) : ""
  const state = repeatsProblem || counts ? "" : isMinimal ? (object.count ?? "") : factText(t, object.status)
  const version = object.role === "workload" && (appearance.hasOtherVersions || counts) && versionBadge(appearance)
  const problem = problemRow(sheet, factText(t, object.problem))
  const isFaultBesideName = canWiden && problem.length > 0 && object.look === "failed"
  return {
    ...objectFrame(appearance),
    description: sentences(appearance.description, factSentences(sheet, object), readingSentences(t, object.readings)),
    rows: [
      row(
        phrase(
          ...titleOf(sheet, { ...object, kind }, { showsKind, showsNamespace }).spans,
          object.isExposed && !showsDetail && icon("internet", 14),
        ),
        phrase(version),
        ...(isFaultBesideName ? problem : [atEnd(stateOf(sheet, appearance, state))]),
      ),
      detailRow(sheet, counts, "label"),
      factRow(sheet, object),
      ...readingRows(sheet, object.readings),
      ...gaugeRows(sheet, object),
      ...loadRows(sheet, appearance),
      showsDetail
        ? row(
            phrase(revisionBadge(sheet, object.revision)),
            ...details.map((words) =>
              phrase(text(words, object.role === "service" ? "reference" : "muted", density.small)),
            ),
          )
        : [],
      ...driftRows(sheet, object),
      isFaultBesideName ? [] : problem,
    ],
  }
}
