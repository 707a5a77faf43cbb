import type { Json } from "../base/json.ts"
import { plus, type Micros } from "../base/time.ts"
import type { DirectorState } from "./performance.ts"
import { isDecided, untouched, type GoalState } from "./goals.ts"
import type { Performance, Said } from "./performance.ts"
import { touchesCluster, type Act } from "./script/acts.ts"
import type { Goal } from "./script/goal.ts"
import { readPlay, type Cue, type Play } from "./script/play.ts"
import { viewTaskList, type TaskListView } from "./task-view.ts"

/**
 * How much of a scenario's hidden steps the learner may see: none ("down"), those revealed at the end of the run
 * ("over"), or all ("lifted"). Rewinding does not hide them again.
 */
export type Curtain = "down" | "over" | "lifted"

/** The learner's view of a scenario run. It leaves out hidden steps. */
export interface PlayView {
  /** The run's sequence number in this world. */
  readonly number: number
  /** Whether the run belongs to a lesson. Its goals then make little sense without the lesson's text. */
  readonly isOfLesson: boolean
  readonly title: string
  readonly description: string
  /** The author's explanation, in Markdown. Absent until the scenario has ended or was revealed. */
  readonly debrief?: string
  /** "setting": the clock has not started yet. "broken": the script cannot run, and `why` has the reason. */
  readonly status: "setting" | "playing" | "passed" | "failed" | "ended" | "broken"
  /** The first goal that failed, or the error. */
  readonly why: string
  readonly begunAt: Micros
  readonly startedAt: Micros | undefined
  readonly endedAt: Micros | undefined
  readonly params: Readonly<Record<string, Json>>
  readonly marks: readonly { readonly name: string; readonly at: Micros }[]
  readonly answers: Readonly<Record<string, string>>
  readonly goals: readonly GoalView[]
  /** Only in a timed scenario, whose `goals` are the checks of these tasks. */
  readonly taskList?: TaskListView
  readonly cues: readonly CueView[]
  /**
   * Whether the script has steps that are currently hidden. It is true even before they run, so it does not give away
   * their timing.
   */
  readonly hides: boolean
  readonly curtain: Curtain
  readonly said: readonly Said[]
  readonly focus: readonly string[]
  /** When a step last requested a pause. */
  readonly pausedAt: Micros | undefined
  readonly hints: readonly HintView[]
  readonly points: number
  readonly pointsMax: number
}

export interface GoalView extends Pick<Goal, "name" | "mode" | "text" | "within" | "stable" | "points"> {
  readonly state: GoalState["state"]
  readonly openedAt: Micros | undefined
  readonly holdsSince: Micros | undefined
  readonly decidedAt: Micros | undefined
  /** The author's feedback on why the goal is not met yet; "" if there is none. */
  readonly why: string
  readonly evidence: string
}

export interface CueView {
  readonly name: string
  /** The fault's kind, or the type of any other action. */
  readonly act: Exclude<Act["type"], "fault"> | Extract<Act, { readonly type: "fault" }>["kind"]
  readonly at: Micros
  readonly recoversAt: Micros | undefined
  readonly recoveredAt: Micros | undefined
  /** Whether the user ended its fault. */
  readonly endedByUser: boolean
  /** The machines that its fault targets. */
  readonly machines: readonly string[]
  /** The command that the step ran; "" for other actions. */
  readonly line: string
  readonly problem: string
}

export interface HintView {
  /** The hint's index in the script, which is sent to open it. */
  readonly hint: number
  readonly goal: string | undefined
  readonly cost: number
  /** Undefined until the hint is opened. */
  readonly text: string | undefined
}

/**
 * The learner's current view of the run; undefined before the first one. `known` is what the learner had already seen
 * of this run before rewinding.
 */
export function viewPlay({ performance }: DirectorState, now: Micros, known: Curtain = "down"): PlayView | undefined {
  const read = performance && readPlay(performance.script)
  if (!read) return undefined
  const curtain =
    performance.revealed || known === "lifted" ? "lifted" : performance.endedAt === undefined ? known : "over"
  return viewOf(performance, "play" in read ? read.play : nothing, now, curtain)
}

const nothing: Pick<Play, "title" | "description" | "debrief" | "goals" | "cues" | "hints" | "params" | "taskList"> = {
  title: "",
  description: "",
  debrief: "",
  goals: [],
  cues: [],
  hints: [],
  params: [],
  taskList: undefined,
}

function statusOf({ act, isOpening }: Performance): PlayView["status"] {
  if (act === "manifests" || act === "workloads" || act === "services" || act === "traffic") return "setting"
  return act === "playing" && isOpening ? "setting" : act
}

function viewOf(performance: Performance, play: typeof nothing, now: Micros, curtain: Curtain): PlayView {
  const { number, why, begunAt, startedAt, endedAt, marks, answers, said, focus, pausedAt, params } = performance
  const told = play.cues.filter((cue) => isTold(performance, curtain, cue))
  const goals = play.goals.map((goal) => viewGoal(goal, performance.goals.get(goal.name) ?? untouched))
  const taken = play.hints.filter((_, i) => performance.hints.includes(i))
  const passed = goals.filter(({ state }) => state === "passed")
  const sum = (list: readonly { readonly points: number }[]): number =>
    list.reduce((total, { points }) => total + points, 0)
  return {
    number,
    isOfLesson: "lesson" in performance.script,
    title: play.title,
    description: play.description,
    ...(curtain === "down" || play.debrief === "" ? {} : { debrief: play.debrief }),
    status: statusOf(performance),
    why,
    begunAt,
    startedAt,
    endedAt,
    params: Object.fromEntries(
      Object.entries(params).filter(([name]) => !play.cues.some((cue) => mentions(cue, name) && !told.includes(cue))),
    ),
    marks: [...marks.entries()].map(([name, at]) => ({ name, at })),
    answers: Object.fromEntries(answers.entries()),
    goals,
    ...(play.taskList && { taskList: viewTaskList(performance, play.taskList) }),
    cues: told.flatMap((cue) => viewCue(performance, cue)),
    hides: told.length < play.cues.length,
    curtain,
    said,
    focus,
    pausedAt,
    hints: play.hints.flatMap((hint, i): HintView[] =>
      isOffered(performance, play, i, now)
        ? [{ hint: i, goal: hint.goal, cost: hint.cost, text: performance.hints.includes(i) ? hint.text : undefined }]
        : [],
    ),
    points: Math.max(0, sum(passed) - taken.reduce((total, { cost }) => total + cost, 0)),
    pointsMax: sum(goals),
  }
}

const viewGoal = (
  { name, mode, text, within, stable, points }: Goal,
  { state, openedAt, holdsSince, decidedAt, why, evidence }: GoalState,
): GoalView => ({ name, mode, text, within, stable, points, state, openedAt, holdsSince, decidedAt, why, evidence })

/** The view of a step; empty if it has not run yet. */
function viewCue({ cues }: Performance, { name, act }: Cue): readonly CueView[] {
  const state = cues.get(name)
  if (!state) return []
  const { at, recoversAt, recoveredAt, machines, line, problem, endedByUser = false } = state
  return [
    {
      name,
      act: act.type === "fault" ? act.kind : act.type,
      at,
      recoversAt,
      recoveredAt,
      endedByUser,
      machines,
      line,
      problem,
    },
  ]
}

/** Whether the learner may see a step: always, once the run has ended, or once everything has been revealed. */
function isTold({ hides }: Performance, curtain: Curtain, { reveal, act }: Cue): boolean {
  const isOpen = reveal === "Always" && !(hides && touchesCluster(act))
  return curtain === "lifted" || isOpen || (reveal !== "Never" && curtain === "over")
}

/** Whether a step's target uses the parameter, so that the parameter's value would give the step away. */
function mentions({ act }: Cue, param: string): boolean {
  return act.type === "fault" && (act.target.names ?? []).some(({ uses }) => uses.has(param))
}

/** A goal's hints are offered in order, each after its own delay. */
function isOffered(
  { hints, startedAt, goals }: Performance,
  play: Pick<Play, "hints">,
  index: number,
  now: Micros,
): boolean {
  const hint = play.hints[index]
  if (!hint || startedAt === undefined) return false
  if (hints.includes(index)) return true
  const goal = hint.goal === undefined ? undefined : (goals.get(hint.goal) ?? untouched)
  const since = goal ? goal.openedAt : startedAt
  const earlier = play.hints.some((other, i) => i < index && other.goal === hint.goal && !hints.includes(i))
  return !earlier && !(goal && isDecided(goal)) && since !== undefined && now >= plus(since, hint.after)
}
