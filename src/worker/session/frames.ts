import { equalJson, type Json } from "../../core/base/json.ts"
import { laptopOf } from "../../world/cluster/hosts.ts"
import { isInScenarioPast } from "../history/scenario-runs.ts"
import { withoutExpressions } from "../knowledge/filter.ts"
import { listingsIn } from "../knowledge/sightings.ts"
import type { RunPolicy } from "../protocol/policy.ts"
import type { Frame } from "../protocol/protocol.ts"
import { BrowserFeed } from "../views/browser-feed.ts"
import { CallNoteFeed } from "../views/calls/call-note-feed.ts"
import { DiagramFeed } from "../views/diagram-feed.ts"
import { FileFeed } from "../views/file-feed.ts"
import { redactFrame } from "./exam-mode.ts"
import type { PastCommands } from "./past-commands/past-commands.ts"
import type { RequestOf } from "./request-categories.ts"
import type { SessionState } from "./session-state.ts"
import { ChangeAnnouncer } from "./change-announcer.ts"

/** Produces frames, the updates that the page draws. Each holds what has changed since the one before. */
export class Frames {
  readonly announcer: ChangeAnnouncer
  readonly #state: SessionState
  readonly #pastCommands: PastCommands
  readonly #diagram: DiagramFeed
  readonly #browser = new BrowserFeed()
  readonly #callNote: CallNoteFeed
  readonly #files = new FileFeed()
  #sentPolicy: RunPolicy | undefined

  constructor(state: SessionState, pastCommands: PastCommands) {
    this.#pastCommands = pastCommands
    this.announcer = new ChangeAnnouncer(state)
    this.#state = state
    this.#callNote = new CallNoteFeed(state.observed.view.objects)
    this.#diagram = new DiagramFeed(
      state.history,
      state.observed.view.objects,
      state.observed.eventFeed,
      state.soon,
      (kernel) => (state.exam ? undefined : state.observed.scenarioRuns.viewIn(kernel)),
    )
  }

  close(): void {
    this.#diagram.close()
  }

  async send({ watch, diagram }: RequestOf<"frame">): Promise<void> {
    const { env, topology, history, observed, timing, knowledge, outbox } = this.#state
    if (!this.#state.isStopped) await this.#pastCommands.catchUp()
    const { policy } = this.#state
    if (knowledge.isNewLevel(policy.level)) {
      observed.resendAll()
      this.#diagram.resendAll(policy.level === "Everything")
    }
    if (policy.level === "Commands")
      knowledge.note([...listingsIn(history.local.kernel).flat(), ...this.#pastCommands.listings])
    // Views are computed at intervals, so one from a scenario's past would still show when it opens.
    const skipsPast = timing.isAwaitingCondition && timing.isSkipping && isInScenarioPast(history.local.kernel)
    // An exam can have alerts without a diagram.
    const request = diagram ?? (observed.scenarioRuns.view?.alerts && { parts: [], hiddenNamespaces: [] })
    const allowed = request && !skipsPast ? knowledge.diagramRequest(request, policy) : undefined
    const speed = timing.isSkipping ? 0 : Math.max(1, timing.playback.actualSpeed)
    const views =
      allowed &&
      !this.#state.isStopped &&
      (await this.#diagram.take(allowed, env.wallMillis(), timing.isRunning, speed))
    const {
      hosts,
      gone,
      hops,
      logs,
      traffic,
      outputs: worldOutputs,
    } = await history.takeUpdates(observed.view.logsOf(watch))
    outbox.add(worldOutputs)
    const outputs = outbox.take()
    if (outputs.length > 0) env.respond({ type: "output", outputs })
    const changed = observed.view.takeChanged(watch)
    const { now, end, eventsHandled, branch } = history
    const objects = [...observed.view.takeObjects(watch), ...logs.map(({ key, lines }) => ({ key, object: { lines } }))]
    const allGone = [...changed.gone, ...observed.view.goneHosts(hosts, gone)]
    const timeline = observed.timeline(env.wallMillis())
    const laptop = history.local.kernel.hosts[laptopOf(topology) - 1]
    const run = observed.takeScenarioRun()
    const scenarioRun = run && policy.expressions === "none" ? withoutExpressions(run) : run
    const reached = timing.isAwaitingCondition ? undefined : observed.scenarioRuns.reached()
    const frame: Frame = {
      type: "frame",
      now,
      ...timing.playback,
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
      scenarioRun,
      requests: this.#state.requestsStatus,
      ...observed.eventFeed.take(),
    }
    const known = knowledge.filter(frame, history.local.kernel, {
      policy,
      request: diagram && { ...diagram, withoutCauses: !policy.can.seeCauses },
      unrecorded: history.isInPast ? this.#pastCommands.listings : [],
    })
    const browser = this.#browser.take(history.local.kernel, policy.can.seeInternals)
    const isNewPolicy = !equalJson(asJson(policy), asJson(this.#sentPolicy))
    this.#sentPolicy = policy
    const isIdle = this.announcer.watchAfter(frame, watch)
    env.respond({
      ...(this.#state.exam ? redactFrame(this.#state.exam, known) : known),
      ...browser,
      ...this.#callNote.take({ kernel: history.local.kernel, topology, can: policy.can, wallMillis: env.wallMillis() }),
      ...(isNewPolicy && { policy }),
      ...(isIdle && { isIdle }),
    })
    // Send the result of an `until` request after the frame, because the code that receives it reads the page's clock.
    if (reached) env.respond(reached)
  }
}

const asJson = (policy: RunPolicy | undefined): Json => (policy ?? null) as unknown as Json
