import type { GraphObject } from "../../../../worker/protocol/diagram.ts"
import { atEnd, badge, icon, phrase, present, row, text, type Card, type Phrase, type Row } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { rowWidth } from "../layout/typeset.ts"
import { factText, sentences } from "../scene.ts"
import type { Appearance } from "./appearance.ts"
import { detailRow, factRow, factSentences, objectFrame, problemRow, revisionBadge, statusOf } from "./object-card.ts"

const iconSizes = [22, 20, 16, 16, 16]
/** A narrower card leaves out its icon. */
const iconWidthMin = 200

/** Splits "web-5d7f8c9b4f-x2k4q" into the workload's name, the part that may be left out, and the suffix. */
function nameParts({ name, workload }: GraphObject): readonly [string, string, string] {
  const owner = workload.slice(workload.lastIndexOf("/") + 1)
  if (!name.startsWith(`${owner}-`)) return [name, "", ""]
  const suffixAt = name.lastIndexOf("-")
  return [owner, name.slice(owner.length, suffixAt), name.slice(suffixAt)]
}

/**
 * The forms of a Pod's name, from longest to shortest. "web-…-x2k4q" keeps both hyphens, so that it cannot be read as
 * "web-x2k4q". Only the lowest level of detail gives up the suffix, which tells a Pod from its siblings.
 */
function namesOf({ density }: Sheet, { object, tags = [] }: Appearance): readonly Phrase[] {
  const [owner, hash, suffix] = nameParts(object)
  const shortened = hash === "" ? [] : present(`-…${suffix}`, density.level === level.packed && "-…")
  return [hash + suffix, ...shortened].map((rest) =>
    phrase(...tags, { type: "text", text: owner, rest, tone: "name", size: density.body }),
  )
}

/** What a sibling with wider letters in its suffix needs in addition. Leaving it free makes their cards alike. */
function suffixAllowance({ density }: Sheet, object: GraphObject): number {
  const [, hash, suffix] = nameParts(object)
  return hash === "" ? 0 : Math.max(0, textWidth("-mmm00", density.body) - textWidth(suffix, density.body))
}

/** The width of a Pod's card with its shortest name and the shape of its status on one line. */
export function podWidthMin(sheet: Sheet, appearance: Appearance): number {
  const shortest = row(namesOf(sheet, appearance).at(-1), statusOf(sheet, "ready", ""))
  return sheet.naturalWidth({ ...objectFrame(appearance), rows: [shortest] })
}

/** The height of a Pod's card without problems. */
export function podHeight(sheet: Sheet): number {
  const { density, display } = sheet
  const line = (size: number): Row => row(phrase(text("Pod", "plain", size)))
  const more = Number(density.level < level.tight) + Number(display.facts.length > 0)
  const rows = [line(density.body), ...Array.from({ length: more }, () => line(density.small))]
  return sheet.heightOf({ id: "", frame: "card", rows }, Infinity)
}

interface PodCardOptions {
  readonly showsNode?: boolean
  /** False where its group or a sibling states the same problem. */
  readonly showsProblem?: boolean
}

/** A Pod's card, with as much of its name and status as fits this width. */
export function podCard(sheet: Sheet, appearance: Appearance, width: number, options: PodCardOptions = {}): Card {
  const { t, density, display } = sheet
  const { showsNode = false, showsProblem = true } = options
  const { object, tags = [] } = appearance
  const { pod, detail } = object
  const problem = showsProblem ? object.problem : undefined
  const frame = objectFrame({ ...appearance, object: { ...object, problem } })
  const lead = icon(pod?.standIn ? "placeholder" : "pod", iconSizes[density.level] ?? 0, "identity")
  const hasIcon = width >= iconWidthMin && (tags.length === 0 || density.level < level.tight)
  const card: Card = {
    ...frame,
    description: sentences(appearance.description, factSentences(sheet, object)),
    marks:
      problem === object.problem
        ? frame.marks
        : [...(frame.marks ?? []), object.look === "failed" ? "problem" : "stale"],
    lead: hasIcon ? lead : undefined,
    rows: [],
  }
  const say = typeof detail === "object" ? detail.say : undefined
  const isDetailSpare =
    (say === "requests" && display.facts.includes("requests")) ||
    (say === "noOwner" && !sheet.shows("workloads")) ||
    density.level === level.packed
  return {
    ...card,
    rows: [
      ...titleRows(sheet, appearance, width - sheet.insetOf(card), showsNode),
      isDetailSpare ? [] : detailRow(sheet, factText(t, detail)),
      problemRow(sheet, factText(t, problem)),
    ],
  }
}

/** The name, the status and the requested facts, on as few lines as the level of detail asks for. */
function titleRows(sheet: Sheet, appearance: Appearance, room: number, showsNode: boolean): readonly Row[] {
  const { t, density } = sheet
  const { object, tags = [] } = appearance
  const { look, pod, revision } = object
  const names = namesOf(sheet, appearance)
  const allowance = suffixAllowance(sheet, object)
  const fitting = (rows: readonly Row[]): Row | undefined =>
    rows.find((each) => rowWidth(each) + allowance <= room) ?? rows.find((each) => rowWidth(each) <= room)
  const withNames = (...rest: readonly (Phrase | false)[]): readonly Row[] =>
    names.slice(0, 2).map((name) => row(name, ...rest))
  const state = statusOf(sheet, look, factText(t, object.status))
  const shape = atEnd(statusOf(sheet, look, ""))
  const restarts =
    pod !== undefined && pod.restarts > 0 && phrase(badge(t("pod>restarts", { count: pod.restarts }), "quiet"))
  const node = showsNode && phrase(text(pod?.node ? `· ${pod.node}` : "", "reference", density.small))
  const version = phrase(revision?.stage !== "current" && revisionBadge(sheet, revision))
  const facts = factRow(sheet, object)

  if (density.level >= level.tight) {
    const isRoutine = look === "ready" || look === "unknown"
    const withFacts = isRoutine && facts.length > 0 && fitting(withNames(...facts, restarts, version, shape))
    if (withFacts) return [withFacts]
    const complete = isRoutine
      ? withNames(restarts, node, version, shape)
      : withNames(restarts, node, version, atEnd(state))
    const reduced = [...(isRoutine ? [] : withNames(atEnd(state))), ...withNames(shape)]
    const line =
      fitting(complete) ??
      (density.level >= level.dense || (look !== "failed" && !restarts && !showsNode) ? fitting(reduced) : undefined)
    if (line) return [line, facts]
    if (density.level === level.packed) return [row(names.at(-1), shape), facts]
  }
  const name = fitting(withNames())
  // A long name gets the whole first line.
  if (!name)
    return [
      row(namesOf(sheet, { ...appearance, tags: [] }).at(-1)),
      row(phrase(...tags), state, restarts, node, version),
      facts,
    ]
  const second = row(state, restarts, node, atEnd(version))
  const withKind = row(phrase(text(object.kind, "muted", density.small)), ...second)
  return [name, rowWidth(withKind) <= room ? withKind : second, facts]
}
