// Plays a spoilt solution, and takes the first message that the page shows.
import { micros, millis, minutes, seconds, type Micros } from "../../src/core/base/time.ts"
import type { Learner } from "../../src/teaching/lessons/check/learner.ts"
import { readingTime } from "../../src/teaching/lessons/check/shown-code.ts"
import type { Picture } from "../../src/ui/stage/diagram/fixtures/picture.ts"
import type { Message } from "../../src/ui/tools/why/choose-message.ts"
import type { Action } from "./actions.ts"
import type { Case } from "./cases.ts"
import type { Task } from "./course.ts"
import { Engine } from "./engine.ts"
import { TaskPage } from "./page.ts"
import { pictureOf } from "./picture.ts"
import { byRoute } from "./routes.ts"

/** When the page asks the coach about a command's effects. */
const effectDelays = [seconds(4), seconds(10)]
/** A learner who gets no answer for this long presses Check. */
const checkDelay = seconds(10)
/** How long a task may take to pass although the page has already objected. */
const passDelay = seconds(20)
/** As long as `orrery lesson check` waits for a goal. */
const goalTimeout = minutes(7)
/** The page asks this often while it checks an attempt. */
const askPeriod = millis(250)

/** After the first seconds, asking less often saves time and changes little. */
const nextQuestionAfter = (elapsed: Micros): Micros => micros(elapsed + (elapsed < seconds(4) ? askPeriod : seconds(1)))

export interface Shown {
  readonly message: Message
  /** Simulated seconds since the learner's last action ended. */
  readonly seconds: number
  /**
   * How many of those passed before the cluster showed the fault: before the lesson's own advice first read as it does
   * now. Without advice, or with advice that was already true, the fault counts as shown at once.
   */
  readonly secondsToFault: number
  /** How long this computer took over all questions since that action, or since Check. */
  readonly computeMillis: number
  /** Whether it appeared only after the learner had pressed Check. */
  readonly neededCheck: boolean
}

export interface Played {
  readonly hasPassed: boolean
  readonly shown: Shown | undefined
  readonly transcript: readonly string[]
  /** What the diagram draws beside the message. */
  readonly picture: Picture
}

export async function play(task: Task, learner: Learner, solution: readonly Action[], played: Case): Promise<Played> {
  const engine = new Engine()
  try {
    await engine.open(learner.stage)
    const page = new TaskPage(engine, task, learner.walk)
    const early = await enterSolution(engine, page, solution, played)
    const shown = early ?? (await awaitMessage(engine, page))
    const hasPassed = (): boolean => page.goal.state === "passed"
    if (early) await engine.wait(passDelay, hasPassed)
    const result = { hasPassed: hasPassed(), shown, transcript: page.transcript }
    return { ...result, picture: await pictureOf(engine, task, learner.walk) }
  } finally {
    engine.close()
  }
}

/**
 * Returns the first objection of the editor or the coach, from the mistake on. The goal is not asked about until the
 * end, because it is rightly unmet while the learner is still at work.
 */
async function enterSolution(
  engine: Engine,
  page: TaskPage,
  solution: readonly Action[],
  { mutation, route }: Case,
): Promise<Shown | undefined> {
  const before = solution.slice(0, mutation.index)
  const spoilt = mutation.action ? byRoute(mutation.action, route) : []
  let shown: Shown | undefined
  for (const [i, action] of [...before, ...spoilt, ...solution.slice(mutation.index + 1)].entries()) {
    if (i > 0) await engine.wait(readingTime)
    await page.enter(action)
    const { message } = page
    if (message && i >= before.length)
      shown ??= { message, seconds: 0, secondsToFault: 0, computeMillis: 0, neededCheck: false }
  }
  return shown
}

/** Undefined if the task passes, or nothing is said. */
async function awaitMessage(engine: Engine, page: TaskPage): Promise<Shown | undefined> {
  let neededCheck = false
  let computeMillis = 0
  const start = engine.now
  // A count that changes does not make it another fault.
  const advice = (): string => page.goal.why.replaceAll(/\d+/g, "")
  const firstAdvisedAt = new Map([
    ["", 0],
    [advice(), 0],
  ])
  // Advice may have appeared at any time since the last look, so the earliest counts.
  let lastLookedAt = micros(0)
  const isOver = (): boolean => page.goal.state === "passed"
  for (let elapsed = askPeriod; elapsed <= goalTimeout; elapsed = nextQuestionAfter(elapsed)) {
    await engine.wait(micros(start + elapsed - engine.now), isOver)
    if (isOver()) return undefined
    if (!firstAdvisedAt.has(advice())) firstAdvisedAt.set(advice(), lastLookedAt / seconds(1))
    lastLookedAt = elapsed
    const askedAt = performance.now()
    if (effectDelays.includes(elapsed)) await page.askAboutEffects()
    if (!page.message) await page.askAboutGoal()
    if (!page.message && !neededCheck && elapsed >= checkDelay && page.stage === "unattempted") {
      neededCheck = true
      computeMillis = 0
      await page.pressCheck()
    }
    const { message } = page
    computeMillis += Math.round(performance.now() - askedAt)
    const secondsToFault = firstAdvisedAt.get(advice()) ?? 0
    if (message) return { message, seconds: elapsed / seconds(1), secondsToFault, computeMillis, neededCheck }
  }
  return undefined
}
