import type { JsonObject } from "../../base/json.ts"
import { because } from "../../base/reason.ts"
import type { Micros } from "../../base/time.ts"
import { engineId } from "../../cluster/engine-id.ts"
import { laptopOf, terminalAt } from "../../cluster/hosts.ts"
import { compareOutcomes, outcomesOf } from "../../cluster/outcomes.ts"
import { writeSaved } from "../../cluster/recording/write.ts"
import { resourcesIn } from "../../cluster/served.ts"
import type { Topology } from "../../cluster/topology.ts"
import type { Recording, Saved } from "../../sim/recording.ts"
import { inputOf } from "./actions.ts"
import { checkText } from "./check-manifest.ts"
import type { Chronicle } from "../history/history.ts"
import { completeAt } from "./completion.ts"
import { findExam, redactFrame, type Exam } from "./exam-mode.ts"
import { writeResult } from "../grading/result.ts"
import { nothingCame } from "../history/event-feed.ts"
import { kindFacts } from "../views/kind-facts.ts"
import { inputOfOrder, sizeOfInput } from "./terminal-input.ts"
import { encodeLink, type Linked } from "../history/link.ts"
import { Lobby } from "./order-queue.ts"
import { openWorld, type Opening } from "./open-world.ts"
import { looks, type WorldOrder } from "./order-categories.ts"
import { Outbox } from "./terminal-output.ts"
import { Past } from "./observed-history.ts"
import { peekAt } from "./read-only-command.ts"
import { inputOfPlay } from "../history/scenario-runs.ts"
import type { Frame, Order, TerminalOrder } from "../../protocol/protocol.ts"
import { nextAfter, refusalAnswers, whyNot, type Refusal } from "./refusals.ts"
import type { Surroundings } from "./environment.ts"
import { Timing } from "./timing.ts"
import { DiagramFeed } from "../views/diagram-feed.ts"
import { FileFeed } from "../views/file-feed.ts"

/** The longest that the worker runs before handling messages, and the number of events between checks of the clock. */
const sliceMillis = 8
const eventsPerLook = 200

/** A seek in progress: queued, running, or superseded by the seek right after it. */
interface Seek {
  order: Extract<Order, { type: "seek" }>
  state: "waits" | "obeyed" | "given up"
}

/** The page's session with one world: it takes requests and produces frames. */
export class Session {
  readonly #around: Surroundings
  readonly #topology: Topology
  readonly #epochMicros: number
  readonly #chronicle: Chronicle
  readonly #past: Past
  readonly #timing: Timing
  readonly #diagram: DiagramFeed
  readonly #files = new FileFeed()
  readonly #outbox = new Outbox()
  /** Set while a saved world is being replayed to the time it was saved. */
  #opening: Linked | undefined
  /** The last seek, as long as only read-only requests have followed it; and the seek that is running. */
  #seek: Seek | undefined
  #obeyed: Seek | undefined
  /** The total characters of the commands and texts recorded so far. */
  #textSize: number
  readonly #lobby = new Lobby({
    hurries: () => this.#timing.hurries && !this.#opening,
    soon: () => this.#soon(),
    take: (order) => this.#take(order),
  })
  #exam: Exam | undefined
  #running = false
  /** Whether the world has stopped, because an assertion failed or another world replaced it. */
  #over = false
  #telling: Promise<unknown> = Promise.resolve()
  /** Serializes all access to the world. */
  #turn: Promise<unknown> = Promise.resolve()

  private constructor(
    around: Surroundings,
    topology: Topology,
    opening: Opening,
    chronicle: Chronicle,
    from: Linked | undefined,
  ) {
    this.#around = around
    this.#topology = topology
    this.#epochMicros = opening.epochMicros
    this.#chronicle = chronicle
    this.#past = new Past(chronicle, this.#soon)
    this.#diagram = new DiagramFeed(chronicle, this.#past.view.objects, this.#soon)
    this.#timing = new Timing(around.wallMillis, chronicle.now, opening.start)
    this.#textSize = opening.branches
      .flatMap(({ inputs }) => inputs)
      .reduce((sum, input) => sum + sizeOfInput(input), 0)
    this.#opening = from
    this.#exam = findExam(opening.branches.flatMap(({ inputs }) => inputs))
  }

  /** Opens a world, or responds with a refusal. `from` is the saved session to restore, if any. */
  static async open(around: Surroundings, opening: Opening, from?: Linked): Promise<Session | undefined> {
    const world = await openWorld(opening, around)
    if ("error" in world) {
      around.answer({ type: "refused", why: because("problem", { problem: world.error }), unopened: true })
      return undefined
    }
    around.answer({
      type: "booted",
      seed: opening.seed,
      epochMicros: opening.epochMicros,
      engine: engineId,
      ...(from ? { until: from.saved.now } : {}),
      kinds: kindFacts(),
    })
    const session = new Session(around, world.topology, opening, world.chronicle, from)
    session.#go()
    return session
  }

  order(order: WorldOrder): void {
    this.#lobby.enter(order)
  }

  /** Queues a request behind the work in progress, and merges consecutive seeks. */
  #take(order: WorldOrder): void {
    const seek = order.type === "seek" && this.#whyNot(order) === undefined ? order : undefined
    if (seek && this.#seek && this.#seek.state !== "obeyed") {
      this.#seek.order = seek
      return
    }
    const waits: Seek | undefined = seek && { order: seek, state: "waits" }
    if (!looks.includes(order.type)) {
      if (seek && this.#seek) this.#seek.state = "given up"
      this.#seek = waits
    }
    void this.#serially(() => this.#obey(waits ? this.#taken(waits) : order))
  }

  /** Marks a seek as running. A seek that directly follows can still cancel it. */
  #taken(waits: Seek): WorldOrder {
    waits.state = "obeyed"
    this.#obeyed = waits
    return waits.order
  }

  /** Stops this world silently, because another one replaces it. */
  close(): void {
    this.#over = true
    this.#lobby.clear()
    void this.#serially(() => {
      this.#diagram.close()
      this.#chronicle.close()
    })
  }

  #serially<T>(action: () => T | Promise<T>): Promise<T | undefined> {
    const done = this.#turn.then(action).catch(this.#fail)
    this.#turn = done
    return done
  }

  #obey(order: WorldOrder): void | Promise<void> {
    const why = this.#whyNot(order)
    if (why) return this.#refuse(why, order)
    switch (order.type) {
      case "frame":
        return this.#frame(order)
      case "pace":
        this.#timing.pace(order.playing, order.speed, this.#chronicle.now)
        return this.#go()
      case "step":
        return this.#step()
      case "skip":
        this.#timing.skip(order.to, this.#chronicle.now)
        return this.#go()
      case "follow":
        this.#timing.follow(order.on, this.#chronicle.now)
        return this.#go()
      case "act":
        return this.#give(
          inputOf(order.action, this.#chronicle.local.kernel.hosts, this.#chronicle.given),
          order.follow ?? false,
          order,
        )
      case "run":
      case "type":
      case "interrupt":
      case "eof":
      case "edited":
      case "downloaded":
        return this.#enter(order)
      case "play":
        return this.#play(order)
      case "until":
        return this.#until(order)
      case "evaluate":
        return this.#around.answer(this.#past.playbill.evaluate(order))
      case "complete":
        return this.#around.answer({
          type: "completed",
          id: order.id,
          ...completeAt(
            this.#chronicle.local.kernel,
            terminalAt(order.host, this.#chronicle.local.kernel.hosts, this.#topology),
            order,
          ),
        })
      case "seek":
        return this.#seekTo(order)
      case "fork":
        return this.#past.fork(order.name)
      case "branch/name":
        return this.#chronicle.rename(order.branch, order.name)
      case "branch/delete":
        return this.#past.remove(order.branch)
      case "record":
        return this.#record()
      case "save":
        return this.#save(order.id)
      case "result":
        return this.#result(order.id)
      case "share":
        return this.#share(order.view)
      case "compare":
        return this.#compare(order)
      case "check":
        return this.#around.answer({
          type: "checked",
          id: order.id,
          ...checkText(order.text, order.files, resourcesIn(this.#chronicle.local.kernel).registry),
        })
      case "peek":
        return this.#around.answer({
          type: "peeked",
          id: order.id,
          ...peekAt(this.#chronicle.local.kernel, order.line),
        })
      case "why":
      case "survey":
        return this.#tell(order)
      default:
        return order satisfies never
    }
  }

  #whyNot(order: WorldOrder): Refusal | undefined {
    return whyNot(order, {
      exam: this.#exam,
      isOver: this.#over,
      isOpening: this.#opening !== undefined,
      textSize: this.#textSize,
      chronicle: this.#chronicle,
    })
  }

  #refuse(refusal: Refusal, order: Order): void {
    for (const answer of refusalAnswers(refusal, order)) this.#around.answer(answer)
  }

  #until(order: Extract<WorldOrder, { type: "until" }>): void {
    const holds = this.#past.playbill.expect(order)
    if (holds) this.#timing.runUntil(holds, order.within, this.#chronicle.now, order.speed)
    return this.#go()
  }

  async #step(): Promise<void> {
    this.#timing.halt(this.#chronicle.now)
    await this.#chronicle.step()
    this.#past.look(false)
  }

  /** Forwards input to a terminal. Input for a command that has ended is dropped, like keys pressed too late. */
  async #enter(order: TerminalOrder): Promise<void> {
    const terminal =
      order.type === "run"
        ? terminalAt(order.host, this.#chronicle.local.kernel.hosts, this.#topology)
        : this.#outbox.terminalOf(order.run)
    if (terminal === undefined)
      return order.type === "run"
        ? this.#refuse({ why: because("console/none", { host: order.host ?? "" }) }, order)
        : undefined
    const input = inputOfOrder(order)
    if ("refused" in input) return this.#refuse({ why: input.refused }, order)
    if (order.type === "run") this.#outbox.expect(order.run, terminal, this.#chronicle.now)
    return this.#give({ to: terminal, body: input }, order.type === "run" && order.follow, order)
  }

  /** Sends an input to the scenario runner. */
  async #play(order: Extract<WorldOrder, { type: "play" }>): Promise<void> {
    // Revealing faults while viewing the past must not fork a branch.
    if (order.input.type === "play/reveal" && this.#chronicle.isHistory) return this.#past.playbill.lift()
    return this.#give(inputOfPlay(order.input, this.#topology), false, order)
  }

  /** Submits an input to the world. A command's output arrives with later frames. */
  async #give(wanted: ReturnType<typeof inputOf>, follow: boolean, order: Order): Promise<void> {
    if ("refused" in wanted) return this.#refuse({ why: wanted.refused, ...nextAfter(order) }, order)
    const input = this.#past.input(wanted.to, wanted.body)
    const { at, body } = input
    this.#exam ??= findExam([input])
    this.#textSize += sizeOfInput({ body })
    // Handle the action even while paused, which advances time by one microsecond.
    while (await this.#chronicle.advance(at, eventsPerLook));
    if (!this.#timing.skips) this.#past.look(true)
    this.#timing.acted(follow && !this.#whyNot({ type: "follow", on: true }), this.#chronicle.now)
  }

  /** Moves to another time, unless a later seek cancels it. Events on the way that were never logged are logged. */
  async #seekTo({ at, beyond, branch = this.#chronicle.branch.id }: Extract<Order, { type: "seek" }>): Promise<void> {
    this.#drain()
    const wanted = async (): Promise<boolean> => {
      await this.#soon()
      return this.#obeyed?.state === "obeyed"
    }
    const reached = await this.#past.seek(at, branch, wanted)
    this.#timing.halt(this.#chronicle.now)
    if (reached === undefined) return
    this.#outbox.abandon()
    const goal = beyond ? at : reached
    if (goal <= this.#chronicle.now) return
    this.#timing.runTo(goal)
    await this.#slice()
    this.#go()
  }

  async #frame({ watch, diagram }: Extract<Order, { type: "frame" }>): Promise<void> {
    const views =
      diagram && !this.#over && (await this.#diagram.take(diagram, this.#around.wallMillis(), this.#timing.runs))
    const {
      hosts,
      gone,
      hops,
      logs,
      traffic,
      outputs: handedOut,
    } = await this.#chronicle.look(this.#past.view.logsOf(watch))
    this.#outbox.add(handedOut)
    const outputs = this.#outbox.take()
    if (outputs.length > 0) this.#around.answer({ type: "output", outputs })
    const changed = this.#past.view.takeChanged(watch)
    const { now, end, eventsHandled, branch } = this.#chronicle
    const objects = [
      ...this.#past.view.takeObjects(watch),
      ...logs.map(({ key, lines }) => ({ key, object: { lines } })),
    ]
    const allGone = [...changed.gone, ...this.#past.view.goneHosts(hosts, gone)]
    const timeline = this.#past.timeline(this.#around.wallMillis())
    const laptop = this.#chronicle.local.kernel.hosts[laptopOf(this.#topology) - 1]
    const play = this.#past.play()
    const reached = this.#timing.awaits ? undefined : this.#past.playbill.reached()
    const frame: Frame = {
      type: "frame",
      now,
      ...this.#timing.shown,
      eventsHandled,
      branch: branch.id,
      end,
      timeline,
      hosts,
      ...changed,
      gone: allGone,
      objects,
      files: this.#files.take(laptop?.disk.view.entries() ?? []),
      hops,
      ...views,
      traffic,
      play,
      ...this.#past.journal.take(),
    }
    this.#around.answer(this.#exam ? redactFrame(this.#exam, frame) : frame)
    // Send this after the frame, because its recipient reads the page's clock.
    if (reached) this.#around.answer(reached)
  }

  /**
   * Collects terminal output from this shard, which runs the control plane and the laptop. Other shards are read once
   * per frame.
   */
  #drain(): void {
    this.#outbox.add(this.#chronicle.local.kernel.takeOutputs())
  }

  async #record(): Promise<void> {
    const hash = await this.#hash()
    this.#around.answer({ type: "recorded", recording: this.#recording(), now: this.#chronicle.now, hash })
  }

  async #save(id: number): Promise<void> {
    // Saving must not advance the world. In the middle of an instant, as after a step, there is no hash yet.
    const { now, nextAt } = this.#chronicle
    this.#around.answer({
      type: "saved",
      id,
      saved: writeSaved(this.#saved(nextAt > now ? await this.#chronicle.hash() : undefined)),
    })
  }

  async #result(id: number): Promise<void> {
    const saved = this.#saved(await this.#hash())
    const result = this.#exam && writeResult(saved, this.#exam.start, this.#past.playbill.view?.points ?? 0)
    this.#around.answer({ type: "result", id, result })
  }

  async #share(view: JsonObject): Promise<void> {
    const link = await encodeLink({ saved: this.#saved(await this.#hash()), view })
    this.#around.answer({ type: "shared", ...(link.ok ? { link: link.value } : { refused: link.error }) })
  }

  #saved(hash: string | undefined): Saved {
    // While a saved world is still being replayed, return its original data.
    if (this.#opening) return this.#opening.saved
    const { branch, now, local, given } = this.#chronicle
    return {
      version: 2,
      engine: engineId,
      seed: this.#topology.seed,
      epochMicros: this.#epochMicros,
      topology: this.#topology as unknown as JsonObject,
      branches: this.#chronicle.saved(),
      branch: branch.id,
      now,
      ...(hash === undefined ? {} : { hash, outcomes: outcomesOf(local.kernel, given) }),
    }
  }

  /** Runs queries that need scratch worlds one at a time, while this world keeps running. */
  #tell(order: Extract<Order, { type: "why" | "survey" }>): void {
    const told = this.#telling.then(async () => {
      if (!this.#over)
        this.#around.answer(
          order.type === "survey"
            ? await this.#past.surveyor.tell(order)
            : { type: "explained", id: order.id, story: await this.#past.historian.tell(order.question) },
        )
    })
    this.#telling = told.catch(this.#fail)
  }

  /**
   * A hash is defined at the end of an instant. A step or a full slice may stop inside one, or leave a shard behind, so
   * finish it first.
   */
  async #hash(): Promise<string> {
    const { now } = this.#chronicle
    if (!this.#over) while (await this.#chronicle.advance(now, eventsPerLook));
    return this.#chronicle.hash()
  }

  async #compare({ id, branch }: Extract<Order, { type: "compare" }>): Promise<void> {
    this.#around.answer({ type: "compared", id, ...(await this.#past.compare(branch)) })
  }

  #recording(): JsonObject {
    const { inputs } = this.#chronicle.branch
    const recording: Recording = {
      version: 1,
      engine: engineId,
      seed: this.#topology.seed,
      epochMicros: this.#epochMicros,
      topology: this.#topology as unknown as JsonObject,
      inputs,
    }
    return recording as unknown as JsonObject
  }

  /** Runs slice after slice while there is a reason to run. */
  #go(): void {
    if (this.#running) return
    this.#running = true
    const turn = (): void => {
      void this.#serially(() => this.#slice()).then((next) => {
        if (next === "more") return this.#around.soon(turn)
        if (next === "rest") return this.#around.later(turn)
        this.#running = false
      })
    }
    this.#around.soon(turn)
  }

  /**
   * Runs for at most {@link sliceMillis}. Returns "more" to continue at once, "rest" if it has caught up with the wall
   * clock, or "done".
   */
  async #slice(): Promise<"more" | "rest" | "done"> {
    const timing = this.#timing
    const start = this.#around.wallMillis()
    for (let wall = start; wall - start < sliceMillis; wall = this.#around.wallMillis()) {
      if (this.#over || !timing.runs) return "done"
      const chain = timing.follows ? await this.#chronicle.chain() : undefined
      const target = timing.target(this.#chronicle.now, chain)
      if (target === undefined) continue
      const there = !(await this.#chronicle.advance(target, eventsPerLook))
      this.#drain()
      const seen = this.#past.look(there)
      if (this.#past.playbill.pauses()) timing.halt(this.#chronicle.now)
      const { skips } = timing
      const missed = timing.arrived(this.#chronicle.now, there, seen)
      if (missed) this.#past.journal.add(this.#chronicle.now, [nothingCame(missed)])
      if (this.#opening && !timing.skips) await this.#opened(this.#opening)
      if (skips && !timing.skips) this.#around.answer({ type: "arrived" })
      // A followed chain continues at once after its next event. Otherwise wait for the wall clock.
      if (there && !skips && target !== chain?.at) return "rest"
    }
    return "more"
  }

  /** Reports that the replay has reached the saved time, and whether its history matches. */
  async #opened({ saved: { engine, hash, outcomes }, view }: Linked): Promise<void> {
    this.#opening = undefined
    const { local, given } = this.#chronicle
    const same = hash === undefined ? undefined : hash === (await this.#chronicle.hash())
    this.#around.answer({
      type: "opened",
      engine,
      same,
      ...(outcomes && !same ? { differences: compareOutcomes(outcomes, local.kernel, given) } : {}),
      view,
    })
  }

  readonly #soon = (): Promise<void> => new Promise((resolve) => this.#around.soon(resolve))

  readonly #fail = (error: unknown): undefined => {
    this.#over = true
    const { now, eventsHandled } = this.#chronicle
    this.#timing.halt(now)
    this.#around.answer({
      type: "failed",
      message: String(error),
      seed: this.#topology.seed,
      eventsHandled,
      recording: this.#recording(),
      now: now as Micros,
    })
  }
}
