import type { GraphObject } from "../../../worker/protocol/diagram.ts"
import { atEnd, icon, phrase, row, text, type Card, type Phrase, type Row } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { phraseWidth, rowWidth } from "../layout/typeset.ts"
import { factText } from "../scene.ts"
import type { Appearance } from "./appearance.ts"
import { detailRow, factRow, objectFrame, problemRow, revisionBadge, statusOf } from "./object-card.ts"

const iconSizes = [24, 16, 16, 12, 12]
/** A narrower card leaves out its icon and its revision. */
const decoratedWidthMin = 140

/** Splits "web-5d7f8c9b4f-x2k4q" into the workload's name, the part that may be left out, and the suffix. */
function nameParts({ name, workload }: GraphObject): readonly [string, string, string] {
  const owner = workload.slice(workload.lastIndexOf("/") + 1)
  if (!name.startsWith(`${owner}-`)) return [name, "", ""]
  const suffixAt = name.lastIndexOf("-")
  return [owner, name.slice(owner.length, suffixAt), name.slice(suffixAt)]
}

/** The forms of a Pod's name, from longest to shortest. Each has the suffix, which tells it from its siblings. */
function namesOf({ density }: Sheet, object: GraphObject): readonly Phrase[] {
  const [owner, hash, suffix] = nameParts(object)
  const rests = [hash + suffix, hash === "" ? suffix : `…${suffix.slice(1)}`]
  const kinds = density.level < level.packed && !object.revision ? [object.kind, ""] : [""]
  return kinds.flatMap((kind) =>
    rests.map((rest) =>
      phrase(text(kind, "muted", density.body), { type: "text", text: owner, rest, tone: "name", size: density.body }),
    ),
  )
}

/** The width of a Pod's card with its shortest name and the shape of its status on one line. */
export function podWidthMin(sheet: Sheet, appearance: Appearance): number {
  const shortest = row(namesOf(sheet, appearance.object).at(-1), statusOf(sheet, "ready", ""))
  const bare = sheet.naturalWidth({ ...objectFrame(appearance), rows: [shortest] })
  return bare < decoratedWidthMin ? bare : bare + (iconSizes[sheet.density.level] ?? 0) + 6
}

/** The height of a Pod's card without problems. */
export function podHeight(sheet: Sheet): number {
  const { density, display } = sheet
  const line = (size: number): Row => row(phrase(text("Pod", "plain", size)))
  const more = Number(density.level === level.spacious) + Number(display.facts.length > 0)
  const rows = [line(density.body), ...Array.from({ length: more }, () => line(density.small))]
  return sheet.heightOf({ id: "", frame: "card", rows }, Infinity)
}

/** A Pod's card, with as much of its name and status as fits this width. */
export function podCard(sheet: Sheet, appearance: Appearance, width: number, { showsNode = false } = {}): Card {
  const { t, density } = sheet
  const { object } = appearance
  const { look, pod, problem, revision } = object
  const isDecorated = width >= decoratedWidthMin
  const lead = isDecorated
    ? icon(pod?.standIn ? "placeholder" : "pod", iconSizes[density.level] ?? 0, "identity")
    : undefined
  const frame = { ...objectFrame(appearance), lead }
  const room = width - sheet.insetOf({ ...frame, rows: [] })
  const restarts = pod?.restarts ? ` · ${t("pod>restarts", { count: pod.restarts })}` : ""
  const isRoutine = !problem && restarts === "" && look !== "failed" && look !== "unknown"
  const mayDropStatus =
    isRoutine && (density.level === level.packed || (density.level >= level.tight && look === "ready"))
  const node = showsNode && phrase(text(pod?.node ?? "", "muted", density.small))
  const revisionPhrase = isDecorated && phrase(revisionBadge(sheet, revision))
  const longStatus = statusOf(sheet, look, factText(t, object.status) + restarts)
  const names = namesOf(sheet, object)
  const oneLine = [longStatus, ...(mayDropStatus ? [statusOf(sheet, look, "")] : [])]
    .flatMap((state) => names.map((name) => row(name, atEnd(state), node, revisionPhrase)))
    .find((line) => rowWidth(line) <= room)
  const name = names.find((each) => phraseWidth(each) <= room) ?? names.at(-1)
  const isMinimal = isRoutine && density.level === level.packed
  const repeatsFact =
    typeof object.detail === "object" && object.detail.say === "requests" && sheet.display.facts.includes("requests")
  const severalLines = isMinimal
    ? [row(names.at(-1), atEnd(statusOf(sheet, look, "")), node, revisionPhrase)]
    : [row(name), row(longStatus, node, revisionPhrase && atEnd(revisionPhrase))]
  return {
    ...frame,
    rows: [
      ...(oneLine && density.level > level.spacious ? [oneLine] : severalLines),
      factRow(sheet, object),
      isMinimal || repeatsFact ? [] : detailRow(sheet, factText(t, object.detail)),
      problemRow(sheet, factText(t, problem)),
    ],
  }
}
