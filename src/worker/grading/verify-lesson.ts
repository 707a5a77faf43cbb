// One student's work on one lesson, as the class sheet shows it.
import { engineId } from "../../world/cluster/engine-id.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { answerText, questionOf, stepTitle } from "../../teaching/lessons/step-title.ts"
import type { Files, Lesson, Prediction, Step } from "../../teaching/lessons/contract.ts"
import { goalsIn, verdictIn, verdictOf, type LessonState } from "../../teaching/lessons/lesson-state.ts"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { realign } from "../../teaching/lessons/realign.ts"
import { versionFor, wasBegunOn } from "../../teaching/lessons/versions.ts"
import type { LessonWork, PredictionOutcome, VerifiedWork } from "../protocol/class-sheet.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { fingerprintsOf } from "./fingerprints.ts"
import { scenarioHash } from "./result.ts"
import { goalNames, hasOtherRules, rulesIn, readRecordings, type LessonRecording } from "./lesson-recordings.ts"
import { seenGoals } from "./lesson-replay.ts"
import { earnsPoint } from "./lesson-experiments.ts"
import { firstAnswer, judgeTasks, type Outcome, type Task } from "./lesson-tasks.ts"
import { earnedTasks, type LessonRecord } from "../../teaching/lessons/progress.ts"
import { nameInId, stepIds, tasksAmong } from "../../teaching/lessons/step-ids.ts"
import { checkOf } from "../../teaching/lessons/renames.ts"
import { versionOf } from "./rules.ts"
import type { EarlierVersion } from "../protocol/grading.ts"
import { otherHistory } from "./grade.ts"
import { hasOtherHistory } from "./replay.ts"
import { lessonDifferences } from "./lesson-differences.ts"
import { replayNotes } from "./sheets/replay-notes.ts"
import { clusterAsRecorded } from "./recorded-profile.ts"
import { profileFlag, profileNote } from "./sheets/profile-note.ts"
import { wasOnOtherEngine } from "../../world/cluster/recording/earlier-engines.ts"

export function verifyLesson(work: LessonWork): VerifiedWork {
  const { assignment } = work
  const lesson = versionTaken(work)
  const record = { ...work.record, steps: work.record.steps ?? stepIds(lesson) }
  const { walk } = realign(lesson, record)
  const { tasks, recordings, isEdited } = judge(lesson, { ...work, record })
  const current = recordings.find(({ id }) => id === record.cluster) ?? recordings[0]
  const points = namesOf(tasks, "passed").length
  const pointsMax = tasks.length - namesOf(tasks, "excused").length
  const refuted = namesOf(tasks, "refuted")
  const isConfirmed = refuted.length + namesOf(tasks, "unrecorded").length === 0
  const ofThisRelease = recordings.filter(({ saved }) => !wasOnOtherEngine(saved))
  const flags = [
    ...(isEdited ? [otherHistory] : []),
    ...(refuted.length > 0 && (recordings.length > 0 || points > 0) ? [refutation(refuted, recordings)] : []),
    ...recordedProfiles(lesson, ofThisRelease).map(profileFlag),
  ]
  // A claim without a recording is not refuted, so it does not lead to a 0.
  const isDamaged = refuted.length > 0 && recordings.length < work.clusters.length
  if (points === 0 && (isDamaged || namesOf(tasks, "unrecorded").length > 0))
    throw new Error([`its recording is ${isDamaged ? "damaged" : "missing"}`, ...flags].join("; "))
  const differences = refuted.length > 0 ? recordings.flatMap((each) => lessonDifferences(lesson, each)) : []
  const lostToEngine = namesOf(tasks, "engineDiffers").length + (hasOtherEngine(recordings) ? refuted.length : 0)
  const score = {
    points,
    pointsMax,
    ...(differences.length > 0 && { differences }),
    ...(lostToEngine > 0 && { recordedPoints: points + lostToEngine }),
  }
  return {
    assignment,
    ...score,
    passed: tasks.length > 0 ? points === pointsMax : record.doneAt !== undefined && current !== undefined,
    flags,
    notes: [...replayNotes(score), ...experimentNotes(tasks, work), ...notesOn(lesson, record, tasks, recordings)],
    earlier: isConfirmed ? earlierVersion(lesson, record, tasks, recordings) : undefined,
    // A claim that does not count says nothing about where the student got stuck.
    steps: tasks
      .filter(
        ({ step, isReached, outcome }) =>
          step.type !== "predict" &&
          (outcome === "passed" || outcome === "doneFor" || (outcome === "open" && isReached)),
      )
      .map(({ name, step, ids, outcome }) => ({
        id: name,
        title: stepTitle(step) || name,
        passed: outcome === "passed",
        tookHint: outcome === "doneFor" || ids.some((id) => Object.hasOwn(record.hints, nameInId(id))),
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

interface Judged {
  readonly tasks: readonly Task[]
  readonly recordings: readonly LessonRecording[]
  readonly isEdited: boolean
}

/** Where a result rests on the version in a recording, that recording must replay to its own history hash. */
function judge(lesson: Lesson, work: LessonWork): Judged {
  const read = readRecordings(work)
  const tasks = judgeTasks(lesson, work, read)
  const restsOnVersion = tasks.some(({ outcome, isNew, needsOwnSetup }) =>
    outcome === "passed" ? needsOwnSetup : isNew || outcome === "outdated",
  )
  const edited = restsOnVersion ? read.filter((each) => hasOtherRules(lesson, each) && hasOtherHistory(each.saved)) : []
  if (edited.length === 0) return { tasks, recordings: read, isEdited: false }
  const recordings = read.map((each) => (edited.includes(each) ? { ...each, scripts: [] } : each))
  return { tasks: judgeTasks(lesson, work, recordings), recordings, isEdited: true }
}

const namesOf = (tasks: readonly Task[], outcome: Outcome): readonly string[] =>
  tasks.filter((task) => task.outcome === outcome).map(({ name }) => name)

const theTasks = (names: readonly string[]): string =>
  `the ${names.length === 1 ? "task" : "tasks"} ${names.join(", ")}`

/** The step ids of the tasks that the student passed and that the lesson no longer has. */
const removedTasks = (record: LessonRecord, tasks: readonly Task[]): readonly string[] =>
  Object.keys(earnedTasks(record)).filter((id) => !tasks.some(({ ids }) => ids.includes(id)))

function experimentNotes(tasks: readonly Task[], { passingValues }: LessonWork): readonly string[] {
  const notes = tasks.flatMap(({ name, verdict }) => {
    if (verdict?.type !== "nearlyPassed" && verdict?.type !== "engineDiffers") return []
    const difference = `the experiment ${name} was done in another version of Orrery, and ${verdict.values} misses its goals in this one`
    return verdict.type === "nearlyPassed"
      ? `${difference}; it counts because ${verdict.neighbour}, one step away, meets them`
      : difference
  })
  const hasLostPoint = tasks.some(({ verdict }) => verdict !== undefined && !earnsPoint(verdict))
  return hasLostPoint && passingValues === "unavailable"
    ? [
        ...notes,
        "the values that passed built-in experiments in earlier versions could not be loaded; grade again online",
      ]
    : notes
}

function notesOn(
  lesson: Lesson,
  record: LessonRecord,
  tasks: readonly Task[],
  recordings: readonly LessonRecording[],
): readonly string[] {
  const scripts = recordings.flatMap((recording) => recording.scripts)
  const hasChanged = (goal: string): boolean =>
    scripts.some((script) => ![undefined, checkOf(lesson.script, goal)].includes(checkOf(script, goal)))
  const changed = tasks.filter(({ step }) => goalsIn(step).some(hasChanged))
  const added = tasks.filter(({ isNew }) => isNew)
  const inOwnSetup = namesOf(
    tasks.filter(({ needsOwnSetup }) => needsOwnSetup),
    "passed",
  )
  const unrecorded = namesOf(tasks, "unrecorded")
  const doneFor = namesOf(tasks, "doneFor")
  return [
    ...(lesson.release === undefined ? [] : [`graded against this lesson as Orrery ${lesson.release} had it`]),
    ...earlierProfiles(lesson, tasks, recordings).map(profileNote),
    ...namesOf(tasks, "excused").map(
      (name) => `the student's file shows the lesson completed before it had the task ${name}, which does not count`,
    ),
    ...namesOf(added, "open").map((name) => `the task ${name} was added after the student began`),
    ...removedTasks(record, tasks).map((id) => `the student passed the task ${nameInId(id)}, which was removed`),
    ...namesOf(changed, "passed").map((name) => `the check of the task ${name} has changed, and the work passes it`),
    ...namesOf(tasks, "outdated").map(
      (name) => `the task ${name} has changed: the work passed the student's version, but does not pass yours`,
    ),
    ...inOwnSetup.map(
      (name) => `the task ${name} passes only with the cluster and start objects in the student's file`,
    ),
    ...(doneFor.length > 0 ? [`no points for ${theTasks(doneFor)}, which the student asked Orrery to do`] : []),
    ...(unrecorded.length > 0 ? [`no points for ${theTasks(unrecorded)}, because the recording is missing`] : []),
  ]
}

/** The default profiles of earlier releases on which these recordings are replayed. */
function recordedProfiles(lesson: Lesson, recordings: readonly LessonRecording[]): readonly number[] {
  const clusters = recordings.map(({ saved }) => clusterAsRecorded(lesson, saved.topology))
  return [...new Set(clusters.flatMap((cluster) => (cluster === lesson.cluster ? [] : Number(cluster["profile"]))))]
}

/** The default profiles on which work from an earlier release was replayed, or its experiment passed. */
function earlierProfiles(
  lesson: Lesson,
  tasks: readonly Task[],
  recordings: readonly LessonRecording[],
): readonly number[] {
  const ofRecordings = recordedProfiles(
    lesson,
    recordings.filter(({ saved }) => wasOnOtherEngine(saved)),
  )
  const ofExperiments = tasks.flatMap(({ verdict }) =>
    verdict?.type === "passed" ? (verdict.earlierProfile ?? []) : [],
  )
  return [...new Set([...ofRecordings, ...ofExperiments])]
}

/** What the student saw, if they had other rules. Their claims to the lesson's `tasks` have been confirmed. */
function earlierVersion(
  lesson: Lesson,
  record: LessonRecord,
  tasks: readonly Task[],
  recordings: readonly LessonRecording[],
): EarlierVersion | undefined {
  if (!recordings.some((recording) => hasOtherRules(lesson, recording))) return undefined
  const rules = [...new Set(recordings.flatMap(rulesIn))].toSorted()
  const shown = tasksAmong(record.steps ?? [])
  const gone = [...new Set(shown)].filter((id) => !tasks.some(({ ids }) => ids.includes(id)))
  const claimed = removedTasks(record, tasks).filter((id) => gone.includes(id))
  if (!werePassed(claimed, shown, recordings)) return undefined
  const wasPassed = ({ outcome }: Task): boolean => outcome === "passed" || outcome === "outdated"
  // The recordings say which tasks the student had. Their progress can only add to those.
  const wasOpen = ({ outcome, isNew, ids }: Task): boolean =>
    outcome === "engineDiffers" ||
    outcome === "doneFor" ||
    (outcome === "open" && (!isNew || ids.some((id) => shown.includes(id))))
  const points = tasks.filter(wasPassed).length + claimed.length
  const goneUnsolved = record.doneAt === undefined ? gone.length - claimed.length : 0
  const pointsMax = points + tasks.filter(wasOpen).length + goneUnsolved
  const version = versionOf(scenarioHash({}, { rules, tasks: shown.toSorted() }))
  return { version, points, pointsMax, passed: points > 0 && points === pointsMax }
}

/** Whether the recordings confirm tasks that the lesson no longer has. An attack has the goals that no check has. */
function werePassed(ids: readonly string[], shown: readonly string[], recordings: readonly LessonRecording[]): boolean {
  const namesOfType = (type: Step["type"]): readonly string[] =>
    ids.filter((id) => id.startsWith(`${type}:`)).map(nameInId)
  const recorded = recordings.flatMap(({ scripts }) => scripts.flatMap(goalNames))
  const attacks = namesOfType("attack")
  const ofAttacks = attacks.length > 0 ? recorded.filter((goal) => !shown.includes(`check:${goal}`)) : []
  return (
    // A recording lacks the file of an experiment, so one that was removed cannot be run.
    namesOfType("experiment").length === 0 &&
    seenGoals(recordings, namesOfType("check")).size === new Set(namesOfType("check")).size &&
    seenGoals(recordings, ofAttacks).size >= attacks.length &&
    namesOfType("predict").every((name) => recordings.some(({ saved }) => firstAnswer(saved, name) !== undefined))
  )
}

const hasOtherEngine = (recordings: readonly LessonRecording[]): boolean =>
  recordings.some(({ saved }) => saved.engine !== engineId)

function refutation(tasks: readonly string[], recordings: readonly LessonRecording[]): string {
  const claim = `the progress claims ${theTasks(tasks)}`
  return `${claim}, which the replay does not confirm${hasOtherEngine(recordings) ? " (it was recorded with another version of Orrery)" : ""}`
}

/** The instructor's lesson, or the released version of it on which the student began. */
function versionTaken({ files, released, record }: LessonWork): Lesson {
  const latest = lessonIn(files)
  if (wasBegunOn(latest, record)) return latest
  const earlier = released.map(({ release, files: own }) => ({ ...lessonIn(own), release }))
  return versionFor(record, latest, earlier)
}

/** A whole class takes the same lessons, so each is parsed once. */
const parsed = new Map<string, Lesson>()
const parsedMax = 200

function lessonIn(files: Files): Lesson {
  const key = JSON.stringify(files)
  const lesson = parsed.get(key) ?? readLesson(files)
  if ("problems" in lesson) throw new Error(`the lesson is invalid: ${lesson.problems[0]?.message}`)
  if (parsed.size >= parsedMax) parsed.clear()
  parsed.set(key, lesson)
  return lesson
}

/** Empty unless the question was answered and its correct answer is known. */
function predictionOutcome(lesson: Lesson, walk: LessonState, step: Prediction, saved: Saved): PredictionOutcome[] {
  const answer = firstAnswer(saved, step.id)
  const truth = typeof step.truth === "string" ? step.truth : verdictIn(lesson, walk, step.id)?.truth
  if (answer === undefined || truth === undefined) return []
  return [
    {
      id: step.id,
      question: questionOf(step),
      answer: answerText(step, answer),
      isWrong: verdictOf(step, answer, truth) === "wrong",
    },
  ]
}
