import { assert } from "../../src/core/base/assert.ts"
import { micros, seconds, type Micros } from "../../src/core/base/time.ts"
import { PendingRequests, type RunOptions, type OutputListener } from "../../src/ui/cluster/engine/pending-requests.ts"
import { emptyWorld, merge, type World } from "../../src/ui/cluster/engine/world.ts"
import { savedOf } from "../../src/worker/fixtures/lesson-attempt.ts"
import type { DiagramRequest } from "../../src/worker/protocol/diagram.ts"
import type { EngineHandle, WorkerResponse } from "../../src/worker/protocol/protocol.ts"
import { Dispatcher } from "../../src/worker/session/dispatcher.ts"
import type { HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"
import type { GoalView } from "../../src/world/scenarios/view.ts"

/** The page asks for four frames a second during a lesson. */
const frameMillis = 250

const lookTime = seconds(3)

type DrawnScene = Pick<World, "hosts" | "nodes" | "diagram">
type Request = Parameters<EngineHandle["send"]>[0]

/**
 * The page's connection to the real worker, in this thread. The worker plays at normal speed by a wall clock that moves
 * only in {@link Engine.nextFrame}, so a case has the same result on every computer.
 */
export class Engine {
  now = micros(0)
  goals: readonly GoalView[] = []
  #wallMillis = 0
  #scene: DrawnScene = { hosts: new Map(), nodes: new Map(), diagram: {} }
  #diagram: DiagramRequest | undefined
  #isPlaying = false
  #failure: Error | undefined
  #awaited: { readonly type: WorkerResponse["type"]; readonly resolve: () => void } | undefined
  readonly #pending = new PendingRequests()
  readonly #dispatcher = new Dispatcher({
    respond: (response) => this.#receive(response),
    wallMillis: () => this.#wallMillis,
    soon: setImmediate,
    // Each request wakes the worker, so it needs no timers.
    later: () => () => {},
    isHidden: () => false,
    workers: () => 1,
    openRemoteShards: () => [],
  })
  readonly #handle: EngineHandle = {
    send: (request) => this.#dispatcher.dispatch(request),
    requestFrame: (watch, diagram) => this.#dispatcher.dispatch({ type: "frame", watch, ...(diagram && { diagram }) }),
    listen: () => () => {},
    close: () => this.#dispatcher.close(),
  }

  /** Opens the cluster as the page opens a saved one. */
  async open(cluster: HeadlessCluster): Promise<void> {
    this.#handle.send({ type: "open", id: 0, from: { type: "saved", saved: savedOf(cluster) } })
    await this.#response("opened")
    await this.nextFrame()
  }

  close(): void {
    this.#handle.close()
  }

  async nextFrame(): Promise<void> {
    if (this.#isPlaying) this.#wallMillis += frameMillis
    else this.#handle.send({ type: "pace", playing: true, speed: 1 })
    this.#handle.requestFrame([], this.#diagram)
    await this.#response("frame")
    // The worker's run loop needs a turn of the event loop to start.
    await new Promise(setImmediate)
  }

  /** Lets simulated time pass, but no longer than until `isOver`. */
  async wait(time: Micros, isOver = (): boolean => false): Promise<void> {
    const end = this.now + time
    while (this.now < end && !isOver()) await this.nextFrame()
  }

  /** What the diagram would draw, once requests have had time to fail. */
  async look(request: DiagramRequest): Promise<DrawnScene> {
    this.#diagram = request
    await this.wait(lookTime)
    const { hosts, nodes, diagram } = this.#scene
    return { hosts, nodes, diagram }
  }

  /** Starts a command. Returns a function that presses Ctrl-C. */
  start(line: string, options: Omit<RunOptions, "follow">, listener: OutputListener): () => void {
    const run = this.#pending.start(this.#handle, line, { ...options, follow: false }, listener)
    return () => this.#handle.send({ type: "interrupt", run })
  }

  /** Sends a request that has one response. */
  async ask<Asked extends Extract<Request, { type: "check" | "coach" | "diagnose" | "object-edit" }>>(
    createRequest: (id: number) => Asked,
  ) {
    const reply = await this.#pending.request(this.#handle, createRequest)
    assert(reply !== undefined, String(this.#failure))
    return reply
  }

  async #response(type: WorkerResponse["type"]): Promise<void> {
    if (!this.#failure) await new Promise<void>((resolve) => (this.#awaited = { type, resolve }))
    if (this.#failure) throw this.#failure
  }

  #receive(response: WorkerResponse): void {
    const { type } = response
    if (type === "frame") {
      this.now = response.now
      this.#scene = merge({ ...emptyWorld, ...this.#scene }, response, new Set())
      this.#isPlaying = response.playing
      this.goals = response.scenarioRun?.goals ?? this.goals
    } else if (type === "failed" || type === "refused") {
      this.#failure = new Error(type === "failed" ? response.message : `refused: ${JSON.stringify(response.why)}`)
      this.#pending.abandon()
    } else if (
      type === "output" ||
      type === "checked" ||
      type === "coached" ||
      type === "diagnosed" ||
      type === "object-edit"
    )
      this.#pending.receive(response)
    if (type === this.#awaited?.type || this.#failure) this.#awaited?.resolve()
  }
}
