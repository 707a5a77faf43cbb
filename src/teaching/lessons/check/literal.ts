// Takes a lesson as people do who skip the text, follow its rewind links and make mistakes.
import { codeOf } from "../code-blocks.ts"
import type { Lesson, Step } from "../contract.ts"
import { goalsAt, goalsIn, groupAt } from "../lesson-state.ts"
import { linkedMarks, ownMarks } from "../rewind.ts"
import { splitAtRepair, type Action } from "./actions.ts"
import { inStartingCluster, isSolution, type Attempt } from "./attempts.ts"
import { orFailure } from "./failure.ts"
import { Learner } from "./learner.ts"
import type { Observer } from "./observer.ts"
import { perform, type Coach } from "./perform.ts"
import { recover } from "./recover.ts"
import { ownActionsOf, runSteps, solveTask, type Approach, type Outcome } from "./solve-task.ts"

/** A place at which a learner who does as told gets stuck. */
export interface Trap {
  /** The step at which they are; undefined at the end of the lesson. */
  readonly position: number | undefined
  readonly message: string
}

export interface LiteralOptions extends Pick<Observer, "log"> {
  readonly coach?: Coach
}

/** One way through the rest of a lesson. */
interface Pass extends Approach {
  /** Who takes it, as the start of a sentence. */
  readonly who: string
  readonly runsText: boolean
  /** Whether a failed command counts even if its task passes. */
  readonly isStrict: boolean
  /** Receives a copy of the learner as they arrive at each task. */
  readonly arrivals?: Map<number, Learner>
}

export function findTraps(lesson: Lesson, attempts: readonly Attempt[], options: LiteralOptions = {}): readonly Trap[] {
  const solution = attempts.find(({ file }) => file === "solve.txt") ?? attempts.find(isSolution)
  const { actions = [] } = solution ?? {}
  const { log, coach } = options
  const traps = inStartingCluster(lesson, (cluster) => {
    const start = Learner.begin(lesson, cluster, { actions }, options)
    const ownActions = ownActionsOf(start.fork(), actions)
    const arrivals = new Map<number, Learner>()
    const take = (pass: Pick<Pass, "who" | "runsText" | "arrivals">): readonly Trap[] => {
      log?.(`--- ${pass.who}`)
      return takeRest(start.fork(), { ...pass, ownActions, isStrict: true })
    }
    const inText = take({ who: "a learner who runs every command", runsText: true, arrivals })
    // The other passes would only meet the same traps.
    if (inText.length > 0) return inText
    const lastTask = lesson.steps.findLastIndex(isAskedFor)
    const hasTextCode = lesson.steps.some((step, i) => i < lastTask && !isAskedFor(step) && codeOf(step).length > 0)
    const mistakes = attempts.filter((attempt) => attempt.file !== "" && !isSolution(attempt))
    return [
      ...(hasTextCode ? take({ who: "a learner who skips the code outside tasks", runsText: false }) : []),
      ...[...arrivals.values()].flatMap((learner) => tryLinks(learner, { ownActions }, log)),
      ...mistakes.flatMap((mistake) => {
        log?.(`--- solving after ${mistake.file}`)
        const { file } = mistake
        const [wrong, repair] = splitAtRepair(mistake.actions)
        const found = orFailure(() =>
          solveAfter(makeMistake(start, arrivals, wrong), file, repair, { ownActions, coach }),
        )
        return typeof found === "string" ? [{ position: undefined, message: `${file}: ${found}` }] : found
      }),
    ]
  })
  return typeof traps === "string" ? [{ position: undefined, message: traps }] : traps
}

const isAskedFor = (step: Step | undefined): boolean =>
  step !== undefined && (step.type === "run" || goalsIn(step).length > 0)

const stuck = (who: string, { position, status }: Learner, { problems }: Outcome, remedy = ""): Trap => ({
  position,
  message: [`${who} is stuck: ${status}`, ...problems.slice(0, 1), ...(remedy === "" ? [] : [remedy])].join("\n"),
})

/** Goes on to the end of the lesson, or to a task that cannot be solved. */
function takeRest(learner: Learner, pass: Pass): readonly Trap[] {
  const { lesson } = learner
  const traps: Trap[] = []
  const report = (what: string): void => void traps.push({ position: learner.position, message: `${pass.who} ${what}` })
  const noteErrors = (problems: readonly string[]): void => {
    for (const problem of pass.isStrict ? problems : []) report(`gets an unexpected result from ${problem}`)
  }
  const failure = orFailure(() => {
    for (;;) {
      const { position, walk, goals } = learner
      const task = position !== undefined && goals.length > 0 ? groupAt(lesson, position) : []
      const finished = Math.max(-1, ...Object.keys(walk.past).map(Number))
      const text = [...lesson.steps.keys()].slice(finished + 1, task[0] ?? walk.open)
      const used = text.filter((each) => pass.runsText || isAskedFor(lesson.steps[each]))
      noteErrors(runSteps(learner, used, pass.coach))
      if (position === undefined) return
      if (task.length > 0) {
        pass.arrivals?.set(position, learner.fork())
        for (const mark of ownMarks(lesson, position)) learner.awaitSetup(mark)
        const outcome = solveTask(learner, pass)
        const remedy = pass.runsText ? "" : "Move the code that this task needs into a task."
        if (!outcome.passed) return void traps.push(stuck(pass.who, learner, outcome, remedy))
        noteErrors(outcome.problems)
      }
      learner.leaveStep()
    }
  })
  if (typeof failure === "string") report(`cannot go on: ${failure}`)
  return traps
}

function tryLinks(arrived: Learner, approach: Approach, log: Observer["log"]): readonly Trap[] {
  return linkedMarks(arrived.lesson, arrived.position ?? -1).flatMap((mark) => {
    const who = `a learner who rewinds to #${mark}`
    log?.(`--- ${who}`)
    const learner = arrived.fork()
    learner.rewind(mark)
    const outcome = solveTask(learner, approach)
    return outcome.passed ? [] : [stuck(who, learner, outcome, "The rewind must land after all that the task needs.")]
  })
}

/** A mistake that begins with `follow until` starts from a copy of the learner who has already got there. */
function makeMistake(start: Learner, arrivals: ReadonlyMap<number, Learner>, actions: readonly Action[]): Learner {
  const play = (from: Learner, skipped: number): Learner => {
    const learner = from.fork({ actions })
    for (const action of actions.slice(skipped)) perform(learner, action)
    return learner
  }
  const until = actions[0]?.type === "follow" ? actions[0].until : undefined
  const arrived = [...arrivals.values()].find(
    ({ lesson, step, position = -1 }) => (step?.type === "attack" ? step.id : goalsAt(lesson, position)[0]) === until,
  )
  // That learner's timing differs a little, which can change the feedback.
  const resumed = arrived && orFailure(() => play(arrived, 1))
  return resumed instanceof Learner ? resumed : play(start, 0)
}

function solveAfter(learner: Learner, file: string, repair: readonly Action[], approach: Approach): readonly Trap[] {
  const { position, goals } = learner
  if (goals.length === 0) return []
  const { wayBack, ...outcome } = recover(learner, repair, approach)
  const who = `after ${file}${wayBack === undefined ? "" : ` and ${wayBack}`}, a learner`
  const remedy = `End ${file} with the line "repair" and the commands that the feedback advises, or offer a rewind.`
  if (!outcome.passed) return [stuck(who, learner, outcome, wayBack === undefined ? remedy : "")]
  // Going back leaves nothing of the mistake that could break a later task.
  if (wayBack !== undefined) return []
  if (learner.position === position) learner.leaveStep()
  return takeRest(learner, { ...approach, who, runsText: true, isStrict: false })
}
