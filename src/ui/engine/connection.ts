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

/**
 * The page's connection to its engine. Frames update the world store; data that only the canvas needs goes to `traffic`
 * and `clock`.
 */
export const traffic = new Traffic()
export const clock = new ModelClock()

const questions = new Questions()
const frameListeners = new Set<() => void>()
let handle: EngineHandle | undefined
/** The keys that components watch, in addition to those of the selection. */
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

/**
 * Listens to the engine and starts requesting frames. Every request triggers a frame, so that its effect shows at once.
 */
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

/**
 * Replaces the open world with a new one. An invalid topology is refused, and the world stays. `start` is the initial
 * fast-forward.
 */
export const openWorld = (seed: number, topology: JsonObject, start?: Run): void =>
  handle?.order({ type: "boot", seed, topology, ...(start && { start }) })

/** Replaces the open world with a saved or shared one. */
export const openSource = (from: Source): void => handle?.order({ type: "open", from })

/** Calls the listener after each frame, once the stores are updated. */
export function onFrame(listener: () => void): () => void {
  frameListeners.add(listener)
  return () => frameListeners.delete(listener)
}

export function pace(playing: boolean, speed: number): void {
  world.setState({ speed })
  handle?.order({ type: "pace", playing, speed })
}

/** Toggles playback. It also stops a skip. */
export function togglePlaying(): void {
  const { playing, skipping, speed } = world.getState()
  pace(!playing && !skipping, speed)
}

/** Changes the speed by this many steps of the scale; negative is slower. */
export const accelerate = (places: number): void =>
  pace(world.getState().playing, speedAway(world.getState().speed, places))

/** Moves to another time on this or another branch, and pauses. */
export const seek = (at: Micros, branch?: number): void =>
  handle?.order({ type: "seek", at, ...(branch === undefined ? {} : { branch }) })

/** Starts a branch at the current time, without the later inputs. */
export const fork = (name?: string): void => handle?.order({ type: "fork", ...(name === undefined ? {} : { name }) })

export const renameBranch = (branch: number, name: string): void => handle?.order({ type: "branch/name", branch, name })

export const deleteBranch = (branch: number): void => handle?.order({ type: "branch/delete", branch })

/** Compares the current branch with another at the current time. Undefined if the world closes first. */
export const compare = async (branch: number): Promise<Compared | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "compare", id, branch }))

/** Measures failure impact in a copy of the current state. Undefined if the world closes first. */
export const survey = async (
  of: SurveyOrder["of"],
  more: Pick<SurveyOrder, "address" | "part"> = {},
): Promise<SurveyAnswer | undefined> => handle && questions.ask(handle, (id) => ({ type: "survey", id, of, ...more }))

export const step = (): void => handle?.order({ type: "step" })

export const skip = (to: "interesting" | "busy"): void => handle?.order({ type: "skip", to })

/** Performs an action and follows its effects. Traffic is not followed, because it repeats for as long as it runs. */
export const act = (action: Action): void =>
  handle?.order({ type: "act", action, follow: !action.type.startsWith("traffic/") })

/** Starts or stops following the last action hop by hop. */
export const follow = (on: boolean): void => handle?.order({ type: "follow", on })

/** Runs a command on the laptop as the learner, recorded and followed. Undefined if the world closes first. */
export const run = async (
  line: string,
  stdin?: string,
  how: HowToRun = { follow: true },
): Promise<Finished | undefined> =>
  handle && questions.run(handle, line, { ...how, ...(stdin === undefined ? {} : { stdin }) })

/** Starts a shell command and streams its output to the listener. Returns the command's ID. */
export const startLine = (line: string, how: HowToRun, hear: Hearing): string =>
  handle ? questions.start(handle, line, how, hear) : ""

/** A unique name for a shell. */
export const newName = (): string => questions.name()

/** Sends input to a running command: typed text, Ctrl-C, Ctrl-D, or the result of an edit or download. */
export const tellLine = (
  order: Extract<Order, { type: "type" | "interrupt" | "eof" | "edited" | "downloaded" }>,
): void => handle?.order(order)

/** Requests completions at a position in a command line, without affecting the world. */
export const complete = async (
  order: Omit<Extract<Order, { type: "complete" }>, "type" | "id">,
): Promise<Completed | undefined> => handle && questions.ask(handle, (id) => ({ type: "complete", id, ...order }))

/** Validates a manifest or scenario, without affecting the world. */
export const check = async (text: string, files?: Files): Promise<Checked | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "check", id, text, ...(files && { files }) }))

/** Returns what a read-only kubectl command would print now, without affecting the world. */
export const peek = async (line: string): Promise<Peeked | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "peek", id, line }))

/** Evaluates expressions at the current time, without affecting the world. */
export const evaluate = async (expressions: readonly string[]): Promise<Evaluated | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "evaluate", id, expressions }))

/** Runs until an expression is true, for `within` at most. Runs at `speed`, or else at full speed. */
export const until = async (when: string, within: Micros, speed?: number): Promise<Reached | undefined> =>
  handle &&
  questions.ask(handle, (id) => ({ type: "until", id, when, within, ...(speed === undefined ? {} : { speed }) }))

/** Sends an input to the scenario runner. */
export const tellPlay = (input: PlayInput): void => handle?.order({ type: "play", input })

/** Lists the lessons in these files. */
export const listLessons = async (files: Files): Promise<Listed | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "lesson/list", id, files }))

/** Parses a lesson from the files of its folder. */
export const readLesson = async (files: Files, language: string): Promise<LessonRead | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "lesson/read", id, files, language }))

/** Parses a scenario from its text and the files next to it. */
export const readScenario = async (text: string, files: Files): Promise<ScenarioRead | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "scenario/read", id, text, files }))

/** A drill's parsed debrief, and the commands in a recording. */
export const readDebrief = async (markdown: string, saved: Saved): Promise<Debriefed | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "scenario/debrief", id, markdown, saved }))

/** Lists the faults that can be injected, with their settings. */
export const listFaults = async (): Promise<FaultsListed | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "scenario/faults", id }))

/** The data needed to reopen this world in its current state. */
export const save = async (): Promise<Saved | undefined> =>
  handle && (await questions.ask(handle, (id) => ({ type: "save", id })))?.saved

/** The file that a student hands in; undefined outside an exam. */
export const examResult = async (): Promise<ExamResult | undefined> =>
  handle && (await questions.ask(handle, (id) => ({ type: "result", id })))?.result

/** Exports a recording as a scenario. */
export const writeScenario = async (saved: Saved, from: Micros | undefined): Promise<ScenarioWritten | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "scenario/write", id, saved, from }))

/** Explains what caused something and what it is waiting for. Undefined if the world closes first. */
export const why = async (question: Question): Promise<Explained | undefined> =>
  handle && questions.ask(handle, (id) => ({ type: "why", id, question }))

/**
 * Watches objects or container logs ("logs/default/web-5d7f-x2k/nginx") by key. Returns a function that stops watching.
 */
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
      // More output may be queued.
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
      // These refusals are reported by the code that made the request.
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
  // After a rewind or a branch switch, the messages in flight were never sent.
  if (frame.now < before.now || frame.branch !== before.branch) traffic.clear()
  const hops = isBooting() ? [] : shownHops(frame.hops, settings.getState().hiddenPackets)
  traffic.take(hops, frame.now, wallMillis)
  world.setState((state) => merge(state, frame, new Set(watched)))
  updateFiles(frame.files)
  for (const listener of frameListeners) listener()
  if (moves(frame, before)) looks.soon()
}

/**
 * Whether the next frame will differ by more than the time. A skip is too fast to watch, and finishes sooner with fewer
 * frames.
 */
function moves({ playing, skipping, following }: Frame, before: World): boolean {
  if (skipping) return false
  const travels = playing && (following.on || traffic.flying.length > 0 || before.speed < traceSpeedMin)
  return travels || !onlyTimePassed(before, world.getState())
}

/** The keys of the objects that the inspector shows for a selection. */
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
