import { plus, type Micros } from "../base/time.ts"
import type { TerminalInput } from "../shell/terminal.ts"
import { actorId, type Body, type Context, type HostId } from "../sim/types.ts"
import type { TrafficInput } from "../traffic/flows.ts"
import { trafficOf } from "../traffic/place.ts"
import { sample } from "./agent-client.ts"
import { sampledFunctions, samplePending } from "./conditions/sampled.ts"
import type { Deed } from "./faults/fault.ts"
import type { Scene } from "./conditions/scene.ts"
import type { Sight, StoreSight } from "./conditions/sight.ts"
import { sceneOf, type Performance } from "./performance.ts"
import { valueIn } from "./conditions/vocabulary.ts"
import type { Play } from "./script/play.ts"
import type { Condition, Words } from "./script/reader.ts"
import { noteMatch, noteResult } from "./warnings.ts"

/** Everything that the scenario runner needs to handle one event. */
export interface Hand {
  readonly context: Context
  readonly performance: Performance
  readonly play: Play
  readonly sight: Sight
  readonly scene: Scene
}

export const handOf = (context: Context, performance: Performance, play: Play, sight: Sight): Hand => ({
  context,
  performance,
  play,
  sight,
  scene: sceneOf(performance, sight, (machine, task) => sample(context, performance, machine, task)),
})

/** An input that is sent from inside a world arrives one millisecond later: see `Context.send`. */
const deedMicros = 1_000 as Micros

export function act({ context }: Pick<Hand, "context">, { to, body }: Deed): void {
  context.send(to, 0, plus(context.now, deedMicros), Object.freeze(body))
}

interface LineOptions {
  readonly stdin?: string | undefined
  readonly shell?: string | undefined
  readonly host?: HostId
}

/** Runs a command in the laptop's terminal, or in the root shell of `host`. The runner is notified when it ends. */
export function enter(
  at: Pick<Hand, "context" | "performance">,
  name: string,
  line: string,
  { stdin, shell, host }: LineOptions = {},
): void {
  const input: TerminalInput = {
    type: "terminal/line",
    run: lineName(at.performance, name),
    line,
    by: at.context.self,
    ...(stdin === undefined ? {} : { stdin }),
    ...(shell === undefined ? {} : { shell: lineName(at.performance, shell) }),
  }
  act(at, { to: host === undefined ? actorId(at.context.host, 1) : actorId(host, 0), body: input as Body })
}

export function toTraffic(at: Hand, body: TrafficInput): void {
  const to = trafficOf(at.context.machines)
  if (to !== undefined) act(at, { to, body: body as Body })
}

/** Ends the run with this outcome. */
export function close({ performance, context }: Hand, how: "passed" | "failed" | "broken", why: string): void {
  performance.act = how
  performance.why = why
  performance.endedAt = context.now
}

export const lineName = ({ number }: Performance, name: string): string => `play/${number}/${name}`

/** Records why a step that has run did not work. */
export function reportProblem({ performance }: Hand, step: string, problem: string): void {
  const state = performance.cues.get(step)
  if (state) performance.cues.set(step, Object.freeze({ ...state, problem }))
}

/** A condition's cached result, and the inputs that it was computed from. */
interface Answer {
  /** The etcd revision up to which changes have been checked. */
  revision: number
  readonly traffic: object
  readonly memory: number
  /** The etcd key prefixes that the condition read. */
  readonly places: readonly string[]
  readonly isTimed: boolean
  readonly holds: boolean | undefined
  readonly error: string | undefined
}

/** The variables and functions whose value can change with time alone. */
const timed: readonly string[] = ["elapsed", "since", "lease", "events", ...Object.keys(sampledFunctions)]

/** Whether a condition holds; undefined where it has no value. */
export const holds = (at: Hand, condition: Condition): boolean | undefined => evaluate(at, condition).holds

/** Whether a result is missing only because a file, log or probe is being read for the first time. */
export const isPending = ({ error }: Pick<Answer, "error">): boolean => error === samplePending

/** The value or error of a condition. It is evaluated again only when what it reads may have changed. */
export function evaluate(
  { context, performance, play, scene, sight }: Hand,
  condition: Condition,
): Pick<Answer, "holds" | "error"> {
  let answers = context.scratch.get("answers") as Map<Condition, Answer> | undefined
  if (!answers) context.scratch.set("answers", (answers = new Map()))
  const before = answers.get(condition)
  if (before && !isNews(condition, before, performance, sight)) return before
  const places: string[] = []
  const watched: Scene = {
    ...scene,
    onSelect: (sought, found) => noteMatch(performance, condition.path, sought, found),
    sight: { ...sight, store: sight.store && noting(sight.store, places) },
  }
  const result = condition.run(watched, valueIn(scene), play.fuel)
  const answer: Answer = {
    revision: sight.store?.revision ?? 0,
    traffic: performance.traffic,
    memory: performance.memory,
    places,
    isTimed: before?.isTimed ?? timed.some((name) => condition.uses.has(name)),
    holds: "value" in result ? result.value === true : undefined,
    error: "error" in result ? result.error : undefined,
  }
  answers.set(condition, answer)
  noteResult(performance, condition.path, answer.error)
  return answer
}

/** Wraps an etcd reader to record the key prefixes that are read. */
const noting = (store: StoreSight, places: string[]): StoreSight => ({
  ...store,
  objects: (kind, namespace) => {
    places.push(store.placeOf(kind, namespace))
    return store.objects(kind, namespace)
  },
  object: (kind, name, namespace) => {
    places.push(store.placeOf(kind, namespace, name))
    return store.object(kind, name, namespace)
  },
})

function isNews({ uses }: Condition, before: Answer, { memory, traffic }: Performance, { store }: Sight): boolean {
  if (before.memory !== memory || before.isTimed) return true
  if (before.traffic !== traffic && uses.has("traffic")) return true
  const revision = store?.revision ?? 0
  if (before.revision === revision) return false
  // Nothing could be read while etcd was down. And if the latest member is gone, the others may be at an earlier
  // revision.
  if (
    !store ||
    before.revision === 0 ||
    revision < before.revision ||
    uses.has("etcd") ||
    store.hasNews(before.revision, before.places)
  )
    return true
  before.revision = revision
  return false
}

/** The values that a condition currently compares, such as "0.54 > 0.6", or its error. */
export function evidenceOf({ scene, play }: Hand, condition: Condition): string {
  const result = condition.run(scene, valueIn(scene), play.fuel)
  return "error" in result ? result.error : condition.evidence(scene, valueIn(scene), play.fuel)
}

/** Renders a template with the current values. */
export const textOf = ({ scene, play }: Hand, words: Words): string => words.text(scene, valueIn(scene), play.fuel)
