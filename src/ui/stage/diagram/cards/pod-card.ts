import type { GraphObject } from "../../../../worker/protocol/diagram.ts"
import { atEnd, badge, icon, phrase, row, text, type Card, type Phrase, type Row } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { rowWidth } from "../layout/typeset.ts"
import { factText, sentences } from "../scene.ts"
import type { Appearance } from "./appearance.ts"
import { loadGauge } from "./load-gauge.ts"
import {
  cautionRow,
  detailRow,
  factRow,
  factSentences,
  objectFrame,
  problemRow,
  revisionBadge,
  statusOf,
  versionBadge,
} from "./object-card.ts"
import { podMarkRows, podMarkSentences, shortStatus, withPodMarks } from "./pod-marks.ts"

/** The notes that get a warning icon, although the Pod's status is normal. */
const cautions: readonly string[] = ["noOpenPort", "loopbackOnly", "tagMoved", "throttled"]
const iconSizes = [22, 20, 16, 16, 16]
/** A narrower card leaves out its icon. A fact beside the name needs the room more. */
const iconWidthsMin = { plain: 200, withFact: 280 }

/** Splits "web-5d7f8c9b4f-x2k4q" into the workload's name, the part that may be left out, and the suffix. */
function nameParts({ name, workload }: GraphObject): readonly [string, string, string] {
  const owner = workload.slice(workload.lastIndexOf("/") + 1)
  if (!name.startsWith(`${owner}-`)) return [name, "", ""]
  const suffixAt = name.lastIndexOf("-")
  return [owner, name.slice(owner.length, suffixAt), name.slice(suffixAt)]
}

/**
 * The forms of a Pod's name, from longest to shortest. "web-…-x2k4q" keeps both hyphens, so that it cannot be read as
 * "web-x2k4q". Every form has the suffix, which tells a Pod from its siblings.
 */
function namesOf({ density }: Sheet, { object }: Appearance): readonly Phrase[] {
  const [owner, hash, suffix] = nameParts(object)
  const shortened = hash === "" ? [] : [`-…${suffix}`]
  return [hash + suffix, ...shortened].map((rest) =>
    phrase({ type: "text", text: owner, rest, tone: "name", size: density.body }),
  )
}

const withWideDigits = (words: string): string => words.replaceAll(/\d/g, "4")

/** The Pod with a wide suffix, address and node. Its siblings have the same, so a form that fits it makes them alike. */
function modelOf(appearance: Appearance): Appearance {
  const { object } = appearance
  const [owner, hash, suffix] = nameParts(object)
  const name = owner + hash + (/^-\w{5}$/.test(suffix) ? "-mm000" : withWideDigits(suffix))
  const pod = object.pod && {
    ...object.pod,
    node: withWideDigits(object.pod.node),
    ip: object.pod.ip.replace(/\d+\.\d+$/, "4.14"),
  }
  return { ...appearance, object: { ...object, name, ...(pod && { pod }) } }
}

/** The width of a Pod's card with its shortest name and the shape of its status on one line. */
export function podWidthMin(sheet: Sheet, appearance: Appearance): number {
  const shortest = row(namesOf(sheet, modelOf(appearance)).at(-1), statusOf(sheet, "ready", ""))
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
  const { object } = appearance
  const { pod, detail } = object
  const problem = showsProblem ? object.problem : undefined
  const frame = withPodMarks(objectFrame({ ...appearance, object: { ...object, problem } }), object)
  const lead = icon(pod?.standIn ? "placeholder" : "pod", iconSizes[density.level] ?? 0, "identity")
  const hasFactBeside = density.level >= level.tight && (display.facts.length > 0 || object.load !== undefined)
  const hasIcon = width >= iconWidthsMin[hasFactBeside ? "withFact" : "plain"]
  const card: Card = {
    ...frame,
    description: sentences(appearance.description, factSentences(sheet, object), podMarkSentences(sheet, object)),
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
  const isAssumed = pod?.standIn === true && (object.look === "ready" || object.look === "completed")
  return {
    ...card,
    rows: [
      ...titleRows(sheet, appearance, width - sheet.insetOf(card), showsNode),
      ...podMarkRows(sheet, appearance, width - sheet.insetOf(card)),
      isAssumed && density.level < level.packed
        ? detailRow(sheet, t(object.load ? "pod>assumedWithUsage" : "pod>assumed"), "label")
        : [],
      isDetailSpare ? [] : (cautions.includes(say ?? "") ? cautionRow : detailRow)(sheet, factText(t, detail)),
      sheet.isPicked("scheduling") ? detailRow(sheet, factText(t, object.placement), "label") : [],
      density.level < level.packed ? detailRow(sheet, factText(t, object.lastRestart), "plain") : [],
      problemRow(sheet, factText(t, problem)),
    ],
  }
}

/** The name, the status, the requested facts and the load, in the first form that fits. */
function titleRows(sheet: Sheet, appearance: Appearance, room: number, showsNode: boolean): readonly Row[] {
  const fits = (form: Form | undefined): boolean => form?.unbroken.every((each) => rowWidth(each) <= room) ?? true
  const models = formsOf(sheet, modelOf(appearance), showsNode)
  const form = formsOf(sheet, appearance, showsNode).find((each, i) => fits(models[i]) && fits(each))
  return form ? [...form.unbroken, ...form.wrapping] : []
}

interface Form {
  /** The first rows, each of which must fit on one line. */
  readonly unbroken: readonly Row[]
  readonly wrapping: readonly Row[]
}

/** The forms that the level of detail allows, best first. The last always fits. */
function formsOf(sheet: Sheet, appearance: Appearance, showsNode: boolean): readonly Form[] {
  const { t, density } = sheet
  const { object, colour } = appearance
  const { look, pod, revision, load } = object
  const names = namesOf(sheet, appearance)
  const state = statusOf(sheet, look, shortStatus(t, object))
  const shape = atEnd(statusOf(sheet, look, ""))
  const restarts =
    pod !== undefined && pod.restarts > 0 && phrase(badge(t("pod>restarts", { count: pod.restarts }), "quiet"))
  const node = showsNode && phrase(text(pod?.node ? `· ${pod.node}` : "", "reference", density.small))
  // A rollout that keeps the image has only revision numbers to tell its Pods apart.
  const rolling = revision?.stage !== "current" && revisionBadge(sheet, revision)
  const version = phrase((appearance.hasOtherVersions && versionBadge(appearance)) || rolling)
  const showsOwnVersion = version.spans.length === 0 && !sheet.display.facts.includes("images")
  const anyVersion = showsOwnVersion ? phrase(versionBadge(appearance)) : version
  // Beside a limit, a bare percentage would be read as a share of that.
  const namesRequest = density.level < level.tight || sheet.display.facts.includes("limits")
  const gauge = load && loadGauge(sheet, load, colour, namesRequest)
  const asked = factRow(sheet, object)
  const keepsGauge = density.level < level.packed || sheet.display.facts.includes("usage")
  const facts = row(...asked, keepsGauge && gauge)

  const second = row(state, restarts, node, atEnd(version))
  const kind = phrase(text(object.kind, "muted", density.small))
  const isPlain = look === "ready" && sheet.display.wording === "plain"
  const plainState = isPlain ? statusOf(sheet, look, t("status>ready")) : state
  const twoLines = names.flatMap((name): readonly Form[] => [
    { unbroken: [row(name, atEnd(anyVersion)), row(kind, state, restarts, node)], wrapping: [facts] },
    { unbroken: [[name], row(kind, state, restarts, node, atEnd(anyVersion))], wrapping: [facts] },
    { unbroken: [[name], row(kind, plainState, restarts, node, atEnd(anyVersion))], wrapping: [facts] },
    { unbroken: [[name], row(state, restarts, node, atEnd(anyVersion))], wrapping: [facts] },
    { unbroken: [[name], row(kind, ...second)], wrapping: [facts] },
    { unbroken: [[name]], wrapping: [second, facts] },
  ])
  const isRoutine = look === "ready" || look === "unknown"
  // A long name continues on the second line.
  const [owner, hash, suffix] = nameParts(object)
  const ending = phrase(text(hash === "" ? suffix : `-…${suffix}`, "reference", density.body))
  const wrapped: Form = {
    unbroken: [],
    wrapping: [
      row(phrase(text(owner, "name", density.body))),
      row(ending, isRoutine && suffix !== "" ? shape : state),
      row(restarts, node, version),
      facts,
    ],
  }
  // In a very narrow node, the name takes two lines, and any status but Ready a third.
  const narrowWith = (beside: Phrase | undefined, below: Phrase | undefined): Form => ({
    unbroken: [
      row(phrase(text(owner, "name", density.body)), beside && atEnd(beside)),
      row(phrase(text(suffix, "reference", density.body)), shape),
    ],
    wrapping: [
      detailRow(sheet, isRoutine ? "" : factText(t, object.status).replace(/ \d+\/\d+$/, "")),
      row(restarts, node, below),
      facts,
    ],
  })
  if (density.level < level.tight) return [...twoLines, wrapped]

  const oneLine = (beside: Row, below: Row = facts): readonly Form[] =>
    names.map((name) => ({ unbroken: [[name, ...beside]], wrapping: [below] }))
  const mayReduce = density.level >= level.dense || (look !== "failed" && !restarts && !showsNode)
  return [
    ...(isRoutine && (asked.length > 0 || gauge) ? oneLine(row(...asked, gauge, restarts, version, shape), []) : []),
    ...(isRoutine
      ? oneLine(row(restarts, node, atEnd(anyVersion), anyVersion.spans.length > 0 ? statusOf(sheet, look, "") : shape))
      : []),
    ...oneLine(row(restarts, node, version, isRoutine ? shape : atEnd(state))),
    ...(mayReduce ? oneLine(row(version, shape)) : []),
    ...(density.level === level.packed ? [] : twoLines),
    ...(suffix === "" ? [] : [narrowWith(anyVersion, undefined), narrowWith(undefined, version)]),
    wrapped,
  ]
}
