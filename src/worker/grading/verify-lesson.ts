// Progress in a lesson only says which tasks to look for. A task counts if its goal passes in a replay.
import { minutes, plus, seconds, type Micros } from "../../core/base/time.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { hostsOf } from "../../world/cluster/hosts.ts"
import { actorAt } from "../../world/cluster/recording/addresses.ts"
import { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { readSaved } from "../../world/cluster/recording/read.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { membersAfter } from "../../world/cluster/topology-inputs.ts"
import { readTopology, type Topology } from "../../world/cluster/topology.ts"
import { plainText } from "../../teaching/lessons/choices.ts"
import type { Block, Files, Lesson, Prediction, Step } from "../../teaching/lessons/contract.ts"
import { flattenInlines } from "../../teaching/lessons/expressions.ts"
import { goalsIn, isRequirement, verdictIn, verdictOf, type LessonState } from "../../teaching/lessons/lesson-state.ts"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { realign } from "../../teaching/lessons/realign.ts"
import { taskIdOf } from "../../teaching/lessons/unaided.ts"
import { versionFor, wasBegunOn } from "../../teaching/lessons/versions.ts"
import type { LessonWork, PredictionOutcome, VerifiedWork } from "../protocol/class-sheet.ts"
import { isScenarioInput } from "../../world/scenarios/inputs.ts"
import type { HostEntry } from "../../core/sim/kernel-api.ts"
import type { Input, Saved, SavedBranch } from "../../core/sim/recording.ts"
import { fingerprintsOf } from "./fingerprints.ts"
import { openReplay, replayMax, retimeRun, type TrustedRun } from "./replay.ts"
import { isStart, type Start } from "./result.ts"

/** A cluster is saved at intervals, so a goal may have passed after the end of its recording. */
const overtime = minutes(10)
/** Longer than any step of a lesson waits. */
const idleMax = minutes(60)
const stride = seconds(2)
const titleMax = 160

export function verifyLesson(work: LessonWork): VerifiedWork {
  const { assignment, record, clusters } = work
  const lesson = versionTaken(work)
  const { walk } = realign(lesson, record)
  const recordings = clusters.flatMap((cluster) => {
    const read = readSaved(cluster.saved)
    return read.ok ? [{ id: cluster.id, saved: read.value }] : []
  })
  const current = recordings.find(({ id }) => id === record.cluster) ?? recordings[0]

  // A lesson without tasks is completed by answering its predictions.
  const hasTasks = lesson.steps.some((step) => goalsIn(step).length > 0)
  const tasks = lesson.steps.flatMap((step, index) => {
    const id = hasTasks ? taskIdOf(step) : step.type === "predict" ? step.id : undefined
    const isClaimed = record.doneAt !== undefined || walk.past[index] === "done"
    // Progress records nothing of a checklist until all of its requirements are met.
    const mayCount = isClaimed || (isRequirement(step) && index < walk.open && walk.past[index] === undefined)
    return id === undefined ? [] : [{ id, step, isClaimed, mayCount, isReached: isClaimed || index < walk.open }]
  })
  const unproven = new Set(tasks.flatMap(({ step, mayCount }) => (mayCount ? goalsIn(step) : [])))
  for (const { saved } of recordings)
    for (const branch of saved.branches.toSorted(
      (a, b) => Number(b.id === saved.branch) - Number(a.id === saved.branch),
    ))
      if (unproven.size > 0) for (const goal of passedGoals(lesson, saved, branch, unproven)) unproven.delete(goal)
  const isProven = ({ step, id }: (typeof tasks)[number]): boolean =>
    hasTasks
      ? !goalsIn(step).some((goal) => unproven.has(goal))
      : recordings.some(({ saved }) => firstAnswer(saved, id) !== undefined)
  const passed = tasks.filter((task) => task.mayCount && isProven(task))
  const refuted = tasks.filter((task) => task.isClaimed && !isProven(task)).map(({ id }) => id)

  const saves = recordings.map(({ saved }) => saved)
  return {
    assignment,
    points: passed.length,
    pointsMax: tasks.length,
    passed: tasks.length > 0 ? passed.length === tasks.length : record.doneAt !== undefined && current !== undefined,
    flags: refuted.length > 0 ? [refutation(refuted, saves, clusters.length)] : [],
    notes: lesson.release === undefined ? [] : [`graded against this lesson as Orrery ${lesson.release} had it`],
    // A claim without proof does not show where the student got stuck.
    steps: tasks
      .filter(({ id, isReached }) => isReached && hasTasks && !refuted.includes(id))
      .map((task) => ({
        id: task.id,
        title: titleOf(task.step) || task.id,
        passed: passed.includes(task),
        tookHint: Object.hasOwn(record.hints, task.id),
      })),
    predictions: lesson.steps.flatMap((step) =>
      step.type === "predict" && current ? predictionOutcome(lesson, walk, step, current.saved) : [],
    ),
    fingerprints: [
      ...recordings.flatMap(({ id, saved }) => fingerprintsOf(id, saved)),
      ...(record.doneAt === undefined ? [] : [`done/${assignment}/${record.doneAt}`]),
    ],
    run: current && writeSaved(current.saved),
  }
}

function refutation(tasks: readonly string[], recordings: readonly Saved[], handedIn: number): string {
  const claim = `the progress claims the ${tasks.length === 1 ? "task" : "tasks"} ${tasks.join(", ")}`
  if (recordings.length === 0) return `${claim}, but the recording is ${handedIn === 0 ? "missing" : "damaged"}`
  const isOtherEngine = recordings.some(({ engine }) => engine !== engineId)
  return `${claim}, which the replay does not confirm${isOtherEngine ? " (it was recorded with another version of Orrery)" : ""}`
}

/** The instructor's lesson, or the released version of it on which the student began. */
function versionTaken({ files, released, record }: LessonWork): Lesson {
  const latest = lessonIn(files)
  if (wasBegunOn(latest, record)) return latest
  const earlier = released.map(({ release, files: own }) => ({ ...lessonIn(own), release }))
  return versionFor(record, latest, earlier)
}

function lessonIn(files: Files): Lesson {
  const lesson = readLesson(files)
  if ("problems" in lesson) throw new Error(`the lesson is invalid: ${lesson.problems[0]?.message}`)
  return lesson
}

/** Those of the `claimed` goals that pass on a branch, at its recorded times or with its waits repeated. */
function passedGoals(
  lesson: Lesson,
  saved: Saved,
  branch: SavedBranch,
  claimed: ReadonlySet<string>,
): readonly string[] {
  const topology = readTopology({ ...lesson.cluster, seed: saved.seed })
  if ("error" in topology) throw new Error(topology.error)
  const inputs = trustedInputs(lesson, topology, inputsOf(writeSaved(saved), branch.id))
  const run: TrustedRun = {
    ...(branch.id === saved.branch ? saved : { engine: saved.engine, now: branch.end }),
    topology,
    inputs,
  }
  const passed = passedInReplay(run, branch.end, claimed)
  const retimed = passed.length < claimed.size ? retimeRun(run) : undefined
  return retimed ? [...passed, ...passedInReplay(retimed, branch.end, claimed)] : passed
}

/** Replays until the `claimed` goals have passed, or well past the last action. */
function passedInReplay(
  { topology, inputs }: TrustedRun,
  end: Micros,
  claimed: ReadonlySet<string>,
): readonly string[] {
  const { world, view } = openReplay(topology, inputs)
  const passed = (): readonly string[] =>
    view()?.goals.flatMap(({ name, state }) => (state === "passed" && claimed.has(name) ? [name] : [])) ?? []
  const limit = Math.min(end + overtime, (inputs.at(-1)?.at ?? 0) + idleMax, replayMax)
  while (world.now < limit && passed().length < claimed.size) {
    world.run(Math.min(limit, plus(world.now, stride)) as Micros)
    world.takeOutputs()
  }
  return passed()
}

/** The student's inputs with the instructor's script, and without those that would replace or end it. */
function trustedInputs({ script }: Lesson, topology: Topology, recorded: readonly Input<string>[]): readonly Input[] {
  const start = recorded.find(isStart)
  let members: readonly HostEntry[] = hostsOf(topology).map((spec) => ({ spec, removed: false }))
  const inputs: Input[] = []
  for (const input of recorded) {
    const to = actorAt(members, input.to)
    const isDropped = input !== start && ["play/start", "play/update", "play/end"].includes(input.body.type)
    if (to === undefined || isDropped) continue
    const body = input === start ? ({ ...start.body, script } satisfies Start) : input.body
    inputs.push({ ...input, to, body })
    members = membersAfter(topology, members, input.body)
  }
  return inputs
}

function firstAnswer(saved: Saved, prediction: string): string | undefined {
  for (const { body } of saved.branches.flatMap(({ inputs }) => inputs))
    if (isScenarioInput(body) && body.type === "play/answer" && body.id === prediction) return body.answer
  return undefined
}

/** Empty unless the question was answered and its correct answer is known. */
function predictionOutcome(lesson: Lesson, walk: LessonState, step: Prediction, saved: Saved): PredictionOutcome[] {
  const answer = firstAnswer(saved, step.id)
  const truth = typeof step.truth === "string" ? step.truth : verdictIn(lesson, walk, step.id)?.truth
  if (answer === undefined || truth === undefined) return []
  const choice = step.choices.find(({ id }) => id === answer)
  return [
    {
      id: step.id,
      question: paragraphs(step.blocks).at(-1) ?? step.id,
      answer: choice ? plainText(flattenInlines(choice.words)) : `${answer.slice(0, 20)} ${step.unit}`.trim(),
      isWrong: verdictOf(step, answer, truth) === "wrong",
    },
  ]
}

function titleOf(step: Step): string {
  const title = (step.type === "check" ? step.title : undefined) ?? paragraphs(step.blocks)[0] ?? ""
  return title.length > titleMax ? `${title.slice(0, titleMax - 1)}…` : title
}

const paragraphs = (blocks: readonly Block[]): readonly string[] =>
  blocks.flatMap((block) => (block.type === "paragraph" ? [plainText(flattenInlines(block.words))] : []))
