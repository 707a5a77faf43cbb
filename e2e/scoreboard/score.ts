// Plays cases, and gives each its outcome.
import type { Learner } from "../../src/teaching/lessons/check/learner.ts"
import { casesOf, type Case } from "./cases.ts"
import { learnersAtTasks, namesIn, solutionOf, type Task } from "./course.ts"
import { judge, type Verdict } from "./judge.ts"
import type { Mistake } from "./mutations/mutation.ts"
import { play, type Played, type Shown } from "./play.ts"
import type { Route } from "./routes.ts"

/** "accepted": the task passed, so the mistake is harmless or the check has a hole. */
export type Outcome = Verdict | "accepted"

export const outcomes: readonly Outcome[] = ["named", "symptom", "false", "accepted"]

export interface Scored extends Partial<Pick<Played, "picture">> {
  readonly id: string
  readonly route: Route
  readonly mistake: Mistake
  readonly outcome: Outcome
  readonly shown: Shown | undefined
  readonly transcript: readonly string[]
}

export interface Skipped {
  readonly id: string
  readonly reason: string
  /** Set if a bug in Orrery or in the scoreboard stopped it. */
  readonly isError?: true
}

/** Goes through the lessons in the order of `tasks`, so that each is taken only once. */
export async function* score(tasks: readonly Task[], cases: readonly Case[]): AsyncGenerator<Scored | Skipped> {
  const needed = tasks.filter(({ id }) => cases.some(({ task }) => task === id))
  for (const lesson of new Set(needed.map((task) => task.lesson))) {
    const ofLesson = needed.filter((task) => task.lesson === lesson)
    const learners = learnersAtTasks(lesson, Math.max(...ofLesson.map(({ position }) => position)))
    for (const task of ofLesson)
      for (const { id } of cases.filter((each) => each.task === task.id))
        yield await scoreCase(id, task, learners.get(task.position)).catch((error: unknown): Skipped => ({
          id,
          reason: String(error),
          isError: true,
        }))
  }
}

async function scoreCase(id: string, task: Task, learner: Learner | undefined): Promise<Scored | Skipped> {
  if (!learner) return { id, reason: "the written solutions of earlier tasks do not lead here" }
  const solution = solutionOf(task, learner.walk.values)
  const found = casesOf(task.id, solution, namesIn(learner)).find((each) => each.id === id)
  if (!found) return { id, reason: "the cluster has no such object" }
  const { mistake } = found.mutation
  const { hasPassed, shown, transcript, picture } = await play(task, learner, solution, found)
  const outcome = hasPassed ? "accepted" : judge(shown?.message.claims ?? [], mistake)
  return { id, route: found.route, mistake, outcome, shown, transcript, picture }
}
