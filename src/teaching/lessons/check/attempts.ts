import { minutes, type Micros } from "../../../core/base/time.ts"
import { bootForCheck, type HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { readTopology } from "../../../world/cluster/topology.ts"
import type { WrittenScript } from "../../../world/scenarios/script/written.ts"
import type { Files, Lesson, Problem } from "../contract.ts"
import { readActions, splitAtRepair, type Action } from "./actions.ts"
import { AttemptPlayer } from "./attempt-player.ts"
import { CheckFailure, orFailure } from "./failure.ts"
import type { Observer } from "./observer.ts"
import { AssertionChecker } from "./assertions.ts"

const setupTimeout = minutes(5)
const solutionTimeout = minutes(20)

/** One scripted way to take a lesson: doing nothing, a solution, or a typical mistake. */
export interface Attempt {
  /** "" for doing nothing. */
  readonly file: string
  readonly actions: readonly Action[]
  /** How long the learner reads before each question and task. */
  readonly pause?: Micros | undefined
}

/** Whether the attempt must complete the lesson. */
export const isSolution = ({ file }: Attempt): boolean => file.startsWith("solve")

/** Doing nothing and the attempts in a lesson's folder, with the errors in their files. */
export function attemptsIn(files: Files): {
  readonly attempts: readonly Attempt[]
  readonly problems: readonly Problem[]
} {
  const names = Object.keys(files).filter((name) => /^(solve(-\d+)?|wrong-[\w-]+)\.txt$/.test(name))
  const read = names.toSorted().map((file) => ({ file, ...readActions(files, file) }))
  const problems = read.flatMap((each) => each.problems)
  const report = (file: string, message: string): void => void problems.push({ file, line: 1, field: "", message })
  for (const attempt of read)
    if (!isSolution(attempt) && !attempt.actions.some(({ type }) => type === "expect"))
      report(attempt.file, "add an expect-message line with the feedback that this mistake must get")
  return { attempts: [{ file: "", actions: [] }, ...read], problems }
}

/** Runs every attempt once per seed. Yields, for each seed, the error of each attempt, or "" if it had none. */
export function* runAttempts(
  lesson: Lesson,
  attempts: readonly Attempt[],
  seeds: readonly number[],
  observer: Observer = {},
): Generator<readonly string[]> {
  const topology = readTopology(lesson.cluster)
  const booted = "error" in topology ? topology.error : bootForCheck(topology)
  for (const seed of seeds) {
    const cluster = typeof booted === "string" ? booted : orFailure(() => setUp(booted, lesson.script, seed))
    yield typeof cluster === "string"
      ? attempts.map(() => cluster)
      : runAll(lesson, new AttemptPlayer(lesson, cluster), attempts, observer)
  }
}

function runAll(
  lesson: Lesson,
  player: AttemptPlayer,
  attempts: readonly Attempt[],
  observer: Observer,
): readonly string[] {
  const errorOf = (attempt: Attempt): string => orFailure(() => run(player, attempt, observer))
  // The main solution goes first, because the other attempts branch off from it.
  const main = attempts.find(({ file }) => file === "solve.txt")
  const mainError = main ? runMain(lesson, player, main, observer) : ""
  return attempts.map((attempt) => (attempt === main ? mainError : errorOf(attempt)))
}

/** The text describes the cluster of a learner who follows it, so only the main solution tests its assertions. */
function runMain(lesson: Lesson, player: AttemptPlayer, attempt: Attempt, observer: Observer): string {
  const checker = new AssertionChecker(lesson)
  const checking: Observer = {
    ...observer,
    onRewind: (cluster) => checker.follow(cluster),
    onProgress(cluster, state) {
      observer.onProgress?.(cluster, state)
      checker.arrive(cluster, state)
    },
  }
  return orFailure(() => run(player, attempt, checking)) || checker.failures.join("; ")
}

/** Runs `use` in the cluster that the lesson starts with. Returns the error if that cannot be set up. */
export function inStartingCluster<T>(lesson: Lesson, use: (cluster: HeadlessCluster) => T): T | string {
  const topology = readTopology(lesson.cluster)
  return "error" in topology ? topology.error : orFailure(() => use(setUp(bootForCheck(topology), lesson.script, 1)))
}

/** Applies the lesson's manifests in a copy of the cluster, with randomness drawn from the seed. */
function setUp(booted: HeadlessCluster, script: WrittenScript, seed: number): HeadlessCluster {
  const cluster = booted.fork()
  cluster.sendToRunner({ type: "play/start", script, seed })
  if (!cluster.runUntil(() => cluster.scenarioRun?.status !== "setting", setupTimeout))
    throw new CheckFailure("the cluster is not set up after five minutes")
  if (cluster.scenarioRun?.status === "broken") throw new CheckFailure(cluster.scenarioRun.why)
  return cluster
}

function run(player: AttemptPlayer, attempt: Attempt, observer: Observer): string {
  observer.log?.(`--- ${attempt.file || "doing nothing"}`)
  const onCommand = isSolution(attempt) ? observer.onCommand : undefined
  const habits = { ...attempt, isIdle: attempt.actions.length === 0 }
  const actions = isSolution(attempt) ? attempt.actions : splitAtRepair(attempt.actions)[0]
  const learner = player.play(actions, habits, { ...observer, onCommand })
  if (isSolution(attempt)) learner.wait(solutionTimeout)
  // Waiting cannot complete the lesson after a mistake in an earlier task.
  else if (attempt.file === "" || learner.isAtLastTask) learner.wait()
  if (learner.scriptError !== undefined) return learner.scriptError
  if (!isSolution(attempt)) return learner.isDone ? "passes" : ""
  if (attempt.file === "solve.txt") for (const warning of learner.warnings) observer.warnOfScript?.(warning)
  if (!learner.isDone) return `does not pass: ${learner.status}`
  for (const key of learner.unseenHighlights)
    observer.warn?.(`focus or spotlight names ${JSON.stringify(key)}, which is not in the cluster`, key)
  return ""
}
