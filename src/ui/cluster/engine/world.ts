import { emptyTab, type BrowserTab } from "../../../worker/protocol/browser.ts"
import type { CallNote } from "../../../worker/protocol/call-note.ts"
import { createStore } from "zustand/vanilla"
import { useStore } from "zustand"
import { equalJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import { micros, type Micros } from "../../../core/base/time.ts"
import type { Booted, Failed, Frame, HostView, EventLogLine, NodeView } from "../../../worker/protocol/protocol.ts"
import type { NextStep } from "../../../worker/protocol/refusal.ts"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import type { TimelineView } from "../../../worker/protocol/time.ts"
import { mergeFlows, noFlows, type Flows } from "./flows.ts"
import { mergeChanged, noObjects, type ObjectTables } from "./objects.ts"
import { mergeDiagram, mergeOtherBranch, type Scene } from "./diagram.ts"
import type { Moment } from "../../../worker/protocol/lecture.ts"
import { sandboxPolicy, type RunPolicy } from "../../../worker/protocol/policy.ts"
import { waitUntil } from "../../platform/wait-until.ts"
import { mergeFiles } from "./laptop-files.ts"

/**
 * The page's copy of the simulation's state (the world). It is built by merging frames, the updates that the engine's
 * worker sends. The page computes no Kubernetes facts from it; the engine does that.
 */
export interface World extends ObjectTables {
  readonly booted: Booted | undefined
  readonly failed: Failed | undefined
  readonly refused:
    | { readonly number: number; readonly message: string; readonly next: NextStep | undefined }
    | undefined
  readonly now: Micros
  readonly playing: boolean
  readonly skipping: boolean
  readonly following: Frame["following"]
  /** The speed that the user selected. */
  readonly speed: number
  readonly actualSpeed: number
  readonly eventsHandled: number
  /** The machines, by name. */
  readonly hosts: ReadonlyMap<string, HostView>
  readonly nodes: ReadonlyMap<string, NodeView>
  /** The watched objects. A value is undefined if the object does not exist. */
  readonly objects: ReadonlyMap<string, JsonObject | undefined>
  /**
   * The event log of the history's current branch, oldest first. After a rewind, some of its lines are in the future.
   */
  readonly lines: readonly EventLogLine[]
  /**
   * The log lines that get a marker on the timeline (those flagged `interesting`). They are kept after `lines` has
   * dropped them.
   */
  readonly marks: readonly EventLogLine[]
  /** `branch` is the ID of the history's current branch, and `end` is the latest time that it has reached. */
  readonly branch: number
  readonly end: Micros
  /** The branch that was current when the world was opened. */
  readonly openedBranch: number | undefined
  readonly timeline: TimelineView | undefined
  /** The named times that a lecture steps through. */
  readonly moments: readonly Moment[]
  /** The simulated users' traffic, by the ID of each stream of requests. */
  readonly traffic: Flows
  readonly callNote: CallNote | null
  /** The laptop's files, by absolute path. */
  readonly files: ReadonlyMap<string, string>
  /** What the laptop's browser shows. */
  readonly browser: BrowserTab
  /** The data that the engine computed for the diagram view that is open. */
  readonly diagram: Scene["diagram"]
  /** The branch that is shown beside the current one. */
  readonly otherBranch: Scene | undefined
  /** The state of the running scenario, without the parts that are hidden from the user. */
  readonly scenarioRun: ScenarioRunView | undefined
  readonly exam: Frame["exam"]
  readonly requests: Frame["requests"]
  readonly policy: RunPolicy
  /** The timeline markers (`marks`) of other branches, as of when the page last showed each branch. */
  readonly marksByBranch: ReadonlyMap<number, readonly EventLogLine[]>
}

/** The most lines of the event log that are shown. Rewinding shows older ones. */
export const linesMax = 500
/** The most lines retained, so that there are lines to show after a rewind. */
const linesKept = 4_000
const marksMax = 2_000

export const emptyWorld: World = {
  ...noObjects,
  booted: undefined,
  failed: undefined,
  refused: undefined,
  now: micros(0),
  playing: false,
  skipping: false,
  following: { on: false, factor: 0, until: micros(0) },
  speed: 1,
  actualSpeed: 0,
  eventsHandled: 0,
  hosts: new Map(),
  nodes: new Map(),
  objects: new Map(),
  lines: [],
  marks: [],
  branch: 0,
  end: micros(0),
  openedBranch: undefined,
  timeline: undefined,
  moments: [],
  traffic: noFlows,
  callNote: null,
  files: new Map(),
  browser: emptyTab,
  diagram: {},
  otherBranch: undefined,
  scenarioRun: undefined,
  exam: undefined,
  requests: undefined,
  policy: sandboxPolicy,
  marksByBranch: new Map(),
}

/** The state of a world that has just been opened. */
export const newWorld = (booted: Booted): World => ({ ...emptyWorld, booted, moments: booted.moments ?? [] })

export const world = createStore<World>()(() => emptyWorld)

/** Shows that an action was refused, and why. */
export const refuse = ({ message, next }: { readonly message: string; readonly next?: NextStep }): void =>
  world.setState(({ refused }) => ({ refused: { number: (refused?.number ?? 0) + 1, message, next } }))

export const resetWorld = (booted: Booted): void => world.setState(newWorld(booted))

export const mergeFrame = (frame: Frame, watched: ReadonlySet<string>): void =>
  world.setState((state) => merge(state, frame, watched))

export const failWorld = (failed: Failed): void => world.setState({ failed, playing: false })

/** The engine hung and was replaced. Its last frame stays on the screen. */
export const loseWorld = (): void => world.setState({ booted: undefined, playing: false, skipping: false })

export const showSpeed = (speed: number): void => world.setState({ speed })

export const showMoments = (moments: readonly Moment[]): void => world.setState({ moments })

export const dismissRefusal = (): void => world.setState({ refused: undefined })

/** Subscribes a component to a slice of the world. */
export const useWorld = <T>(select: (state: World) => T): T => useStore(world, select)

/**
 * Resolves once the page has a world. Right after the page loads, the world is still opening, and requests sent before
 * it is open would be lost.
 */
export const worldOpens = (): Promise<void> => waitUntil([world], () => world.getState().booted !== undefined)

/** Applies a frame. Unchanged values keep their identity, so that React does not render them again. */
export function merge(before: World, frame: Frame, watched: ReadonlySet<string>): World {
  const state = withPolicy(before, frame.policy ?? before.policy)
  const existing = frame.resetLines ? { lines: noLines, marks: noLines } : state
  const left = state.branch !== frame.branch && state.marks.length > 0
  return {
    ...state,
    ...mergeChanged(state, frame),
    now: frame.now,
    playing: frame.playing,
    skipping: frame.skipping,
    following: sameFollowing(state.following, frame.following) ? state.following : frame.following,
    actualSpeed: frame.actualSpeed,
    eventsHandled: frame.eventsHandled,
    hosts: mergeNamed(state.hosts, frame.hosts, goneOf(frame, "hosts/")),
    nodes: mergeNamed(state.nodes, frame.nodes, goneOf(frame, "nodes/")),
    objects: mergeObjects(state.objects, frame, watched),
    lines: appendLines(existing.lines, frame.lines, linesKept),
    marks: appendLines(
      existing.marks,
      frame.lines.filter(({ interesting }) => interesting),
      marksMax,
    ),
    branch: frame.branch,
    end: frame.end,
    openedBranch: state.openedBranch ?? frame.branch,
    timeline: frame.timeline ?? state.timeline,
    files: mergeFiles(state.files, frame.files),
    browser: frame.browser ?? state.browser,
    traffic: mergeFlows(state.traffic, frame.traffic),
    callNote: frame.callNote === undefined ? state.callNote : frame.callNote,
    diagram: mergeDiagram(state.diagram, frame.diagram),
    otherBranch: mergeOtherBranch(state.otherBranch, frame.otherBranch),
    scenarioRun: frame.scenarioRun === undefined ? state.scenarioRun : (frame.scenarioRun ?? undefined),
    exam: state.exam ?? frame.exam,
    requests: JSON.stringify(frame.requests) === JSON.stringify(state.requests) ? state.requests : frame.requests,
    marksByBranch: left ? new Map(state.marksByBranch).set(state.branch, state.marks) : state.marksByBranch,
  }
}

/** Forgets the cluster if the level of knowledge has changed, because the engine then sends all of it again. */
function withPolicy(state: World, policy: RunPolicy): World {
  if (state.policy.level === policy.level) return { ...state, policy }
  const { nodes, objects, traffic, diagram, otherBranch, marks, marksByBranch } = emptyWorld
  return { ...state, ...noObjects, nodes, objects, traffic, diagram, otherBranch, marks, marksByBranch, policy }
}

const timeFields: readonly string[] = ["now", "end", "actualSpeed", "eventsHandled"] satisfies readonly (keyof World)[]

/** Whether a frame changed nothing but the time. */
export const onlyTimePassed = (before: World, after: World): boolean =>
  Object.entries(after).every(([key, value]) => timeFields.includes(key) || before[key as keyof World] === value)

const noLines: readonly EventLogLine[] = []

/**
 * Appends log lines, keeping the last `most`. A scenario can reveal a line long after it happened, so the result is
 * sorted by time if necessary.
 */
function appendLines(
  existing: readonly EventLogLine[],
  fresh: readonly EventLogLine[],
  most: number,
): readonly EventLogLine[] {
  if (fresh.length === 0) return existing
  const all = [...existing, ...fresh].slice(-most)
  const isLate = fresh.some(({ at }, i) => at < ((fresh[i - 1] ?? existing.at(-1))?.at ?? 0))
  return isLate ? all.toSorted((a, b) => a.at - b.at) : all
}

/** Whether the page shows the past. */
export const inHistory = ({ now, end }: Pick<World, "now" | "end">): boolean => now < end

/** The newest {@link linesMax} event lines up to the current time. */
export function linesUpToNow({ lines, now, end }: Pick<World, "lines" | "now" | "end">): readonly EventLogLine[] {
  const upTo = now < end ? countUpTo(lines, now) : lines.length
  return upTo === lines.length && upTo <= linesMax ? lines : lines.slice(Math.max(0, upTo - linesMax), upTo)
}

/** The number of sorted lines at or before a time. */
function countUpTo(lines: readonly EventLogLine[], at: Micros): number {
  let low = 0
  let high = lines.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((lines[middle]?.at ?? 0) <= at) low = middle + 1
    else high = middle
  }
  return low
}

/** The names of the deleted items with this key prefix. */
const goneOf = ({ gone }: Frame, prefix: string): string[] =>
  gone.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length))

const sameFollowing = (a: Frame["following"], b: Frame["following"]): boolean =>
  a.on === b.on && a.factor === b.factor && a.until === b.until

function mergeNamed<T extends HostView | NodeView>(
  all: ReadonlyMap<string, T>,
  changed: readonly T[],
  gone: readonly string[],
): ReadonlyMap<string, T> {
  const updated = changed.filter((view) => !same(all.get(view.name), view))
  const lost = gone.filter((name) => all.has(name))
  if (updated.length === 0 && lost.length === 0) return all
  const merged = new Map(all)
  for (const name of lost) merged.delete(name)
  for (const view of updated) merged.set(view.name, view)
  return merged
}

/**
 * Compares two views by value. The casts are safe because views are plain JSON, like everything that comes from the
 * worker.
 */
const same = (a: HostView | NodeView | undefined, b: HostView | NodeView): boolean =>
  a !== undefined && equalJson(a as unknown as Json, b as unknown as Json)

function mergeObjects(all: World["objects"], frame: Frame, watched: ReadonlySet<string>): World["objects"] {
  const unwatched = [...all.keys()].filter((key) => !watched.has(key))
  const changed = frame.objects.filter(({ key }) => watched.has(key))
  if (unwatched.length === 0 && changed.length === 0) return all
  const merged = new Map(all)
  for (const key of unwatched) merged.delete(key)
  for (const { key, object } of changed) merged.set(key, object)
  return merged
}

/** Whether the cluster is in a scenario's past, in which the learner cannot act. */
export const isBeforeOpening = ({ scenarioRun }: Partial<Pick<World, "scenarioRun">>): boolean =>
  scenarioRun?.hasPast === true && scenarioRun.status === "setting"
