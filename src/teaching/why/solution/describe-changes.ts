// Names the mistake among the fields and lines that had to change before a check passed.
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import { equalJson, isObject, type Json } from "../../../core/base/json.ts"
import { blame, type Claim } from "../../../world/scenarios/findings/claim.ts"
import { code, flowYaml } from "../../../world/scenarios/findings/wording.ts"
import type { Reason } from "../../diagnosis/cause.ts"
import { labelOf } from "./blend.ts"
import { changesIn, isExtra, isMissing, isUntouched, isWhole, substituteFor, type Change } from "./changes.ts"
import { say, type Comparison, type NamedMistake } from "./comparison.ts"
import { briefPlaceOf, keyOf, misplacedIn, placeOf, shown, twoPlaces } from "./places.ts"
import type { Subject } from "./subjects.ts"
import { isGiven, isTypo } from "./typos.ts"

export const valueMax = 400
/** A longer difference is not quoted. */
const quoteMax = 60
/** A value up to this length is quoted whole. */
const wholeMax = 20

export function describeChanges(changes: readonly Change[], subjects: readonly Subject[], given: string): Comparison {
  const keys = changes.filter((change) => isChosenKey(change, changes))
  const renamed = keys.map(({ subject }) => subject)
  const suspects = changes.filter(
    ({ subject, model }) => !renamed.includes(subject) && !keys.some(({ field }) => field === model),
  )
  const others = subjects.filter((subject) => !renamed.includes(subject))
  return { mistake: nameMistake(suspects, others, given), correction: changes.map(correctionOf) }
}

/** The keys of a new ConfigMap or Secret are the learner's choice. The solution's is needed only by its own reference. */
const isChosenKey = (change: Change, changes: readonly Change[]): boolean =>
  isMissing(change) &&
  change.subject.opening === undefined &&
  /^data\b/.test(change.path) &&
  changes.some(
    ({ subject, model }) => subject !== change.subject && JSON.stringify(model ?? null).includes(`"${change.field}"`),
  )

function nameMistake(
  changes: readonly Change[],
  subjects: readonly Subject[],
  given: string,
): NamedMistake | undefined {
  for (const change of changes.filter((each) => !isWhole(each) && (isMissing(each) || isUntouched(each)))) {
    const other = misplacedIn(subjects, change)
    if (other) return misplaced(other, change)
  }
  // The learner's field may be as good as the solution's, with a mistake somewhere in it.
  const [substitute] = changes.filter(isMissing).flatMap((change) => substituteFor(change) ?? [])
  if (substitute) return nameValue("substitute", substitute)
  const edited = changes.filter((change) => !isUntouched(change))
  const [own, another] = edited
  const undone = changes.find(isUntouched)
  if (own && !another && !(undone && isExtra(own))) return nameEdit(own, given)
  if (another) return nameOneOf(edited, given)
  return undone && (nameOtherEdit(undone, subjects) ?? nameUndone(undone, given))
}

function claimOn({ subject, path }: Pick<Change, "subject" | "path">, value?: string): Claim {
  const owner = subject.type === "file" ? { file: subject.path } : { object: nameOf(subject.own ?? subject.model) }
  return blame({ ...owner, field: path || undefined, value: value?.replaceAll("`", "") })
}

/** `value` is quoted as code. */
const named = (key: string, change: Change, value?: string): NamedMistake => ({
  reason: say(key, { place: briefPlaceOf(change), value: value ?? "" }, keyOf(change.subject)),
  claims: [claimOn(change, value)],
})

const nameValue = (key: string, change: Change): NamedMistake =>
  isWhole(change) ? named(`${key}_object`, change) : named(key, change, shown(change, change.own))

const misplaced = (from: Pick<Change, "subject" | "path">, to: Change): NamedMistake => ({
  reason: say("misplaced", twoPlaces(from, to), keyOf(to.subject)),
  claims: [claimOn(from), claimOn(to)],
})

/**
 * One of several differences can be a valid choice, which is needed only to make room for the solution's other parts. So
 * a value is blamed only if it is misspelt, or the task asks for another.
 */
function nameOneOf(changes: readonly Change[], given: string): NamedMistake | undefined {
  const replaced = changes.some(isMissing) ? changes.find((change) => isExtra(change) && !isWhole(change)) : undefined
  if (replaced) return nameValue("substitute", replaced)
  // A reference to the learner's own key differs only because the solution calls that key something else.
  const isRenamed = ({ model }: Change): boolean => changes.some((other) => isMissing(other) && other.field === model)
  const isCertain = (change: Change): boolean => {
    if (isMissing(change)) return changes.every(isMissing)
    const [typed, meant] = differingParts(change)
    return !isExtra(change) && !isRenamed(change) && (isTypo(typed, meant) || (meant !== "" && isGiven(meant, given)))
  }
  const certain = changes.find(isCertain)
  return certain && nameEdit(certain, given)
}

/** The learner has changed something else than the task needs. */
function nameOtherEdit(needed: Change, subjects: readonly Subject[]): NamedMistake | undefined {
  const edits = subjects.flatMap((subject) => changesIn(subject)).filter((each) => !isUntouched(each) && !isWhole(each))
  const strays = edits.filter(({ subject, path, own }) => own !== undefined && !isEditedBySolution(subject, path))
  const same = strays.find(({ field, own }) => field === needed.field && equalJson(own, needed.model))
  if (isWhole(needed)) return undefined
  return same ? misplaced(same, needed) : strays[0] && named("no-effect", strays[0])
}

const isEditedBySolution = (subject: Subject, path: string): boolean =>
  changesIn({ ...subject, own: subject.opening } as Subject).some((edit) => path.startsWith(edit.path))

/** What the learner has left as it was is no secret only if the task names it. */
function nameUndone(change: Change, given: string): NamedMistake | undefined {
  const { subject, field, unit } = change
  if (!isWhole(change)) {
    if (unit !== "field" || !isGiven(field, given)) return undefined
    return isMissing(change) ? named("unset", change) : nameValue("unchanged", change)
  }
  if (subject.type === "file") return undefined
  const object = subject.own ?? subject.model
  if (!isGiven(`${textAt(object, "kind")} ${nameOf(object)}`, given)) return undefined
  return named(isMissing(change) ? "absent" : "not-deleted", change)
}

function nameEdit(change: Change, given: string): NamedMistake | undefined {
  const { unit, own = null, model = null } = change
  if (isWhole(change) && isExtra(change)) return named("extra-object", change)
  // A file that differs throughout is the result of a mistake, and not its place.
  if (isWhole(change)) return isMissing(change) ? named("deleted", change) : undefined
  if (unit === "order") return named("order", change)
  if (isMissing(change) && unit === "field") return named("unset", change)
  if (isMissing(change)) return nameMissingPart(change, labelOf(model) || flowYaml(model), given)
  if (isExtra(change)) return named("extra", change, shown(change, own))
  const [typed, meant] = differingParts(change)
  if (typed === meant) return named("value", change, code(JSON.stringify(own)))
  if (typed === "") return nameMissingPart(change, meant, given)
  if (typed.length > quoteMax) return named("somewhere", change)
  const isEncoded = typeof own === "string" && shown(change, own) !== code(own) && !/\s/.test(own)
  if (isTypo(typed, meant) && !isEncoded) return named("misspelt", change, code(typed))
  // A word that the value has twice, such as a star in a schedule, does not say where the mistake is.
  const whole = plainText(own)
  const isPart =
    unit !== "field" || (whole.length > wholeMax && typed !== whole && ` ${whole}`.split(` ${typed}`).length <= 2)
  return isPart ? named("part", change, code(typed)) : nameValue("value", change)
}

function nameMissingPart(change: Change, part: string, given: string): NamedMistake {
  if (!isGiven(part, given)) return named("incomplete", change)
  return { ...named("no-part", change, code(part)), claims: [{ ...claimOn(change), meant: part }] }
}

const plainText = (value: Json): string =>
  Array.isArray(value) && !value.some(isObject) ? value.join(" ") : flowYaml(value)

/** What is left of the two values without the words that both begin and end with. */
function differingParts({ own = null, model = null }: Change): readonly [own: string, model: string] {
  const [ours = [], theirs = []] = [own, model].map((value) => plainText(value).trim().split(/\s+/))
  while (ours.length > 0 && ours[0] === theirs[0]) for (const words of [ours, theirs]) words.shift()
  while (ours.length > 0 && ours.at(-1) === theirs.at(-1)) for (const words of [ours, theirs]) words.pop()
  return [ours.join(" "), theirs.join(" ")]
}

function correctionOf(change: Change): Reason {
  const { unit, own, model } = change
  const place = placeOf(change)
  if (isExtra(change))
    return unit === "field"
      ? say("expected-none", { place })
      : say("expected-less", { place, value: shown(change, own) })
  const value = isWhole(change) && isObject(model) ? withoutHeader(model) : model
  const quoted = isObject(value) || Array.isArray(value) ? code(flowYaml(value), valueMax) : shown(change, value)
  return say(unit === "item" || unit === "line" ? "expected-part" : "expected", { place, value: quoted })
}

const withoutHeader = ({ apiVersion: _version, kind: _kind, metadata: _metadata, ...rest }: Record<string, Json>) =>
  rest
