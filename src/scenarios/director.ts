import { deepFreeze } from "../base/freeze.ts"
import type { JsonObject } from "../base/json.ts"
import { Table } from "../base/table.ts"
import { millis, nextOnGrid, plus, seconds, type Micros } from "../base/time.ts"
import type { LineEnded } from "../shell/terminal.ts"
import type { ChanceInput } from "../sim/inputs.ts"
import type { ActorId, Context, Program } from "../sim/types.ts"
import { expireSamples, receiveReply } from "./agent-client.ts"
import type { AgentReply } from "./agent-protocol.ts"
import type { Sight } from "./conditions/sight.ts"
import { valueIn } from "./conditions/vocabulary.ts"
import { dueCues, fire } from "./cues.ts"
import { isDecided, last, look, opened, untouched, type GoalState } from "./goals.ts"
import {
  act,
  close,
  enter,
  evaluate,
  evidenceOf,
  handOf,
  holds,
  isPending,
  lineName,
  reportProblem,
  textOf,
  toTraffic,
  type Hand,
} from "./hand.ts"
import { isPlayInput, type PlayInput } from "./inputs.ts"
import { countsNow, momentOf, noPlay, type CueState, type DirectorState, type Performance } from "./performance.ts"
import { inputOf, touchesCluster } from "./script/acts.ts"
import type { Goal } from "./script/goal.ts"
import { readPlay } from "./script/play.ts"
import type { TaskList } from "./script/tasks.ts"
import { isSet } from "./setting.ts"
import { gradeTasks, gradingTime } from "./tasks.ts"
import { byHandPrefix, persist, recover, reinject, type Reinject } from "./trouble.ts"

/** The interval between evaluations of goals and conditions. */
const period = 100_000 as Micros
/**
 * Timeouts for the applied workloads to become ready, and for the first traffic responses. After them the run starts
 * anyway.
 */
const workloadsMax = seconds(60)
const trafficMax = seconds(15)
/** The delay from the last ready Pod to its rules on every node. kube-proxy writes them at most once a second. */
const rulesDelay = millis(1_500)
/** How long a run collects requests before an `Always` or `Never` goal judges them. */
const trafficWarmUp = seconds(2)
const openingMax = seconds(120)
/**
 * How long a step's effects are observed: a cluster needs most of this to detect an unresponsive node. The end of a
 * short fault is observed too.
 */
const aftermath = seconds(60)
const shortMax = seconds(300)

/**
 * The scenario runner: a process on the laptop that reads the whole cluster, executes a scenario's timeline and
 * evaluates its goals. Its state is part of the world, so a run can be rewound and forked. It costs nothing until a
 * scenario starts.
 */
export function director(sightFrom: (context: Context) => Sight): Program {
  const handFor = (context: Context, performance: Performance): Hand | undefined => {
    const read = readPlay(performance.script)
    if (!("play" in read)) return undefined
    const sight = sightFrom(context)
    performance.traffic = countsNow(performance.traffic, sight.traffic)
    return handOf(context, performance, read.play, sight)
  }
  const program: Program<DirectorState> = {
    name: "director",
    start: noPlay,
    handle(state, body, context) {
      if (body.type === "play/start")
        begin(state, context, body as Extract<PlayInput, { readonly type: "play/start" }>, handFor)
      const { performance } = state
      const at = performance && handFor(context, performance)
      if (!at) return
      if (at.play.taskList && performance.act === "playing" && isPlayInput(body)) arm(context)
      if (isPlayInput(body)) told(at, body)
      else if (body.type === "line/ended") ended(at, body as unknown as LineEnded)
      else if (body.type === "agent/reply") replied(at, body as AgentReply)
      else if (body.type === "fault/reinject") reinject(at, body as Reinject)
      else if (body.type === "play/turn") turn(at)
    },
  }
  return program as Program
}

function begin(
  state: DirectorState,
  context: Context,
  { script, hides }: Extract<PlayInput, { readonly type: "play/start" }>,
  handFor: (context: Context, performance: Performance) => Hand | undefined,
): void {
  const before = state.performance && handFor(context, state.performance)
  if (before) end(before)
  const performance: Performance = {
    script: deepFreeze(script),
    hides: hides === true,
    number: ++state.plays,
    act: "manifests",
    why: "",
    begunAt: context.now,
    since: context.now,
    startedAt: undefined,
    endedAt: undefined,
    applied: 0,
    params: Object.freeze({}),
    memory: 0,
    marks: new Table(),
    answers: new Table(),
    cues: new Table(),
    goals: new Table(),
    repeats: new Table(),
    samples: new Table(),
    suspicions: new Table(),
    said: Object.freeze([]),
    focus: Object.freeze([]),
    pausedAt: undefined,
    hints: Object.freeze([]),
    revealed: false,
    traffic: Object.freeze({}),
    before: Object.freeze({}),
  }
  state.performance = performance
  const read = readPlay(performance.script)
  if ("play" in read) return
  performance.act = "broken"
  performance.why = `${read.problems[0]?.path}: ${read.problems[0]?.message}`
}

function told(at: Hand, input: PlayInput): void {
  const { performance, context } = at
  performance.memory++
  switch (input.type) {
    case "play/start":
      if (!input.seed) return set(at)
      reseed(at, input.seed)
      return context.round("turn", plus(context.now, millis(2)), { type: "play/turn" })
    case "play/update":
      return update(at, input.script)
    case "play/mark":
      performance.marks.set(input.name, context.now)
      performance.before = performance.traffic
      return
    case "play/answer":
      return performance.answers.set(input.id, input.answer)
    case "play/hint":
      if (!performance.hints.includes(input.hint)) performance.hints = Object.freeze([...performance.hints, input.hint])
      return
    case "play/submit":
      if (at.play.taskList && performance.act === "playing") performance.submittedAt ??= context.now
      return
    case "play/reveal":
      return void (performance.revealed = true)
    case "play/fault":
      return byHand(at, input.fault)
    case "play/recover":
      // The timer of a fault with a duration sends the same message.
      return recover(at, input.cue, performance.cues.get(input.cue)?.recoversAt !== context.now)
    case "play/end":
      return end(at)
  }
}

function update({ performance, context }: Hand, script: JsonObject): void {
  if (!("play" in readPlay(script))) return
  performance.script = deepFreeze(script)
  if (performance.act !== "passed") return
  // The new version may have further goals.
  performance.act = "playing"
  performance.endedAt = undefined
  arm(context)
}

/** Reseeds the randomness of all actors, from the next instant on. */
function reseed(at: Hand, seed: number): void {
  const chance: ChanceInput = { type: "chance/seed", seed }
  act(at, { to: 0 as ActorId, body: chance })
}

/** Appends an instructor's manual fault to the script's timeline, so that it can be saved and run again. */
function byHand({ performance, context }: Hand, fault: JsonObject): void {
  const timeline = (performance.script["timeline"] ?? []) as readonly JsonObject[]
  const name = `${byHandPrefix}${timeline.length + 1}`
  const offset = `${Math.floor((context.now - (performance.startedAt ?? context.now)) / 1_000)}ms`
  const script = deepFreeze({ ...performance.script, timeline: [...timeline, { name, at: offset, fault }] })
  if (!("play" in readPlay(script))) return
  performance.script = script
  if (context.armed("turn") === undefined) context.round("turn", plus(context.now, 1 as Micros), { type: "play/turn" })
}

/** Ends the run: undoes its faults and stops its traffic. */
function end(at: Hand): void {
  const { performance, play, context } = at
  for (const { name } of play.cues) recover(at, name)
  for (const id of usersOf(play)) toTraffic(at, { type: "traffic/stop", id })
  context.cancel("turn")
  if (performance.endedAt !== undefined) return
  performance.act = "ended"
  performance.endedAt = context.now
}

/** The names of all traffic flows in a scenario, including those that timeline steps start. */
const usersOf = ({ traffic, cues }: Hand["play"]): readonly string[] => [
  ...new Set([
    ...traffic.map(({ name }) => name),
    ...cues.flatMap(({ act: deed }) => (deed.type === "traffic" ? [deed.input.id] : [])),
  ]),
]

/** Advances the setup by one phase at a time, then starts the clock. */
function set(at: Hand): void {
  const { performance, play, context } = at
  const next = (stage: Performance["act"]): void => {
    performance.act = stage
    performance.since = context.now
  }
  if (performance.act === "manifests") {
    const manifest = play.manifests[performance.applied]
    if (manifest) return enter(at, `manifest-${performance.applied}`, "kubectl apply -f -", { stdin: manifest.text })
    next("workloads")
  }
  const isLate = (patience: Micros): boolean => context.now >= plus(performance.since, patience)
  if (
    performance.act === "workloads" &&
    (play.manifests.length === 0 || isLate(workloadsMax) || (at.sight.store && isSet(at.sight.store)))
  )
    next("services")
  const waitsForRules = play.manifests.length > 0 && play.traffic.length > 0
  if (performance.act === "services" && (!waitsForRules || isLate(rulesDelay))) {
    next("traffic")
    for (const users of play.traffic) toTraffic(at, inputOf(users))
  }
  if (
    performance.act === "traffic" &&
    (isLate(trafficMax) || play.traffic.every(({ name }) => (performance.traffic[name]?.answered ?? 0) > 0))
  )
    return raise(at)
  arm(context)
}

/** Picks the random parameters and starts the scenario's clock. */
function raise(at: Hand): void {
  const { performance, play, context, scene } = at
  performance.before = performance.traffic
  performance.startedAt = context.now
  const params: Record<string, (typeof performance.params)[string]> = {}
  for (const param of play.params) {
    const result =
      "pick" in param ? param.pick.run({ ...scene, params }, valueIn({ ...scene, params })) : { value: param.value }
    const value = "value" in result ? result.value : undefined
    const picked = "pick" in param && Array.isArray(value) ? (value as readonly (typeof value)[]) : undefined
    if (value === undefined || picked?.length === 0)
      return close(at, "broken", `params.${param.name}.pick: ${"error" in result ? result.error : "the list is empty"}`)
    params[param.name] = picked ? (picked[context.draw(`param/${param.name}`, picked.length)] as never) : value
  }
  performance.params = deepFreeze(params)
  performance.act = "playing"
  if (play.openWhen) performance.isOpening = true
  arm(context)
}

/**
 * Whether the scenario can be shown to the learner. It also opens after a timeout or at a pause, because `openWhen`
 * might otherwise never hold.
 */
function isOpened(at: Hand): boolean {
  const { performance, play, context } = at
  const isLate = context.now >= plus(performance.startedAt ?? context.now, openingMax)
  return isLate || performance.pausedAt !== undefined || !play.openWhen || holds(at, play.openWhen) === true
}

const arm = (context: Context): void =>
  context.round("turn", nextOnGrid(0 as Micros, period, context.now), { type: "play/turn" })

function turn(at: Hand): void {
  const { performance, play, context } = at
  if (performance.startedAt === undefined) return set(at)
  expireSamples(context, performance)
  for (const cue of dueCues(at)) fire(at, cue)
  const lasts = persist(at)
  // Faults outlast the run until their duration is over.
  if (performance.act !== "playing") return lasts ? arm(context) : undefined
  if (play.taskList) return turnWithTasks(at, play.taskList, lasts)
  if (performance.isOpening && isOpened(at)) performance.isOpening = false
  judge(at)
  const stop = play.stops.find(({ when }) => holds(at, when) === true)
  if (stop) finish(at, stop.verdict)
  else if (isOver(at)) finish(at, "Passed")
  if (performance.endedAt === undefined || lasts) arm(context)
}

/** Once the timeline is finished, the next tick is at the time of grading, or after an input. */
function turnWithTasks(at: Hand, list: TaskList, hasFaults: boolean): void {
  const { performance, play, context } = at
  gradeTasks(at, list)
  if (performance.endedAt !== undefined && !hasFaults) return
  const gradedAt = gradingTime(performance, list)
  const hasSteps = play.cues.some(({ name, repeat }) => repeat !== undefined || !performance.cues.has(name))
  if (hasFaults || hasSteps || context.now >= gradedAt) arm(context)
  else context.round("turn", gradedAt, { type: "play/turn" })
}

/** The success rate of the first one or two requests is 0 or 1, and must not decide a goal for good. */
const isWarmingUp = ({ performance, context }: Hand, { mode, expect }: Goal): boolean =>
  (mode === "Always" || mode === "Never") &&
  expect.uses.has("traffic") &&
  context.now < plus(performance.startedAt ?? context.now, trafficWarmUp)

function judge(at: Hand): void {
  const { performance, play, context } = at
  for (const goal of play.goals) {
    const before = performance.goals.get(goal.name) ?? untouched
    const isOpen = goal.since === undefined ? true : momentOf(performance)(goal.since) !== undefined
    if (!isOpen || isDecided(before)) continue
    const answer = evaluate(at, goal.expect)
    if (isPending(answer) || isWarmingUp(at, goal)) {
      performance.goals.set(goal.name, Object.freeze(opened(before, context.now)))
      continue
    }
    const expects = answer.holds ?? (at.sight.store ? undefined : "blind")
    const reason = expects === true ? undefined : goal.unless.find(({ when }) => holds(at, when) === true)
    const why = reason ? textOf(at, reason.say) : ""
    const after = look(goal, before, expects, context.now)
    if (after !== before || why !== before.why)
      performance.goals.set(
        goal.name,
        Object.freeze({ ...after, why, evidence: isDecided(after) ? evidenceOf(at, goal.expect) : "" }),
      )
  }
}

/**
 * Whether the run can end: every goal that is `Eventually` or has a deadline is decided, and the timeline is finished.
 * While other goals could still change the verdict, steps that affect the cluster get time to take effect.
 */
function isOver(at: Hand): boolean {
  const { performance, play, context } = at
  const stateOf = ({ name }: Goal): GoalState => performance.goals.get(name) ?? untouched
  const comes = play.goals.filter(({ mode, within }) => mode === "Eventually" || within !== undefined)
  if (comes.length === 0 || !comes.map(stateOf).every(isDecided)) return false
  const states = play.goals.map(stateOf)
  const isOpen = !states.every(isDecided) && !states.some(({ state }) => state === "failed")
  const isTimelineOver = play.cues.every(({ name, moment, repeat, act: deed }) => {
    const cue = performance.cues.get(name)
    if (!cue) return "when" in moment
    const { firstAt = cue.at, runs = 1 } = performance.repeats.get(name) ?? {}
    if (runs < (repeat?.times ?? 1) && !("when" in moment)) return false
    const isEndless = repeat !== undefined && repeat.times === undefined
    return !isOpen || !touchesCluster(deed) || context.now >= (isEndless ? plus(firstAt, aftermath) : shownBy(cue))
  })
  return isTimelineOver && !play.goals.some((goal) => !isDecided(stateOf(goal)) && isPending(evaluate(at, goal.expect)))
}

const shownBy = ({ at: ranAt, recoversAt, recoveredAt }: CueState): Micros =>
  plus(recoveredAt ?? (recoversAt !== undefined && recoversAt - ranAt <= shortMax ? recoversAt : ranAt), aftermath)

function finish(at: Hand, verdict: "Passed" | "Failed"): void {
  const { performance, play, context } = at
  for (const goal of play.goals) {
    const before = performance.goals.get(goal.name) ?? untouched
    if (isDecided(before)) continue
    const result = holds(at, goal.expect)
    // A run that ends during the warm-up is judged on the requests that it has.
    const judged = before.state === "open" && isWarmingUp(at, goal) ? look(goal, before, result, context.now) : before
    const final = isDecided(judged) ? judged : last(goal, judged, result, context.now)
    performance.goals.set(goal.name, Object.freeze({ ...final, evidence: evidenceOf(at, goal.expect) }))
  }
  const failed = play.goals.find(({ name }) => performance.goals.get(name)?.state === "failed")
  close(at, verdict === "Passed" && !failed ? "passed" : "failed", failed?.name ?? "")
}

/** Handles the end of a command that the scenario started. */
function ended(at: Hand, { run, exit, errors }: LineEnded): void {
  const { performance, play } = at
  const step = stepOf(at, run)
  if (step !== undefined && exit !== 0) return reportProblem(at, step, errors || `exit code ${exit}`)
  if (performance.act !== "manifests" || run !== lineName(performance, `manifest-${performance.applied}`)) return
  if (exit !== 0) return close(at, "broken", `${play.manifests[performance.applied]?.name}: ${errors}`)
  performance.applied++
  set(at)
}

function replied(at: Hand, reply: AgentReply): void {
  receiveReply(at.context, at.performance, reply)
  const step = stepOf(at, reply.id)
  if (step !== undefined && "error" in reply.result) reportProblem(at, step, reply.result.error)
}

/** The step that started a command or an agent call. */
const stepOf = ({ performance }: Hand, id: string): string | undefined =>
  performance.cues.keys().find((name) => `${id}/`.startsWith(`${lineName(performance, name)}/`))
