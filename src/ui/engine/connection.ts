import { unreachable } from "../../base/assert.ts"
import type { JsonObject } from "../../base/json.ts"
import type { Micros } from "../../base/time.ts"
import type {
  Debriefed,
  FaultsListed,
  LessonRead,
  Listed,
  ScenarioRead,
  ScenarioWritten,
} from "../../protocol/lesson.ts"
import type { Evaluated, PlayInput, Reached } from "../../protocol/scenario.ts"
import type { Action, Answer, Checked, Completed, EngineHandle, Frame, Order, Peeked } from "../../protocol/protocol.ts"
import type { ExamResult } from "../../protocol/grading.ts"
import type { SurveyAnswer, SurveyOrder } from "../../protocol/survey.ts"
import { headStart, type Compared, type Explained, type Run, type Saved, type Source } from "../../protocol/time.ts"
import type { Files } from "../../lessons/contract.ts"
import type { Question } from "../../why/contract.ts"
import { subjectOf } from "../state/selection.ts"
import { settings } from "../state/settings.ts"
import { whyRefused } from "../text.ts"
import { speedAway, traceSpeedMin } from "../timeline/speed.ts"
import { Looks } from "./looks.ts"
import { ModelClock } from "./model-clock.ts"
import { shownHops } from "./packet-sorts.ts"
import { Questions, type Finished, type Hearing, type HowToRun } from "./runs.ts"
import { Traffic } from "./traffic.ts"
import { merge, newWorld, onlyTimePassed, refuse, world, type World } from "./world.ts"
import type { DiagramRequest } from "../../protocol/diagram.ts"
import { laptopFiles, updateFiles } from "./laptop-files.ts"

/** The page's one engine. Frames go to the store of the world and, where only the canvas wants them, to `traffic` and `clock`. */
export const traffic = new Traffic()
export const clock = new ModelClock()

const questions = new Questions()
const frameListeners = new Set<() => void>()
let handle: EngineHandle | undefined
/** What components want to see, besides what the selection tells. */
const wishes = new Set<{ readonly keys: readonly string[] }>()
let watched: readonly string[] = []
let diagram: DiagramRequest | undefined
const looks = new Looks(() => {
  if (!world.getState().booted || world.getState().failed) return
  watched = [...new Set([...watchedBy(settings.getState().selection), ...[...wishes].flatMap(({ keys }) => keys)])]
  handle?.ask(watched, diagram)
}, isBooting)
settings.subscribe(() => looks.soon())

/** Whether the cluster is fast-forwarding through its first minute. */
function isBooting(): boolean {
  const { now, skipping } = world.getState()
  return skipping && now < headStart
}

/** Hears what the engine says, and asks it for frames. What is ordered shows at once. */
export function connect(engine: EngineHandle): void {
  engine.listen(hear)
  handle = {
    ...engine,
    order(order) {
      engine.order(order)
      looks.soon()
    },
  }
  looks.soon()
}

/** Opens another world, in place of the one that is open. A topology that can't be is refused, and the world stays. `start`: where it is run at once. */
export const openWorld = (seed: number, topology: JsonObject, start?: Run): void =>
  handle?.order({ type: "boot", seed, topology, ...(start && { start }) })

/** Opens a world that was saved or sent, in place of the one that is open. */
export const openSource = (from: Source): void => handle?.order({ type: "open", from })

/** Calls after each frame, when the stores hold it. */
export function onFrame(listener: () => void): () => void {
  frameListeners.add(listener)
  return () => frameListeners.delete(listener)
}

export function pace(playing: boolean, speed: number): void {
  world.setState({ speed })
  handle?.order({ type: "pace", playing, speed })
}

/** Runs or stops; what runs ahead stops too. */
export function togglePlaying(): void {
  const { playing, skipping, speed } = world.getState()
  pace(!playing && !skipping, speed)
}

/** So many steps of the scale faster, or slower where negative. */
export const accelerate = (places: number): void =>
  pace(world.getState().playing, speedAway(world.getState().speed, places))

/** Shows another moment, of this branch or of another one, and stops there. */
export const seek = (at: Micros, branch?: number): void =>
  handle?.order({ type: "seek", at, ...(branch === undefined ? {} : { branch }) })

/** Begins a branch at the moment that is shown, in which what came after has not happened. */
export const fork = (name?: string): void => handle?.order({ type: "fork", ...(name === undefined ? {} : { name }) })

export const renameBranch = (branch: number, name: string): void => handle?.order({ type: "branch/name", branch, name })

export const deleteBranch = (branch: number): void => handle?.order({ type: "branch/delete", branch })

/** The branch that is shown beside another one, at the present moment; undefined where the world ends before it is answered. */
export const compare = async (branch: number): Promise<Compared | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "compare", id, branch }))

/** What works, tried out in a copy of the moment that is shown; undefined where the world ends before it is answered. */
export const survey = async (
  of: SurveyOrder["of"],
  more: Pick<SurveyOrder, "address" | "part"> = {},
): Promise<SurveyAnswer | undefined> => handle && questions.ask(handle, (id) => ({ type: "survey", id, of, ...more }))

export const step = (): void => handle?.order({ type: "step" })

export const skip = (to: "interesting" | "busy"): void => handle?.order({ type: "skip", to })

/** What a learner does is followed; but not what users send for him, which comes round for as long as it runs. */
export const act = (action: Action): void =>
  handle?.order({ type: "act", action, follow: !action.type.startsWith("traffic/") })

/** Shows what comes of the last action hop by hop, or lets time go by as it did. */
export const follow = (on: boolean): void => handle?.order({ type: "follow", on })

/** Runs a line of kubectl on the laptop, as the learner: it is recorded, and followed. Undefined where its world ended before it did. */
export const run = async (
  line: string,
  stdin?: string,
  how: HowToRun = { follow: true },
): Promise<Finished | undefined> =>
  handle && questions.run(handle, line, { ...how, ...(stdin === undefined ? {} : { stdin }) })

/** Runs a line of a shell, and hears what it prints as it comes; gives what the line is called. */
export const startLine = (line: string, how: HowToRun, hear: Hearing): string =>
  handle ? questions.start(handle, line, how, hear) : ""

/** A name for a shell that nobody used yet. */
export const newName = (): string => questions.name()

/** What is said to a line that runs: a line typed for it, Ctrl-C, Ctrl-D, or the text that it wanted to be edited. */
export const tellLine = (
  order: Extract<Order, { type: "type" | "interrupt" | "eof" | "edited" | "downloaded" }>,
): void => handle?.order(order)

/** What may stand at a place of a line; the world does not notice. */
export const complete = async (
  order: Omit<Extract<Order, { type: "complete" }>, "type" | "id">,
): Promise<Completed | undefined> => handle && questions.ask(handle, (id) => ({ type: "complete", id, ...order }))

/** What YAML would meet if it were applied, or played; the world does not notice. */
export const check = async (text: string, files?: Files): Promise<Checked | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "check", id, text, ...(files && { files }) }))

/** What a line of kubectl that only reads would print now; the world does not notice. */
export const peek = async (line: string): Promise<Peeked | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "peek", id, line }))

/** What expressions give at this moment; the world does not notice. */
export const evaluate = async (expressions: readonly string[]): Promise<Evaluated | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "evaluate", id, expressions }))

/** Lets time run until an expression holds, for so long of it at most; `speed` times as fast as the clock, or as fast as it can. */
export const until = async (when: string, within: Micros, speed?: number): Promise<Reached | undefined> =>
  handle &&
  questions.ask(handle, (id) => ({ type: "until", id, when, within, ...(speed === undefined ? {} : { speed }) }))

/** Tells who directs plays something. */
export const tellPlay = (input: PlayInput): void => handle?.order({ type: "play", input })

/** Which lessons there are, by texts of their folders. */
export const listLessons = async (files: Files): Promise<Listed | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "lesson/list", id, files }))

/** A lesson, by the texts of its folder. */
export const readLesson = async (files: Files, language: string): Promise<LessonRead | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "lesson/read", id, files, language }))

/** A scenario, by its text and those of files beside it. */
export const readScenario = async (text: string, files: Files): Promise<ScenarioRead | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "scenario/read", id, text, files }))

/** A drill's parsed debrief, and the commands in a recording. */
export const readDebrief = async (markdown: string, saved: Saved): Promise<Debriefed | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "scenario/debrief", id, markdown, saved }))

/** What can go wrong in a cluster, and what it needs to be told. */
export const listFaults = async (): Promise<FaultsListed | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "scenario/faults", id }))

/** All that opening this world again takes, as it is now. */
export const save = async (): Promise<Saved | undefined> =>
  handle && (await questions.ask(handle, (id) => ({ type: "save", id })))?.saved

/** The file that a student hands in; undefined outside an exam. */
export const examResult = async (): Promise<ExamResult | undefined> =>
  handle && (await questions.ask(handle, (id) => ({ type: "result", id })))?.result

/** What has happened in a world, as a scenario. */
export const writeScenario = async (saved: Saved, from: Micros | undefined): Promise<ScenarioWritten | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "scenario/write", id, saved, from }))

/** What led to something, and what it waits for; undefined where the world ended before that was known. */
export const why = async (question: Question): Promise<Explained | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "why", id, question }))

/** Keys that a component watches: objects, and what a container writes ("logs/default/web-5d7f-x2k/nginx"). Gives how to end it. */
export function watch(...keys: readonly string[]): () => void {
  const wish = { keys }
  wishes.add(wish)
  looks.soon()
  return () => void wishes.delete(wish)
}

/** Sets what the engine computes for the diagram with each frame. */
export function requestDiagram(request: DiagramRequest): void {
  diagram = request
  looks.soon()
}

function hear(answer: Answer): void {
  switch (answer.type) {
    case "booted":
      world.setState(newWorld(answer))
      traffic.clear()
      clock.clear()
      laptopFiles.setState(new Map(), true)
      looks.soon()
      return questions.abandon()
    case "arrived":
      return looks.soon()
    case "frame":
      return show(answer)
    case "output":
      // There may be more of it.
      looks.soon()
      return questions.hear(answer)
    case "checked":
    case "peeked":
    case "completed":
    case "compared":
    case "surveyed":
    case "explained":
    case "lesson/listed":
    case "lesson/read":
    case "scenario/read":
    case "scenario/debrief":
    case "scenario/write":
    case "scenario/faults":
    case "reached":
    case "evaluated":
    case "result":
    case "saved":
      return questions.hear(answer)
    case "failed":
      questions.abandon()
      return world.setState({ failed: answer, playing: false })
    case "replaced":
      questions.abandonAll()
      return world.setState({ booted: undefined, playing: false, skipping: false })
    case "refused":
      if (answer.id !== undefined) questions.refused(answer.id)
      // What could not be opened is told with what became of it.
      if (answer.unopened || answer.compared || answer.shared) return
      if (answer.run !== undefined)
        questions.hear({
          type: "output",
          outputs: [{ type: "terminal/out", run: answer.run, stream: "stderr", text: `${whyRefused(answer.why)}\n` }],
        })
      return refuse({ message: whyRefused(answer.why), ...(answer.next && { next: answer.next }) })
    case "recorded":
    case "shared":
    case "opened":
      return
  }
}

function show(frame: Frame): void {
  const wallMillis = performance.now()
  const running = frame.playing || frame.skipping
  clock.set(
    frame.now,
    running && !frame.skipping,
    frame.reached,
    wallMillis,
    frame.following.on ? frame.following.until : undefined,
  )
  const before = world.getState()
  // Messages of a later moment, or of another branch, were never sent here.
  if (frame.now < before.now || frame.branch !== before.branch) traffic.clear()
  const hops = isBooting() ? [] : shownHops(frame.hops, settings.getState().hiddenPackets)
  traffic.take(hops, frame.now, wallMillis)
  world.setState((state) => merge(state, frame, new Set(watched)))
  updateFiles(frame.files)
  for (const listener of frameListeners) listener()
  if (moves(frame, before)) looks.soon()
}

/** Whether the next picture will differ by more than the time. Nobody could follow a world that runs ahead: it gets there sooner where it is left alone. */
function moves({ playing, skipping, following }: Frame, before: World): boolean {
  if (skipping) return false
  const travels = playing && (following.on || traffic.flying.length > 0 || before.speed < traceSpeedMin)
  return travels || !onlyTimePassed(before, world.getState())
}

/** The objects that the details of a selection show. */
function watchedBy(selection: string | undefined): readonly string[] {
  if (selection === undefined) return []
  const { hosts, nodes } = world.getState()
  const subject = subjectOf(selection, hosts)
  switch (subject.type) {
    case "host": {
      const node = [...nodes.values()].find(({ host }) => host === subject.host)
      return node ? [`nodes/${node.name}`, `leases/kube-node-lease/${node.name}`] : [`nodes/${subject.host}`]
    }
    case "process": {
      const lease = hosts.get(subject.host)?.processes.find(({ name }) => name === subject.process)?.lease
      return lease === undefined ? [] : [lease]
    }
    case "object":
      return [subject.key]
    default:
      return unreachable(subject)
  }
}
