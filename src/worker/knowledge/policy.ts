// What a run may show and what ends it is decided only here.
import { minutes, never } from "../../core/base/time.ts"
import type { ExamFeature } from "../../world/scenarios/exam.ts"
import { knowledgeLevels, type Knowledge } from "../../world/scenarios/knowledge.ts"
import type { Ability, RunPolicy } from "../protocol/policy.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"

export interface Situation {
  readonly run: ScenarioRunView | undefined
  /** The features that the exam allows. Undefined outside an exam. */
  readonly examFeatures: readonly ExamFeature[] | undefined
  readonly level: Knowledge
  /** What the page has said about causes, if anything. */
  readonly causes: "shown" | "hidden" | undefined
  /** Whether the branch has started a lesson, or a scenario with goals or hidden steps. */
  readonly hasAssessment: boolean
}

/**
 * Whether a run is assigned work whose answer is still secret. That outlasts the run if its debrief is withheld. It
 * includes practice with another seed, because what a student sees there helps in their next attempt.
 */
const isProtected = (run: ScenarioRunView | undefined): boolean =>
  run?.attempt !== undefined && !run.isAfterAnswer && run.curtain === "down" && run.status !== "broken"

/** Whether a run has goals, but neither points nor secrets, as in an answer's "Try it". */
export const isUnscored = ({ goals, pointsMax, hasHiddenSteps }: ScenarioRunView): boolean =>
  goals.length > 0 && pointsMax === 0 && !hasHiddenSteps

/** Whether only a hint shows more of the cluster. */
export const hasFixedLevel = (run: ScenarioRunView | undefined): boolean => run?.isIncident === true || isProtected(run)

export function policyOf(situation: Situation): RunPolicy {
  const { run, examFeatures, level } = situation
  const isExam = examFeatures !== undefined
  const canChoose = !hasFixedLevel(run) && (!isExam || examFeatures.includes("instructor"))
  const isPlaying = run?.status === "playing"
  const levelHint = isProtected(run) && !isExam && isPlaying && level !== "Everything" ? run.levelHint : undefined
  const fastUntil = isPlaying && (isExam || isProtected(run)) ? fastForwardLimit(run) : undefined
  const isTimed = fastUntil !== undefined && fastUntil !== never
  return {
    level,
    ...(run && { runBegunAt: run.begunAt }),
    isProtected: isProtected(run),
    levels: canChoose ? knowledgeLevels.slice(knowledgeLevels.indexOf(run?.levelMin ?? "Commands")) : [],
    ...(levelHint && { levelHint }),
    expressions: shownExpressions(run),
    can: abilitiesOf(situation),
    ...(fastUntil !== undefined && { fastUntil }),
    ...(isExam && isTimed && { spendsExamTime: true }),
  }
}

function shownExpressions(run: ScenarioRunView | undefined): RunPolicy["expressions"] {
  const hasSecrets = run !== undefined && (run.hasHiddenSteps || (run.levelMin ?? "Everything") !== "Everything")
  if (!hasSecrets) return "all"
  return isProtected(run) ? "none" : "decided"
}

function abilitiesOf({ run, examFeatures, level, causes, hasAssessment }: Situation): Record<Ability, boolean> {
  const isExam = examFeatures !== undefined
  const examAllows = (feature: ExamFeature): boolean => examFeatures?.includes(feature) ?? true
  // Grading leaves out the inputs of these features, so a student must not rely on them.
  const isReplayed = (feature: ExamFeature): boolean => (isExam ? examAllows(feature) : !isProtected(run))
  const { hasHiddenSteps = false, isIncident = false } = run ?? {}
  const seeDiagram = examAllows("diagram")
  const readObjects = seeDiagram && level !== "Commands"
  const seeInternals = seeDiagram && level === "Everything"
  const mayReveal = isReplayed("instructor") && !isIncident && !run?.isWithheld
  const isAssessed = isExam || isIncident || run?.taskList?.isPractice === false
  const hasStages = run?.goals.some(({ stage }) => stage) === true
  const seeCauses = (isProtected(run) ? run?.diagram?.causes : (causes ?? run?.diagram?.causes)) !== "hidden"
  const hasTakenHint = seeInternals && (run?.levelMin ?? "Everything") !== "Everything"
  return {
    seeDiagram,
    seeHistory: examAllows("narration"),
    seeCauses,
    readObjects,
    seeInternals,
    seeFaults: seeInternals && !hasHiddenSteps,
    seeRequestPaths: seeInternals && !isExam,
    seeGates: seeCauses && readObjects && !isExam && (!isProtected(run) || hasTakenHint),
    // An incident's past has many changes to choose from. In a drill, the only change is the cause.
    seeChanges: examAllows("instructor") && (!isProtected(run) || run?.hasPast === true || seeInternals),
    seeSolutions: examAllows("solutions"),
    askWhy: readObjects && examAllows("why"),
    askAboutGoals: examAllows("why"),
    seeFindings: !isIncident && (seeInternals || !isProtected(run)),
    getAdvice: !isAssessed,
    getAdviceOnCluster: !isAssessed && seeInternals && (!run || run.isOfLesson || isUnscored(run)),
    // A replay with another setup would reveal a scenario's secrets, and pass its goals after the fact.
    tryWhatIf: seeInternals && !isExam && !hasAssessment,
    rewind: examAllows("rewind"),
    changeMachines: isReplayed("machines"),
    changeTraffic: isReplayed("instructor"),
    // An add-on brings new permissions, which fail a goal that has `preserve`.
    installAddons: !(run?.status === "playing" && !run.isOfLesson && (run.goals.length > 0 || run.taskList)),
    useInstructorTools: isExam ? examAllows("instructor") : !isIncident && run?.attempt === undefined,
    evaluate: examAllows("instructor"),
    lecture: !isExam,
    listFaults: examAllows("instructor") && !isIncident && (mayReveal || !hasHiddenSteps),
    revealFaults: mayReveal && hasHiddenSteps,
    giveUp: !isExam && run?.status === "playing" && (!mayReveal || hasStages),
  }
}

/** Enough time to read the question and to try one more command. */
const marginMax = minutes(1)

/** A little before the next time limit, unless every goal is being met. */
function fastForwardLimit({ goals, taskList, canEndAnyTime, begunAt }: ScenarioRunView): number | undefined {
  if (taskList?.submittedAt !== undefined || taskList?.deadline === never) return undefined
  if (taskList) return taskList.deadline - marginMax
  if (canEndAnyTime) return begunAt
  const undecided = goals.filter(({ decidedAt }) => decidedAt === undefined)
  // A timed Always or Never goal fails as soon as it is violated, which can end the run.
  if (undecided.some(({ mode, within }) => (mode === "Always" || mode === "Never") && within !== undefined))
    return begunAt
  if (undecided.every(({ mode, holdsSince }) => mode === "Eventually" && holdsSince !== undefined)) return never
  const limits = undecided.flatMap(({ openedAt, within }) =>
    openedAt === undefined || within === undefined
      ? []
      : openedAt + within - Math.min(marginMax, Math.floor(within / 2)),
  )
  return Math.min(never, ...limits)
}
