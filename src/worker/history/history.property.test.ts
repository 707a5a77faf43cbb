import * as fc from "fast-check"
import { describe, expect, it } from "vitest"
import { seconds, type Micros } from "../../core/base/time.ts"
import { engineId, replay } from "../../world/cluster/cluster.ts"
import { laptopOf } from "../../world/cluster/hosts.ts"
import { defaultTopology, type Topology } from "../../world/cluster/topology.ts"
import type { Input } from "../../core/sim/recording.ts"
import { actorId, type ActorId, type Body, type HostId } from "../../core/sim/types.ts"
import type { TerminalInput } from "../../machine/shell/terminal.ts"
import type { History } from "./history.ts"
import { openHistory, runTo } from "../fixtures/history.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import { web } from "../fixtures/web.ts"
import { caseCount } from "../../dev/testing/case-count.ts"

const topology: Topology = { ...defaultTopology, nodes: 3, seed: 7 }
/**
 * The test's timeout. Each generated session simulates minutes and then replays every branch, which takes seconds of
 * CPU time, and longer on a busy machine.
 */
const timeoutMillis = 300_000

/** A learner's action. `by` (0 to 999) selects its target or amount. */
interface LearnerAction {
  readonly type: "run" | "line" | "fault" | "seek" | "fork" | "switch" | "step" | "reopen" | "scratch"
  readonly by: number
}
const actions = fc.array(
  fc.record({
    type: fc.constantFrom<LearnerAction["type"]>(
      "run",
      "run",
      "line",
      "line",
      "fault",
      "seek",
      "seek",
      "fork",
      "switch",
      "step",
      "reopen",
      "scratch",
    ),
    by: fc.integer({ min: 0, max: 999 }),
  }),
  { minLength: 6, maxLength: 16 },
)

const laptop = actorId(laptopOf(topology), 1)
const faults = [
  "host/crash",
  "host/hang",
  "host/resume",
  "host/restart",
  "process/kill",
  "process/hang",
  "process/resume",
]

const lines = [
  { line: "kubectl apply -f -", stdin: web },
  { line: "kubectl scale deployment web --replicas=2" },
  { line: "kubectl delete pods --all --wait=false" },
]

function inputOf({ type, by }: LearnerAction, run: number): [ActorId, Body] {
  if (type === "line") return [laptop, { type: "terminal/line", run: String(run), ...lines[by % 3] } as TerminalInput]
  if (by % 5 === 0)
    return [
      0 as ActorId,
      {
        type: "net/rule",
        rule: { id: "cut", from: [`node-${1 + (by % 3)}`], to: ["*"], effect: { type: "partition" } },
      },
    ]
  return [actorId((2 + (by % 3)) as HostId, 0), { type: faults[by % faults.length], process: "kubelet" } as Body]
}

const freshReplayHash = (inputs: readonly Input[], until: Micros): string => {
  const world = replay(
    {
      version: 1,
      engine: engineId,
      seed: topology.seed,
      epochMicros,
      topology,
      inputs,
    },
    until,
  )
  return "error" in world ? world.error : world.hash()
}

/** A session, with a model of the inputs that each branch should have. */
class ModelSession {
  readonly expectedInputs = new Map<number, readonly Input[]>([[1, []]])
  history: History
  readonly #shards: 1 | 2

  constructor(history: History, shards: 1 | 2) {
    this.history = history
    this.#shards = shards
  }

  async do(action: LearnerAction, run: number): Promise<void> {
    const { history } = this
    const { branch, branches, now } = history
    switch (action.type) {
      case "run":
        return runTo(history, (now + action.by * 30_000) as Micros, 1 + (action.by % 300))
      case "step":
        for (let i = 0; i < action.by % 50; i++) await history.step()
        return
      case "line":
      case "fault":
        return this.#submit(action, run)
      case "seek":
        await history.seek(Math.round((history.end * action.by) / 999) as Micros)
        return
      case "switch": {
        const other = branches[action.by % branches.length] ?? branch
        await history.seek(Math.round((other.end * action.by) / 999) as Micros, other.id)
        return
      }
      case "fork":
        return this.#noteFork(history.fork().id, branch.id)
      case "reopen":
        return this.#reopen()
      default:
        return this.#scratch(action.by)
    }
  }

  async #submit(action: LearnerAction, run: number): Promise<void> {
    const { history } = this
    const before = history.branch.id
    const input = history.input(...inputOf(action, run))
    if (history.branch.id !== before) this.#noteFork(history.branch.id, before)
    this.expectedInputs.set(history.branch.id, [...(this.expectedInputs.get(history.branch.id) ?? []), input])
    await runTo(history, input.at)
  }

  #noteFork(branch: number, parent: number): void {
    this.expectedInputs.set(
      branch,
      (this.expectedInputs.get(parent) ?? []).filter(({ at }) => at <= this.history.now),
    )
  }

  async #reopen(): Promise<void> {
    const { now, branch } = this.history
    await runTo(this.history, now)
    const hash = await this.history.hash()
    const saved = JSON.parse(JSON.stringify(this.history.saved())) as ReturnType<History["saved"]>
    this.history.close()
    this.history = await openHistory(topology, this.#shards, saved, branch.id)
    await this.history.seek(now)
    expect(await this.history.hash()).toBe(hash)
  }

  /**
   * Crashes a host in a temporary copy of the simulation (a scratch world), and checks that the original is unaffected.
   */
  async #scratch(by: number): Promise<void> {
    const { history } = this
    const { now, branch, end } = history
    const hash = await history.hash()
    const scratch = await history.scratch(branch.id, Math.round((end * by) / 999) as Micros, () => Promise.resolve())
    scratch.input(actorId(2 as HostId, 0), { type: "host/crash" })
    while (await scratch.advance((scratch.now + seconds(5)) as Micros, 1_000));
    scratch.close()
    expect([history.now, history.branch, await history.hash()]).toEqual([now, branch, hash])
  }
}

describe("a simulation's history", () => {
  it.each([1, 2] as const)(
    "matches a fresh replay of every branch after any mix of runs, inputs, seeks, forks and saves (%i shards) @medium",
    async (shards) => {
      await fc.assert(
        fc.asyncProperty(actions, async (list) => {
          const session = new ModelSession(await openHistory(topology, shards), shards)
          await runTo(session.history, seconds(20))
          for (const [i, action] of list.entries()) await session.do(action, i)
          const { history } = session
          for (const { id, inputs, end } of history.branches) {
            await history.seek(end, id)
            expect(inputs).toEqual(session.expectedInputs.get(id))
            expect(await history.hash(), `branch ${id}`).toBe(freshReplayHash(inputs, end))
          }
          history.close()
        }),
        { numRuns: caseCount(8, 2, 1) },
      )
    },
    timeoutMillis,
  )
})
