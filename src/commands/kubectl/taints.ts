import { goQuote } from "../../core/api/go-text.ts"
import { isLabelValue, isQualifiedName } from "../../core/api/names.ts"
import { commandError } from "../../machine/command-kit/errors.ts"

/** A taint, as it appears in a Node's spec. */
export type Taint = {
  readonly key: string
  readonly value?: string
  readonly effect: string
}

/** The taint changes on a command line. A removal may omit the effect. */
export interface TaintChanges {
  readonly added: readonly Taint[]
  readonly removed: readonly Taint[]
}

const effects = ["NoSchedule", "PreferNoSchedule", "NoExecute"]

/** Parses `key=value:effect` and `key:effect`, and the removals `key:effect-` and `key-`. */
export function parseTaints(words: readonly string[]): TaintChanges {
  const added: Taint[] = []
  const removed: Taint[] = []
  for (const word of words) {
    if (word.endsWith("-")) {
      const { key, effect } = parseTaint(word.slice(0, -1))
      removed.push({ key, effect })
      continue
    }
    const taint = parseTaint(word)
    if (taint.effect === "") throw commandError(`invalid taint spec: ${word}`)
    if (added.some((own) => same(own, taint)))
      throw commandError(
        `duplicated taints with the same key and effect: {${taint.key} ${taint.value ?? ""} ${taint.effect} <nil>}`,
      )
    added.push(taint)
  }
  return { added, removed }
}

const same = (a: Taint, b: Taint): boolean => a.key === b.key && a.effect === b.effect

function parseTaint(text: string): Taint {
  const wrong = (why: string): Error => commandError(`invalid taint spec: ${text}${why}`)
  const [first = "", effect, ...more] = text.split(":")
  if (more.length > 0) throw wrong("")
  if (effect !== undefined && !effects.includes(effect))
    throw commandError(`invalid taint effect: ${effect}, unsupported taint effect`)
  const [key = "", value = "", ...others] = effect === undefined ? [first] : first.split("=")
  if (others.length > 0) throw wrong("")
  for (const reasons of [isLabelValue(value), isQualifiedName(key)])
    if (reasons.length > 0) throw wrong(`, ${reasons.join("; ")}`)
  return { key, ...(value === "" ? {} : { value }), effect: effect ?? "" }
}

/** The keys of the added taints that already exist with the same effect, joined with commas. */
export const existingTaints = (before: readonly Taint[], added: readonly Taint[]): string =>
  added.flatMap((taint) => before.filter((own) => same(own, taint)).map(() => taint.key)).join(",")

/**
 * A node's taints after the changes, and the action to report. `missing` has an error for each removal that matched no
 * taint.
 */
export interface Reorganized {
  readonly taints: readonly Taint[]
  readonly done: "tainted" | "untainted" | "modified"
  readonly missing: readonly string[]
}

/**
 * Applies taint changes. Added taints come first, followed by the node's existing taints that were not replaced or
 * removed.
 */
export function reorganizeTaints(
  before: readonly Taint[],
  { added, removed }: TaintChanges,
  overwrite: boolean,
): Reorganized {
  let taints = [...added, ...before.filter((own) => !added.some((taint) => same(own, taint)))]
  const grown = taints.length !== before.length
  const missing: string[] = []
  let deleted = false
  for (const gone of removed) {
    const left = taints.filter((own) => own.key !== gone.key || (gone.effect !== "" && own.effect !== gone.effect))
    deleted = left.length !== taints.length
    if (!deleted)
      missing.push(`taint ${goQuote(gone.effect === "" ? gone.key : `${gone.key}:${gone.effect}`)} not found`)
    taints = left
  }
  return { taints, done: (grown && deleted) || overwrite ? "modified" : grown ? "tainted" : "untainted", missing }
}
