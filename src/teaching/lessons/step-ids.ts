import type { Lesson, Step } from "./contract.ts"

/** A step's type and, if it has one, its name: "check:five", "words". */
function labelOf(step: Step): string {
  if (step.type === "check") return `check:${step.goal}`
  if (step.type === "explain") return `explain:${step.for}`
  // An id alone must tell whether its step earns a point.
  if (step.type === "experiment" && !step.solution) return `read:${step.id}`
  return "id" in step ? `${step.type}:${step.id}` : step.type
}

/** Makes labels unique. Unnamed runs are counted through the lesson, text from the named step before it. */
function idsOf(labels: readonly string[]): readonly string[] {
  const counts = new Map<string, number>()
  let section = ""
  return labels.map((label) => {
    const isText = label === "words" || label === "spotlight"
    const base = isText ? `${section}/${label}` : label
    const count = (counts.get(base) ?? 0) + 1
    counts.set(base, count)
    const id = count === 1 ? base : `${base}#${count}`
    if (!isText) section = id
    return id
  })
}

/** The id of each step. Saved progress refers to these, so their derivation must not change. */
export const stepIds = ({ steps }: Pick<Lesson, "steps">): readonly string[] => idsOf(steps.map(labelOf))

/** The name of the goal, attack or prediction in a step's id. */
export const nameInId = (id: string): string => id.replaceAll(/^\w+:|#\d+$/g, "")

/** The ids of the steps that earn a point: the checked tasks, or the predictions of a lesson that has none. */
export function tasksAmong(ids: readonly string[]): readonly string[] {
  const checked = ids.filter((id) => /^(check|attack|experiment):[^/]*$/.test(id))
  return checked.length > 0 ? checked : ids.filter((id) => /^predict:[^/]*$/.test(id))
}

/** The steps that the positions in version 1 progress refer to. This describes released data: never edit it. */
const version1Labels: Readonly<Record<string, string>> = {
  "first-minutes": `words spotlight check:replaced words words predict:back mark:before spotlight run words run
    explain:back check:sooner explain:sooner words words check:scaled words words check:misspelt mark:typo spotlight
    check:mended words spotlight check:waiting mark:nobody spotlight check:placed spotlight predict:noticed
    explain:noticed debrief`,
  "desired-state": `words predict:deleted mark:start check:replaced explain:deleted words mark:more check:five
    predict:serving mark:release run explain:serving check:back predict:noticed explain:noticed debrief`,
  "who-lands-where": `words predict:fourth mark:busy run explain:fourth check:fits predict:tainted mark:reserve run
    spotlight explain:tainted check:landed predict:noticed explain:noticed debrief`,
  "silent-node": `words spotlight predict:first mark:before run explain:first predict:back run explain:back
    check:recovered predict:noticed explain:noticed debrief`,
}

/** Step ids by lesson, for progress that was saved without them. */
export const version1StepIds: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries(version1Labels).map(([lesson, labels]) => [lesson, idsOf(labels.split(/\s+/))]),
)
