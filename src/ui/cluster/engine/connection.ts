import { unreachable } from "../../../core/base/assert.ts"
import type { ChangesListed, IncidentStory, SuspectsListed } from "../../../worker/protocol/changes.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { ObjectEditAnswer, ObjectEditQuery } from "../../../worker/protocol/object-edit.ts"
import type {
  Debriefed,
  FaultsListed,
  LessonRead,
  Listed,
  ScenarioRead,
  ScenarioWritten,
} from "../../../worker/protocol/lesson.ts"
import type {
  ExamAttempt,
  Diagnosed,
  Evaluated,
  GoalQuestion,
  PanelsRead,
  ScenarioInput,
  ScenarioStart,
  Reached,
} from "../../../worker/protocol/scenario.ts"
import type {
  Action,
  WorkerResponse,
  Checked,
  Completed,
  EngineHandle,
  Frame,
  WorkerRequest,
  OpeningRequest,
  Peeked,
  SourceChecked,
} from "../../../worker/protocol/protocol.ts"
import type { DraftFiles, DraftInspected, SolutionWritten } from "../../../worker/protocol/builder.ts"
import type { Coached, CoachQuestion } from "../../../worker/protocol/coach.ts"
import type { ExamResult } from "../../../worker/protocol/grading.ts"
import type { Compared, Explained, Saved, SaveResponse, Source } from "../../../worker/protocol/time.ts"
import type { ShareRequest } from "../../../worker/protocol/sharing.ts"
import type { Path } from "../../../worker/protocol/path.ts"
import type { RequestsListed, RequestsQuery } from "../../../worker/protocol/request-path.ts"
import type { Catalog, Files } from "../../../teaching/lessons/contract.ts"
import type { Question } from "../../../teaching/why/contract.ts"
import { subjectOf } from "../../view-state/selection.ts"
import { isResting, noteClusterChange, noteInput, presence } from "../../view-state/presence.ts"
import { settings } from "../../view-state/settings.ts"
import { askBeforeEnding } from "../../view-state/end-question.ts"
import { whyRefused } from "./refusal.ts"
import { fastForwardSpeed, speedAway, traceSpeedMin } from "../../view-state/speed.ts"
import { FrameScheduler, isBooting } from "./frame-scheduler.ts"
import { ModelClock } from "./model-clock.ts"
import { shownHops } from "../../view-state/packet-categories.ts"
import { PendingPlayback } from "./pending-playback.ts"
import {
  PendingRequests,
  type CommandResult,
  type OutputListener,
  type Author,
  type RunOptions,
} from "./pending-requests.ts"
import { Traffic } from "./traffic.ts"
import {
  onlyTimePassed,
  refuse,
  world,
  type World,
  failWorld,
  loseWorld,
  mergeFrame,
  resetWorld,
  showMoments,
  showSpeed,
} from "./world.ts"
import type { Journey } from "../../../worker/protocol/visits.ts"
import type { DiagramRequest } from "../../../worker/protocol/diagram.ts"
import { noteClusterContents } from "./contents.ts"
import { hideAddonNamespaces } from "./addon-namespaces.ts"
import type { Moment, Replayed } from "../../../worker/protocol/lecture.ts"
import type { Knowledge } from "../../../worker/protocol/knowledge.ts"
import type { DirectionRequest, FastForwardHeld, FastForwardRisk } from "../../../worker/protocol/policy.ts"
import type { Panel } from "../../../teaching/lessons/panels/contract.ts"
import type { WhatIfListed, WhatIfStarted } from "../../../worker/protocol/what-if.ts"

/**
 * The page's connection to the simulation engine in the worker. The engine sends frames, which are the changes since
 * the previous frame. They update `world`, the store with the simulated cluster's state. Only the canvas needs the
 * messages in flight, which go to `traffic`, and the smoothed time, which goes to `clock`.
 */
export const traffic = new Traffic()
export const clock = new ModelClock()

const pendingRequests = new PendingRequests()
const pendingPlayback = new PendingPlayback()
const responseListeners = new Set<(response: WorkerResponse) => void>()
const frameListeners = new Set<() => void>()
const journeyListeners = new Set<(journeys: readonly Journey[], since: Micros) => void>()
const inputListeners = new Set<() => void>()
/** The requests that add an input to the recording. */
const inputRequests: ReadonlySet<WorkerRequest["type"]> = new Set([
  "act",
  "play",
  "run",
  "type",
  "interrupt",
  "hangup",
  "eof",
  "edited",
  "downloaded",
  "what-if/run",
])
let handle: EngineHandle | undefined
/** The keys of the objects and logs that React components watch, in addition to those of the selection. */
const watches = new Set<{ readonly keys: readonly string[] }>()
let watched: readonly string[] = []
let diagram: DiagramRequest | undefined
let direction: DirectionRequest | undefined
let withheldAttempts: readonly number[] = []
const frameScheduler = new FrameScheduler(poll, world.getState, isInSight)
settings.subscribe(() => frameScheduler.soon())
presence.subscribe((state) => state.isResting || frameScheduler.soon())
// The page does not see a click inside the Browser pane's frame, but only the request that it causes.
inputListeners.add(noteInput)

function poll(): void {
  if (!world.getState().booted || world.getState().failed) return
  watched = [...new Set([...watchedBy(settings.getState().selection), ...[...watches].flatMap(({ keys }) => keys)])]
  handle?.requestFrame(watched, diagram)
}

/** An iframe cannot tell whether it has been scrolled out of view. */
function isInSight(): boolean {
  return globalThis.parent === globalThis.self && globalThis.document?.hidden === false
}

/**
 * Listens to the engine and starts requesting frames. Every request to the engine, except a save, also schedules a
 * frame, so that its effect shows at once.
 */
export function connect(engine: EngineHandle): void {
  engine.listen((response) => {
    onMessage(response)
    for (const listener of responseListeners) listener(response)
  })
  handle = {
    ...engine,
    send(request) {
      engine.send(request)
      if (inputRequests.has(request.type)) for (const listener of inputListeners) listener()
      if (request.type !== "save") frameScheduler.soon()
    },
  }
  frameScheduler.soon()
}

/** The engine, for experiments. They run beside the open cluster. */
export const experimentEngine: Pick<EngineHandle, "send" | "listen"> = {
  send: (request) => handle?.send(request),
  listen(listener) {
    responseListeners.add(listener)
    return () => responseListeners.delete(listener)
  },
}

/** Has the engine simulate a scenario's past beside the open world, for a later `boot`. */
export const preloadScenario = (seed: number, topology: JsonObject, scenario: ScenarioStart): void =>
  handle?.send({ type: "preload", seed, topology, scenario })

export const nextRequestId = (): number => pendingRequests.nextId()

/** Asks for a link to the current time. The response is `shared`. */
export const sendShare = (request: Omit<ShareRequest, "type">): void => handle?.send({ type: "share", ...request })

/** The pieces of text of an image, with dots for private values. Undefined if the engine cannot say. */
export const maskTexts = async (texts: readonly string[]): Promise<readonly string[] | undefined> =>
  (await (handle && pendingRequests.request(handle, (id) => ({ type: "mask", id, texts }))))?.texts

/** Names the Secrets and passwords in an author's files. */
export const listSecrets = async (texts: readonly string[]): Promise<readonly string[] | undefined> =>
  (await (handle && pendingRequests.request(handle, (id) => ({ type: "scenario/secrets", id, texts }))))?.sources

/** Replaces the open simulation (the world). If the engine refuses, the open one stays. */
export const sendOpening = (request: OpeningRequest): void => handle?.send(request)

/** Asks whether a link, a file or a save can be read, without affecting the world. */
export const checkSource = async (from: Source): Promise<SourceChecked | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "source/check", id, from }))

/** Asks for a frame now, instead of at the next poll. */
export const requestFrame = (): void => frameScheduler.soon()

export const pollWhileHidden = (isOn: boolean): void => frameScheduler.pollWhileHidden(isOn)

/** Calls the listener after each of the engine's responses, once `world` is updated. */
export const onResponse = (listener: (response: WorkerResponse) => void): void => void responseListeners.add(listener)

/** Calls the listener after each frame, once the stores are updated. */
export function onFrame(listener: () => void): () => void {
  frameListeners.add(listener)
  return () => frameListeners.delete(listener)
}

/** Calls the listener with the requests that a frame brings, and the time of the frame before. */
export function onJourneys(listener: (journeys: readonly Journey[], since: Micros) => void): () => void {
  journeyListeners.add(listener)
  return () => journeyListeners.delete(listener)
}

/** Calls the listener after each request that adds an input to the recording. Returns a function that unsubscribes. */
export function onInput(listener: () => void): () => void {
  inputListeners.add(listener)
  return () => inputListeners.delete(listener)
}

/** `confirmed` is what the user has agreed that this fast-forward may do to a graded run. */
export function pace(playing: boolean, speed: number, confirmed?: FastForwardRisk): void {
  showSpeed(speed)
  pendingPlayback.request(playing)
  handle?.send({ type: "pace", playing, speed, ...(confirmed && { confirmed }) })
}

/** The playback speed during a scenario's setup: slow enough to watch, but fast enough that the wait is short. */
const setupSpeed = 30

/** Plays a scenario's setup quickly, and what follows it at the usual speed. */
export function playSetup(): void {
  showSpeed(1)
  pendingPlayback.request(true)
  handle?.send({ type: "pace", playing: true, speed: 1, setupSpeed })
}

/** Plays at this speed despite the risk to a graded run, once the user has confirmed it. */
export async function askToFastForward(speed: number, risk: FastForwardRisk = "endRun"): Promise<void> {
  const outdated = new AbortController()
  const unsubscribe = world.subscribe(({ booted, policy }, before) => {
    const hasEnded = policy.fastUntil === undefined && before.policy.fastUntil !== undefined
    if (hasEnded || booted !== before.booted) outdated.abort()
  })
  const isConfirmed = await askBeforeEnding(risk === "endRun" ? "fastForward" : "spendTime", outdated.signal)
  unsubscribe()
  if (isConfirmed) pace(true, speed, risk)
}

/** The engine has stopped a fast-forward or a skip. The page still shows the speed that it asked for. */
function onHeld({ risk }: FastForwardHeld): void {
  const { speed } = world.getState()
  pace(false, 1)
  void askToFastForward(speed > 1 ? speed : fastForwardSpeed, risk)
}

/** Whether the simulation plays, counting a request that no frame shows yet. */
export const isSetToPlay = (): boolean => pendingPlayback.playing ?? world.getState().playing

/** Toggles playback. During a fast-forward (`skipping`), it pauses. */
export function togglePlaying(): void {
  const { playing, skipping, speed } = world.getState()
  pace(!playing && !skipping, speed)
}

/** Moves the playback speed by `steps` positions in the list of selectable speeds; negative is slower. */
export const accelerate = (steps: number): void =>
  pace(world.getState().playing, speedAway(world.getState().speed, steps))

/** Moves to another time on this or another branch, and pauses. */
export const seek = (at: Micros, branch?: number): void =>
  handle?.send({ type: "seek", at, ...(branch === undefined ? {} : { branch }) })

/** Runs at full speed to a time that may be after the end of the history, and pauses. */
export const runTo = (at: Micros): void => handle?.send({ type: "seek", at, beyond: true })

/**
 * Starts a new branch of the history at the current time. It leaves out the inputs that were recorded after that time.
 */
export const fork = (name?: string): void => handle?.send({ type: "fork", ...(name === undefined ? {} : { name }) })

export const renameBranch = (branch: number, name: string): void => handle?.send({ type: "branch/name", branch, name })

export const deleteBranch = (branch: number): void => handle?.send({ type: "branch/delete", branch })

/** Lists the manifests and commands of the current branch that "What if?" can change. */
export const listWhatIfSetups = async (): Promise<WhatIfListed | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "what-if/list", id }))

/** Replays the current branch as a new one, with another text for one of its setups. */
export const requestWhatIf = async (
  key: string,
  text: string,
  signal: AbortSignal,
): Promise<WhatIfStarted | undefined> =>
  handle &&
  pendingRequests.request(handle, (id) => {
    signal.addEventListener("abort", () => handle?.send({ type: "what-if/cancel", id }))
    return { type: "what-if/run", id, key, text }
  })

/** Compares the current branch with another at the current time. Undefined if the world closes first. */
export const compare = async (branch: number): Promise<Compared | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "compare", id, branch }))

/** Lists what changed between two moments of the current branch. */
export const listChanges = async (from: Micros | undefined, to: Micros): Promise<ChangesListed | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "changes/list", id, from, to }))

/** Lists what may have been at fault in the incident that has ended. */
export const listSuspects = async (): Promise<SuspectsListed | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "changes/suspects", id }))

export const readIncidentStory = async (): Promise<IncidentStory | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "changes/story", id }))

export const openDebrief = (): void => handle?.send({ type: "debrief" })

export const allowPractice = (): void => handle?.send({ type: "practice" })

export const sendKnowledge = (level: Knowledge, runStart: Micros | null): void =>
  handle?.send({ type: "knowledge", level, run: runStart })

/** Tells this cluster and later ones whether the diagram's direction hides causes. */
export function sendDirection(causes: DirectionRequest["causes"]): void {
  direction = { type: "direction", causes }
  if (world.getState().booted) handle?.send(direction)
}

/** Tells this cluster and later ones which attempts, by their start, show no debrief until {@link openDebrief}. */
export function withholdDebriefs(attempts: readonly number[]): void {
  if (attempts.join() === withheldAttempts.join()) return
  withheldAttempts = attempts
  if (world.getState().booted) handle?.send({ type: "withhold", attempts })
}

/** Lists the recent requests, with the path of one. Undefined if the world closes first. */
export const listRequests = async (query: Omit<RequestsQuery, "type" | "id">): Promise<RequestsListed | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "requests", id, ...query }))

/** How far an object has got. Undefined if it has no path, or if the world closes first. */
export const pathOf = async (key: string): Promise<Path | undefined> =>
  (await (handle && pendingRequests.request(handle, (id) => ({ type: "path", id, key }))))?.path

/** Replaces the moments that are saved with the cluster. */
export function setMoments(moments: readonly Moment[]): void {
  showMoments(moments)
  handle?.send({ type: "moments", moments })
}

/** Replays a branch in a copy of the cluster. Undefined if the world closes first. */
export const replayBranch = async (branch: number, upTo: Micros): Promise<Replayed | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "replay", id, branch, until: upTo }))

export const step = (): void => handle?.send({ type: "step" })

export const skip = (to: "interesting" | "busy"): void => handle?.send({ type: "skip", to })

/**
 * Performs an action and follows its effects, which shows each resulting message in slow motion. A `traffic/` action is
 * not followed, because its requests repeat for as long as it runs, and neither is the loading of a page.
 */
export const act = (action: Action, author: Author = {}): void =>
  handle?.send({ type: "act", action, follow: !/^(traffic|browser)\//.test(action.type), ...author })

/** Starts or stops following the last action hop by hop. */
export const follow = (on: boolean): void => handle?.send({ type: "follow", on })

/**
 * Runs a command on the learner's simulated laptop. It is recorded, and by default its effects are followed in slow
 * motion. Undefined if the world closes first.
 */
export const run = async (
  line: string,
  stdin?: string,
  options: RunOptions = { follow: true },
): Promise<CommandResult | undefined> =>
  handle && pendingRequests.run(handle, line, { ...options, ...(stdin === undefined ? {} : { stdin }) })

/** Starts a shell command and streams its output to the listener. Returns the command's ID. */
export const startLine = (line: string, options: RunOptions, onMessage: OutputListener): string =>
  handle ? pendingRequests.start(handle, line, options, onMessage) : ""

/** Interrupts a command that was running when its cluster was last closed. */
export function hangUp(command: string, onEnd: OutputListener): void {
  if (handle && !world.getState().failed) pendingRequests.hangUp(handle, command, onEnd)
}

export function resume(command: string, onOutput: OutputListener): void {
  if (handle) pendingRequests.resume(handle, command, onOutput)
}

/** Returns a unique name for a shell session. */
export const newName = (): string => pendingRequests.name()

/**
 * Sends input to a running command: text that the user enters, Ctrl-C, Ctrl-D, or the result of an edit or download.
 */
export const sendToCommand = (
  request: Extract<WorkerRequest, { type: "interrupt" | "eof" | "edited" | "downloaded" }>,
): void => handle?.send(request)

export const typeIntoCommand = (run: string, text: string): void => handle && pendingRequests.type(handle, run, text)

/** Requests completions at a position in a command line, without affecting the world. */
export const complete = async (
  request: Omit<Extract<WorkerRequest, { type: "complete" }>, "type" | "id">,
): Promise<Completed | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "complete", id, ...request }))

/** Validates a manifest or scenario, without affecting the world. */
export const check = async (text: string, files?: Files): Promise<Checked | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "check", id, text, ...(files && { files }) }))

/** Asks the coach about a command, without affecting the world. */
export const askCoach = async (question: CoachQuestion): Promise<Coached | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "coach", id, ...question }))

/** Asks why a goal is not met. */
export const diagnoseGoal = async (question: GoalQuestion): Promise<Diagnosed | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "diagnose", id, ...question }))

/** Returns what a read-only kubectl command would print now, without affecting the world. */
export const peek = async (line: string): Promise<Peeked | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "peek", id, line }))

export const askObjectEdit = async (query: ObjectEditQuery): Promise<ObjectEditAnswer | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "object-edit", id, query }))

/** Returns what a lesson's panels show now, without affecting the world. */
export const readPanels = async (panels: readonly Panel[]): Promise<PanelsRead | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "panels", id, panels }))

/** Evaluates expressions at the current time, without affecting the world. */
export const evaluate = async (expressions: readonly string[]): Promise<Evaluated | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "evaluate", id, expressions }))

/**
 * Runs the simulation until the expression `when` is true, for at most `within` of simulated time. If `speed` is
 * undefined, it runs at full speed.
 */
export const until = async (when: string, within: Micros, speed?: number): Promise<Reached | undefined> =>
  handle &&
  pendingRequests.request(handle, (id) => ({
    type: "until",
    id,
    when,
    within,
    ...(speed === undefined ? {} : { speed }),
  }))

/** Sends an input to the scenario runner. */
export const sendToScenario = (input: ScenarioInput, attempt?: ExamAttempt): void =>
  handle?.send({ type: "play", input, ...(attempt && { attempt }) })

/** Lists the lessons in these files. */
export const listLessons = async (files: Files, builtin?: Catalog): Promise<Listed | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "lesson/list", id, files, builtin }))

/** Parses a lesson from the files of its folder. */
export const readLesson = async (files: Files, language: string): Promise<LessonRead | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "lesson/read", id, files, language }))

/** Parses a scenario from its text and the files next to it. */
export const readScenario = async (
  text: string,
  files: Files,
  runs?: readonly Saved[],
): Promise<ScenarioRead | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "scenario/read", id, text, files, runs }))

/**
 * Has the engine parse the Markdown that is shown after a troubleshooting drill (its debrief), and list the commands in
 * the recording `saved`.
 */
export const readDebrief = async (markdown: string, saved: Saved): Promise<Debriefed | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "scenario/debrief", id, markdown, saved }))

/** Lists the faults that can be injected, with their settings. */
export const listFaults = async (): Promise<FaultsListed | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "scenario/faults", id }))

/** Saves the world that is open when the engine gets the request. A snapshot may follow under `snapshotKey`. */
export const requestSave = async (snapshotKey?: string): Promise<SaveResponse | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "save", id, snapshotKey }))

/** The data needed to reopen this world in its current state. */
export const save = async (): Promise<Saved | undefined> => (await requestSave())?.saved

/** The result file that a student submits for an exam; undefined outside an exam. */
export const examResult = async (): Promise<ExamResult | undefined> =>
  handle && (await pendingRequests.request(handle, (id) => ({ type: "result", id })))?.result

/** Validates the files of the scenario builder. */
export const inspectDraft = async (draft: DraftFiles): Promise<DraftInspected | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "scenario/inspect", id, draft }))

/** Exports the user's actions in a recording since `from` as the steps of a solution. */
export const writeSolution = async (saved: Saved, from: Micros): Promise<SolutionWritten | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "scenario/solution", id, saved, from }))

/** Exports a recording as a scenario. */
export const writeScenario = async (saved: Saved, from: Micros | undefined): Promise<ScenarioWritten | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "scenario/write", id, saved, from }))

/**
 * Explains what caused the subject of `question`, and what that subject is waiting for. Undefined if the world closes
 * first.
 */
export const why = async (question: Question): Promise<Explained | undefined> =>
  handle && pendingRequests.request(handle, (id) => ({ type: "why", id, question }))

/**
 * Watches objects or container logs ("logs/default/web-5d7f-x2k/nginx") by key. Returns a function that stops watching.
 */
export function watch(...keys: readonly string[]): () => void {
  const entry = { keys }
  watches.add(entry)
  frameScheduler.soon()
  return () => void watches.delete(entry)
}

/** Sets what the engine computes for the diagram with each frame. */
export function requestDiagram(request: DiagramRequest): void {
  diagram = request
  frameScheduler.soon()
}

function onMessage(response: WorkerResponse): void {
  switch (response.type) {
    case "booted":
      resetWorld(response)
      traffic.clear()
      clock.clear()
      pendingPlayback.clear()
      if (direction) handle?.send(direction)
      if (withheldAttempts.length > 0) handle?.send({ type: "withhold", attempts: withheldAttempts })
      frameScheduler.soon()
      return pendingRequests.abandon()
    case "held":
      return onHeld(response)
    case "arrived":
    case "changed":
      return frameScheduler.soon()
    case "frame":
      pendingPlayback.onFrame(response.playing)
      return applyFrame(response)
    case "output":
      // Request another frame, because the engine may have more output queued.
      frameScheduler.soon()
      return pendingRequests.receive(response)
    case "checked":
    case "coached":
    case "diagnosed":
    case "object-edit":
    case "peeked":
    case "completed":
    case "compared":
    case "changes/listed":
    case "changes/suspects":
    case "changes/story":
    case "what-if/listed":
    case "what-if/started":
    case "explained":
    case "path":
    case "requests":
    case "replayed":
    case "source/check":
    case "lesson/listed":
    case "lesson/read":
    case "scenario/read":
    case "scenario/debrief":
    case "scenario/write":
    case "scenario/faults":
    case "scenario/secrets":
    case "masked":
    case "scenario/inspect":
    case "scenario/solution":
    case "reached":
    case "evaluated":
    case "panels":
    case "result":
    case "saved":
      return pendingRequests.receive(response)
    case "failed":
      pendingRequests.abandon()
      return failWorld(response)
    case "replaced":
      pendingRequests.moveToNewEngine()
      return loseWorld()
    case "refused":
      if (response.id !== undefined) pendingRequests.refused(response.id)
      // A failure to open, compare or share is reported by the code that made the request.
      if (response.unopened || response.compared || response.shared || response.why.say === "paths/off") return
      if (response.run !== undefined)
        pendingRequests.receive({
          type: "output",
          outputs: [
            { type: "terminal/out", run: response.run, stream: "stderr", text: `${whyRefused(response.why)}\n` },
          ],
        })
      // The terminal has its own button for that.
      if (response.run !== undefined && response.next === "present") return
      return refuse({ message: whyRefused(response.why), ...(response.next && { next: response.next }) })
    case "recorded":
    case "shared":
    case "opened":
    case "snapshot":
    case "experiment/read":
    case "experiment/run":
    case "experiment/compare":
    case "experiment/refused":
      return
  }
}

function applyFrame(frame: Frame): void {
  const wallMillis = performance.now()
  const running = frame.playing || frame.skipping
  clock.set(
    frame.now,
    running && !frame.skipping,
    frame.actualSpeed,
    wallMillis,
    frame.following.on ? frame.following.until : undefined,
  )
  const before = world.getState()
  // After a rewind or a branch switch, drop the messages in flight, because they do not belong to the history now
  // shown.
  if (frame.now < before.now || frame.branch !== before.branch) traffic.clear()
  const hops = isBooting(before) ? [] : shownHops(frame.hops, settings.getState().hiddenPackets)
  traffic.take(hops, frame.now, wallMillis)
  mergeFrame(frame, new Set(watched))
  hideAddonNamespaces()
  noteClusterContents()
  for (const listener of frameListeners) listener()
  if (frame.journeys) for (const listener of journeyListeners) listener(frame.journeys, before.now)
  const after = world.getState()
  if (isEventful(before, after)) noteClusterChange()
  const isInRealTime = frame.playing && !frame.skipping && after.speed === 1
  if (isInRealTime && isResting()) frameScheduler.rest()
  else if (needsNextFrame(frame, before)) frameScheduler.soon()
  else if (frame.isIdle && !showsRequests(after)) frameScheduler.atNextSecond()
  else if (isInRealTime) frameScheduler.atRoutinePace()
}

/** Whether a frame shows more than the routine of a cluster in real time. */
const isEventful = (before: World, { pods, playing, skipping, speed, following }: World): boolean =>
  pods !== before.pods || skipping || (playing && (speed !== 1 || following.on))

/** Whether simulated users or the Browser pane are sending requests, whose progress the engine does not announce. */
const showsRequests = ({ traffic: flows, browser }: World): boolean =>
  flows.size > 0 || browser.autoRefresh || browser.loading !== undefined

/**
 * Whether to request the next frame at once, because it will differ by more than the time. A skip is too fast to watch,
 * and finishes sooner with fewer frames.
 */
function needsNextFrame({ playing, skipping, following }: Frame, before: World): boolean {
  if (skipping) return false
  const after = world.getState()
  if (!playing) return !onlyTimePassed(before, after)
  if (following.on || after.speed < traceSpeedMin) return true
  // Heartbeats, revisions and user traffic change all the time, and can wait for the next poll.
  if (after.browser.loading !== before.browser.loading) return true
  return after.pods !== before.pods || after.lines !== before.lines || after.playing !== before.playing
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
