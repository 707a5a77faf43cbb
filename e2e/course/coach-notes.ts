import { advise } from "../../src/teaching/coach/coach.ts"
import { commandSituation, objectFacts } from "../../src/teaching/coach/facts.ts"
import type { RanCommand } from "../../src/teaching/lessons/check/observer.ts"
import { reportLesson } from "../../src/ui/learning/lesson/runner/lesson-report.ts"
import type { HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"

/** What the coach says about a command that has just ended, and about its effects so far. No time passes. */
export function coachNotesOn(cluster: HeadlessCluster, ran: RanCommand): readonly string[] {
  const { line, output, stdin, host, shell, problem, walk } = ran
  const goals = cluster.scenarioRun?.goals ?? []
  const met = goals.flatMap(({ name, state, holdsSince }) =>
    state === "passed" || holdsSince !== undefined ? name : [],
  )
  const lesson = reportLesson(ran.lesson, { walk, hints: {} }, met)
  // The page can ask before the check has seen the command's effect, so the task counts as open.
  const feedback = goals.find(({ name }) => name === lesson.goal?.id)?.why
  return (["ended", "settled"] as const).flatMap((phase) => {
    const command = { line, output, stdin, host, shell, phase, exit: problem === "" ? 0 : 1, directory: "~" }
    const situation = commandSituation(
      cluster.kernel,
      { command, lesson, unsavedFiles: [] },
      cluster.recording.inputs,
      true,
    )
    const facts = { ...objectFacts(cluster.kernel, situation.machine), isPaused: false, future: undefined, feedback }
    const advice = advise(situation, facts)
    return advice ? [`${line} (${phase}): ${advice.text}`] : []
  })
}
