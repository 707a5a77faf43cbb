// Exams, tests and practice sessions from the task bank. They are named like drills, so links open them in the same way.
import { attemptName, attemptsIn } from "../../teaching/practice/tasks/attempts.ts"
import { latestEdition } from "../../teaching/practice/editions.ts"
import {
  drawnSelections,
  nameOf,
  parseName,
  prefixOf,
  type Selection,
  type TaskSetCode,
} from "../../teaching/practice/tasks/code.ts"
import { trackTitled, type Track } from "../../teaching/practice/tasks/curriculum.ts"
import type { ScenarioRunView } from "../../worker/protocol/scenario.ts"
import { library } from "../course/library.ts"
import { addScenarioResult, progressStore } from "../course/progress.ts"

export const todaysPractice = "practice-today"

/** The name that asks for a new exam or test, such as "ckad-new". */
export const newSetName = (selection: Selection): string => `${prefixOf(selection)}-new`

export const isTaskSetName = (name: string): boolean => name === todaysPractice || codeIn(name) !== undefined

const randomSeed = (): number => Math.floor(Math.random() * 1_000_000)

function codeIn(name: string): TaskSetCode | undefined {
  const selection = drawnSelections.find((each) => newSetName(each) === name)
  return selection ? { ...selection, edition: latestEdition, seed: randomSeed() } : parseName(name)
}

/** The scenario file of the task set with that name. Throws if it names a task that does not exist. */
export async function taskSetFile(name: string): Promise<string> {
  const { bank, bankOf, chooseSession, generateTaskSet } = await import("./bank.ts")
  const code = codeIn(name)
  if (code) return generateTaskSet(await bankOf(code.edition), code).scenario
  const seed = randomSeed()
  const learner = { attempts: attemptsIn(progressStore.getState().scenarios), tracks: startedTracks() }
  const ids = chooseSession(bank, learner, Date.now(), seed).map(({ id }) => id)
  return generateTaskSet(bank, { kind: "practice", ids, edition: latestEdition, seed }).scenario
}

function startedTracks(): readonly Track[] {
  const { journeys } = progressStore.getState()
  return (library.getState().catalog?.courses ?? [])
    .filter(({ lessons }) => lessons.some(({ id }) => journeys[id]?.doneAt !== undefined))
    .flatMap(({ title }) => trackTitled(title) ?? [])
}

/** Records the result of a graded task set and of each of its tasks. False if the run is not one. */
export function recordTaskSet({ taskList, status, points, pointsMax }: ScenarioRunView): boolean {
  const code = parseName(taskList?.name ?? "")
  if (!code || !taskList) return false
  const endedAt = Date.now()
  if (code.kind !== "practice")
    addScenarioResult(nameOf(code), { passed: status === "passed", points, pointsMax, endedAt })
  for (const { name: task, points: got = 0, pointsMax: most } of taskList.tasks)
    addScenarioResult(attemptName(task, code.seed), { passed: got === most, points: got, pointsMax: most, endedAt })
  return true
}
