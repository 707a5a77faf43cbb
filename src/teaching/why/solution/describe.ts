// Puts the differences that a check depends on into words. The model solution's values are kept apart.
import { fromBase64 } from "../../../core/base/base64.ts"
import { equalJson, isObject, type Json } from "../../../core/base/json.ts"
import { text, textAt } from "../../../core/base/json-path.ts"
import { isNear } from "../../../core/base/spelling.ts"
import { titleOf } from "../../../world/scenarios/findings/places.ts"
import { code, flowYaml, listed, valueText } from "../../../world/scenarios/findings/wording.ts"
import type { Reason } from "../contract.ts"
import { reason } from "../not/diagnosis.ts"
import { labelOf } from "./blend.ts"
import { changesIn, isUntouched, partsOf, substituteFor, type Change } from "./changes.ts"
import { lineOf, type ArgumentChange, type Step } from "./commands.ts"
import type { FileSubject, Subject } from "./subjects.ts"

/** Where the learner's work differs from the model solution in a way that a failed check depends on. */
export interface Comparison {
  /** What the learner has. The last one says what was tried. */
  readonly differences: readonly Reason[]
  /** What the model solution has there. The learner sees it only on request. */
  readonly expected: readonly Reason[]
}

export const noComparison: Comparison = { differences: [], expected: [] }

const say = (key: string, about: Reason["about"] = {}, subject = ""): Reason =>
  reason(`solution/${key}`, about, subject)

function ownerOf(subject: Subject): string {
  if (subject.type === "object") return titleOf(subject.own ?? subject.model ?? {})
  const { machine, path } = subject
  return machine === "laptop" ? code(path.replace("/home/learner/", "~/")) : `${code(path)} on ${code(machine)}`
}

const keyOf = (subject: Subject): string => (subject.type === "file" ? `hosts/${subject.machine}` : subject.key)

function placeOf({ subject, path }: Pick<Change, "subject" | "path">): string {
  const [, container, inner] = /[cC]ontainers\[(.+?)\]\.(.+)/.exec(path) ?? []
  if (container && inner) return `${code(inner)} of container ${code(container)} in ${ownerOf(subject)}`
  const [, field] = /\btemplate\.spec\.(.+)/.exec(path) ?? []
  if (field) return `${code(field)} of the Pod spec in ${ownerOf(subject)}`
  return path === "" ? ownerOf(subject) : `${code(path)} of ${ownerOf(subject)}`
}

const keyOrToken = /\beyJ[\w.-]+|[\w+]{60}[\w+/=]*/g

function shown({ subject, path }: Change, value: Json | undefined): string {
  const isEncoded = textAt(subject.own ?? subject.model, "kind") === "Secret" && /^data\W/.test(path)
  if (typeof value !== "string") return valueText(value ?? null)
  return valueText((isEncoded ? fromBase64(value) : value).replaceAll(keyOrToken, "…"))
}

const isWhole = ({ path, unit }: Change): boolean => path === "" && unit === "field"
const isMissing = (change: Change): boolean => change.own === undefined
const isExtra = (change: Change): boolean => change.model === undefined

/** `subjects` are all that differ, also those that the check does not depend on. `finding` is the check's own text. */
export function describeChanges(changes: readonly Change[], subjects: readonly Subject[], finding: string): Comparison {
  const expected = changes.filter((change) => !isExtra(change)).map(expectedOf)
  const missing = changes.filter(isMissing)
  const moves = new Map(missing.map((change) => [change, misplacedIn(subjects, change)]))
  if ([...moves.values()].some(Boolean)) {
    const differences = changes.flatMap((change) => {
      const move = moves.get(change)
      const isSource = isExtra(change) && [...moves.values()].some((each) => each?.from.id === change.id)
      if (!move) return isSource ? [] : [differenceOf(change)]
      return [say("misplaced", { place: placeOf(change), other: move.place }, keyOf(change.subject))]
    })
    return comparisonOf(differences, say("tried"), expected)
  }
  // The learner's field may be as good as the model's, with a mistake somewhere in it.
  const replaced = missing.length > 0 ? changes.filter((change) => isExtra(change) && !isUntouched(change)) : []
  const substitutes = replaced.length > 0 ? replaced : missing.flatMap((change) => substituteFor(change) ?? [])
  if (substitutes.length > 0) {
    const others = changes.filter((change) => !isMissing(change) && !substitutes.includes(change))
    const differences = [...others.map(differenceOf), ...substitutes.map(substituteOf)]
    return comparisonOf(differences, say("other-way"), expected)
  }
  // The model's one rule can do the work of the learner's two, of which only the one that goes is wrong.
  const [entry, more] = changes.filter((change) => isExtra(change) && change.unit === "item" && !isUntouched(change))
  const isSibling = ({ subject, path }: Change): boolean => subject === entry?.subject && path.startsWith(entry.path)
  if (entry && !more && changes.length > 1 && changes.every(isSibling))
    return { differences: [substituteOf(entry), say("other-way")], expected }
  const isNews = changes.some((change) => !isNamedIn(finding, change))
  if (!isNews) return { differences: [], expected }
  return comparisonOf(changes.map(differenceOf), say("tried"), expected)
}

/**
 * One of several differences can be a valid choice, which is needed only to make room for the model's other parts. So
 * they are listed only on request, and with a caution.
 */
const comparisonOf = (differences: readonly Reason[], tried: Reason, expected: readonly Reason[]): Comparison =>
  differences.length > 1
    ? { differences: [], expected: [say("together"), ...differences, ...expected] }
    : { differences: [...differences, tried], expected }

function substituteOf(change: Change): Reason {
  const about = { place: placeOf(change), value: shown(change, change.own), context: isWhole(change) ? "object" : "" }
  return say("substitute", about, keyOf(change.subject))
}

function isNamedIn(finding: string, change: Change): boolean {
  const { path, unit, model } = change
  if (isWhole(change)) return isMissing(change) && finding.includes(`There is no ${textAt(model, "kind")} `)
  const quotes = [
    ...finding.matchAll(/`([^`]+)` is (?:not set|(?:`[^`]*`|[\d.]+), (?:but should|which the check))/g),
  ].map(([, quote]) => `.${quote}`)
  const hasValue = typeof change.own === "string" && finding.includes(`${change.field} ${shown(change, change.own)}`)
  return unit === "field" && (hasValue || quotes.some((quote) => `.${path}`.endsWith(quote)))
}

function differenceOf(change: Change): Reason {
  const { subject, unit, own, model } = change
  const about = { place: placeOf(change), value: shown(change, own) }
  const of = (key: string, more: Reason["about"] = {}): Reason => say(key, { ...about, ...more }, keyOf(subject))
  if (isWhole(change) && isMissing(change))
    return of(subject.opening ? "deleted" : `no-${subject.type}`, { kind: textAt(model, "kind") })
  if (isWhole(change) && isExtra(change)) return of(subject.opening === undefined ? "extra-object" : "not-deleted")
  if (unit === "order") return of("order")
  if (unit === "field") return of(isMissing(change) ? "unset" : isExtra(change) ? "extra" : "value")
  if (!isMissing(change)) return of(`${isExtra(change) ? "extra" : "other"}-${unit}`)
  const topic =
    typeof model === "string" ? (/^[\s-]*?(-{0,2}\w[\w.-]*)([ =:]|$)/.exec(model)?.[1] ?? "") : labelOf(model ?? null)
  // The name of a volume or a container is the learner's choice.
  const isNamed = topic !== "" && !/^(volume|.*[cC]ontainers$)/.test(change.field)
  return of(`no-${unit}`, isNamed ? { context: "named", topic: code(topic) } : {})
}

function expectedOf(change: Change): Reason {
  const value = isWhole(change) && isObject(change.model) ? withoutHeader(change.model) : change.model
  const quoted = isObject(value) || Array.isArray(value) ? code(flowYaml(value), valueMax) : shown(change, value)
  return say("expected", { place: placeOf(change), value: quoted })
}

const valueMax = 400

const withoutHeader = ({ apiVersion: _version, kind: _kind, metadata: _metadata, ...rest }: Record<string, Json>) =>
  rest

/** Looks for the value that the model has, in a field of the learner's that the model lacks. */
function misplacedIn(subjects: readonly Subject[], missing: Change): { from: Change; place: string } | undefined {
  const { model, field } = missing
  // Such a value can be anywhere by chance.
  const isCommon = typeof model === "boolean" || model === 0 || model === 1
  const search = (path: string, key: string, value: Json | undefined, isInner = false): string | undefined => {
    if (equalJson(value, model) && (key === field || isNear(key, field) || !(isCommon || isInner))) return path
    const inner = Array.isArray(value)
      ? (value as readonly Json[]).map((item) => search(path, key, item, true))
      : Object.entries(isObject(value) ? value : {}).map(([name, each]) => search(`${path}.${name}`, name, each, true))
    return inner.find((each) => each !== undefined)
  }
  const leavesOf = (change: Change): readonly Change[] => [change, ...partsOf([change]).flat().flatMap(leavesOf)]
  for (const extra of subjects.flatMap((subject) => changesIn(subject)).filter(isExtra)) {
    if (isWhole(extra) || isUntouched(extra)) continue
    for (const leaf of leavesOf(extra)) {
      const start = leaf.unit === "item" ? leaf.path + (/\[\d+\]$/.exec(leaf.id)?.[0] ?? "") : leaf.path
      const path = search(start, leaf.field, leaf.own)
      if (path === undefined) continue
      return { from: extra, place: placeOf({ ...leaf, path }) }
    }
  }
  return undefined
}

export function describeArguments(changes: readonly ArgumentChange[]): Comparison {
  const differences = changes.map(({ head, flag, own, model }) => {
    const about = { command: code(head), flag: code(flag), value: code(own) }
    if (own === "") return say(model.startsWith("-") ? "no-flag" : "no-argument", about)
    return say(model === "" ? "extra-argument" : flag === "" ? "argument" : "flag", about)
  })
  const expected = changes
    .filter(({ model }) => model !== "")
    .map(({ head, model }) => say("expected-argument", { command: code(head), value: code(model) }))
  return comparisonOf(differences, say("tried"), expected)
}

export const describeSteps = (steps: readonly Step[]): Comparison => ({
  differences: [
    ...steps.map(({ head, entered, commands }) => {
      const node = commands[0]?.node
      return say(`step-${entered}`, { command: code(head) + (node === undefined ? "" : ` on ${code(node)}`) })
    }),
    say("tried-steps", { count: steps.length }),
  ],
  expected: [say("expected-steps", { commands: listed(steps.map((step) => code(lineOf(step), valueMax))) })],
})

/** For a check that passes once these subjects are written as they are, with the restarts that follow. */
export function describeRestart(subjects: readonly Subject[]): Comparison {
  const machines = subjects.flatMap((each) => (each.type === "file" && each.machine !== "laptop" ? each.machine : []))
  const difference =
    machines.length > 0
      ? say("after-reboot", { machines: listed(machines.map((machine) => code(machine))) })
      : say("after-restart", { places: listed(subjects.map(ownerOf)) })
  return { differences: [difference], expected: [] }
}

export const describeDelay = (): Comparison => ({ differences: [say("passes-now")], expected: [] })

/** For a file that holds the answer to a question: a line that must go, and whether lines must be added. */
export function describeAnswer(file: FileSubject, extra: Change | undefined, lacksLines: boolean): Comparison {
  const place = ownerOf(file)
  const differences = [
    ...(extra ? [say("extra-lines", { place, value: shown(extra, extra.own) })] : []),
    ...(lacksLines ? [say("missing-lines", { place })] : []),
  ]
  return { differences, expected: [say("expected", { place, value: code(text(file.model), valueMax) })] }
}
