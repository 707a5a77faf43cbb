import { examNames, tracks, type ExamName, type Track } from "./curriculum.ts"
import { latestEdition } from "../editions.ts"

const seedMax = 2 ** 31 - 1

/** The most tasks that a practice session can name. */
export const practiceTasksMax = 10

/** An exam, the test of a track, or a practice session with the given tasks. */
export type Selection =
  | { readonly kind: "exam"; readonly exam: ExamName }
  | { readonly kind: "test"; readonly track: Track }
  | { readonly kind: "practice"; readonly ids: readonly string[] }

/** All that is needed to generate a set of tasks again. */
export type TaskSetCode = Selection & { readonly edition: number; readonly seed: number }

const letters = "abcdefghijklmnopqrstuvwxyz"

/** The edition as a letter, and the seed: "a48213". */
export const formatSeed = ({ edition, seed }: TaskSetCode): string => `${letters[edition - 1]}${seed}`

/** What a name starts with. */
export function prefixOf(selection: Selection): string {
  if (selection.kind === "practice") return "practice"
  return selection.kind === "exam" ? selection.exam : `test-${selection.track}`
}

/** The exams and tests, whose tasks a seed draws. */
export const drawnSelections: readonly Selection[] = [
  ...examNames.map((exam) => ({ kind: "exam", exam }) as const),
  ...tracks.map((track) => ({ kind: "test", track }) as const),
]

/** The name that links use: "ckad-a48213", "test-policy-a7" or "practice-a7_canary_rollback". */
export const nameOf = (code: TaskSetCode): string =>
  [`${prefixOf(code)}-${formatSeed(code)}`, ...(code.kind === "practice" ? code.ids : [])].join("_")

/** Undefined if the name is not that of a task set, or is from a later release. */
export function parseName(name: string): TaskSetCode | undefined {
  const [head = "", ...ids] = name.split("_")
  const [, prefix, letter = "?", digits] = /^(.+)-([a-z])(\d{1,10})$/.exec(head) ?? []
  const [edition, seed] = [letters.indexOf(letter) + 1, Number(digits)]
  const candidates: readonly Selection[] = ids.length === 0 ? drawnSelections : [{ kind: "practice", ids }]
  const selection = candidates.find((each) => prefixOf(each) === prefix)
  const isInRange = edition <= latestEdition && seed <= seedMax && ids.length <= practiceTasksMax
  return selection && isInRange ? { ...selection, edition, seed } : undefined
}

/** One task of a set, taken alone and with help. */
export interface GuidedCode {
  readonly set: TaskSetCode
  /** Its place in the set, from 1. */
  readonly number: number
}

/** The name that links use: "task-5-ckad-b48213". */
export const guidedNameOf = ({ set, number }: GuidedCode): string => `task-${number}-${nameOf(set)}`

export function parseGuidedName(name: string): GuidedCode | undefined {
  const [, number, setName = ""] = /^task-([1-9]\d?)-(.+)$/.exec(name) ?? []
  const set = parseName(setName)
  return set && { set, number: Number(number) }
}
