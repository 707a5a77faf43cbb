// Exams, tests and practice sessions from the task bank. They are named like drills, so links open them in the same way.
import { attemptName, attemptsIn } from "../../../teaching/practice/tasks/attempts.ts"
import { latestEdition } from "../../../teaching/practice/editions.ts"
import {
  drawnSelections,
  nameOf,
  parseGuidedName,
  parseName,
  prefixOf,
  type Selection,
} from "../../../teaching/practice/tasks/code.ts"
import { trackTitled, type Track } from "../../../teaching/practice/tasks/curriculum.ts"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import { library } from "../course/library.ts"
import { addScenarioResult, progressStore } from "../course/progress.ts"

export const todaysPractice = "practice-today"

/** The name that asks for a new exam or test, such as "ckad-new". */
export const newSetName = (selection: Selection): string => `${prefixOf(selection)}-new`

const selectionIn = (name: string): Selection | undefined => drawnSelections.find((each) => newSetName(each) === name)

export const isTaskSetName = (name: string): boolean =>
  name === todaysPractice || (selectionIn(name) ?? parseName(name) ?? parseGuidedName(name)) !== undefined

/** The scenario file of the task set with that name. Throws if it names a task that does not exist. */
export async function taskSetFile(name: string): Promise<string> {
  const { bank, bankOf, chooseSession, generateGuidedTask, generateTaskSet, leastFamiliar } = await import("./bank.ts")
  const [code, guided, selection] = [parseName(name), parseGuidedName(name), selectionIn(name)]
  if (code) return generateTaskSet(await bankOf(code.edition), code).scenario
  if (guided) return generateGuidedTask(await bankOf(guided.set.edition), guided)
  const fresh = { edition: latestEdition, seed: Math.floor(Math.random() * 1_000_000) }
  const attempts = attemptsIn(progressStore.getState().scenarios)
  if (selection) return generateTaskSet(bank, leastFamiliar(bank, { ...selection, ...fresh }, attempts)).scenario
  const ids = chooseSession(bank, { attempts, tracks: startedTracks() }, Date.now(), fresh.seed).map(({ id }) => id)
  return generateGuidedTask(bank, { set: { kind: "practice", ids, ...fresh }, number: 1 })
}

function startedTracks(): readonly Track[] {
  const { journeys } = progressStore.getState()
  return (library.getState().catalog?.courses ?? [])
    .filter(({ lessons }) => lessons.some(({ id }) => journeys[id]?.doneAt !== undefined))
    .flatMap(({ title }) => trackTitled(title) ?? [])
}

/** Records the result of a graded task set and of each of its tasks. False if the run is not one. */
export function recordTaskSet({ taskList, status, points, pointsMax }: ScenarioRunView): boolean {
  if (taskList?.isPractice) return taskList.name !== undefined
  const code = parseName(taskList?.name ?? "")
  if (!code || !taskList) return false
  const endedAt = Date.now()
  if (code.kind !== "practice")
    addScenarioResult(nameOf(code), { passed: status === "passed", points, pointsMax, endedAt })
  for (const { name: task, points: got = 0, pointsMax: most } of taskList.tasks)
    addScenarioResult(attemptName(task, code.seed), { passed: got === most, points: got, pointsMax: most, endedAt })
  return true
}

/** By the name of the attempt, because restarting a task closes its solution again. */
const openedSolutions = new Set<string>()

/**
 * Records how far a task of daily practice has got. Once its solution was opened it counts as failed, so that it comes
 * back soon. A task that was reopened from an exam is not recorded, because the results showed its solution.
 */
export function recordPractice({ taskList, status, points, pointsMax }: ScenarioRunView): void {
  const { set } = parseGuidedName(taskList?.name ?? "") ?? {}
  const task = taskList?.tasks[0]
  if (set?.kind !== "practice" || !task) return
  const name = attemptName(task.name, set.seed)
  if (taskList.isSolutionOpen) openedSolutions.add(name)
  const result = openedSolutions.has(name) ? { passed: false, points: 0 } : { passed: status === "passed", points }
  addScenarioResult(name, { ...result, pointsMax, endedAt: Date.now() })
}
