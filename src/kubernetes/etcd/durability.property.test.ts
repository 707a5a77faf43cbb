import * as fc from "fast-check"
import { expect, test } from "vitest"
import { type Micros, millis, seconds } from "../../core/base/time.ts"
import type { Packet } from "../../machine/net/sockets.ts"
import { EtcdWorld } from "../../dev/testing/etcd.ts"
import type { Change, KeyValue, Revision } from "./key-value.ts"
import type { EtcdRequest, EtcdResponses, WatchMessage } from "./protocol.ts"

const fsync = millis(1)
const prefix = { key: "/", rangeEnd: "0" }

/** A transaction that writes `/write/n` and also updates a shared key. */
const write = (n: number): EtcdRequest => ({
  type: "txn",
  compare: [],
  success: [
    { type: "put", key: `/write/${String(n).padStart(4, "0")}`, value: n },
    { type: "put", key: "/shared", value: n },
  ],
  failure: [],
})
const writeOf = ({ key }: KeyValue): number => Number(key.slice("/write/".length))
const isWrite = ({ kv }: Change): boolean => kv.key.startsWith("/write/")

const step = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({
      do: fc.constant("write" as const),
      burst: fc.integer({ min: 1, max: 4 }),
      gap: fc.nat(1_500),
    }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("compact" as const) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("watch" as const) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("kill" as const), after: fc.nat(2_500), down: fc.boolean() }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("crash" as const), after: fc.nat(2_500), down: fc.boolean() }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("hang" as const), after: fc.nat(2_500) }) },
)
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never

/** Runs writes and faults against one member, and records what clients observed. */
class FaultRun {
  readonly arrivals = new Map<number, Micros>()
  readonly crashes: Micros[] = []
  readonly writes: number[] = []
  readonly watches: { n: number; from: Revision }[] = []
  readonly world: EtcdWorld
  #at: number

  constructor(seed: number) {
    const observer = {
      handled: ({ at, body }: { at: Micros; body: object }, actor: string) => {
        const { frame } = body as Packet
        if (actor === "etcd" && frame?.type === "request") this.arrive(frame.payload as EtcdRequest, at)
      },
    }
    this.world = new EtcdWorld({ seed, snapshotCount: 5, fsyncMicros: fsync, observer })
    this.#at = this.world.world.now
  }

  arrive(request: EtcdRequest, at: Micros): void {
    const first = request.type === "txn" ? request.success[0] : undefined
    if (first?.type === "put") this.arrivals.set(first.value as number, at)
  }

  /** Runs or schedules a step, at a simulated time after that of the previous step. */
  run(step: Step): void {
    const { world } = this
    const after = (micros: number): Micros => (this.#at = Math.max(this.#at, world.world.now) + 1 + micros) as Micros
    switch (step.do) {
      case "write":
        for (let i = 0; i < step.burst; i++)
          this.writes.push(this.send((n) => write(n), after(i === 0 ? step.gap : 100)))
        return
      case "compact":
        world.world.run(after(0))
        return void this.send(() => ({ type: "compact", revision: this.seen() }), after(1))
      case "watch":
        return this.watch()
      case "kill":
        world.fault("process/kill", after(step.after))
        return step.down ? this.settle() : undefined
      case "crash": {
        const at = after(step.after)
        this.crashes.push(at)
        world.fault("host/crash", at)
        world.fault("host/restart", after(step.down ? 3_000_000 : 100))
        return step.down ? this.settle() : undefined
      }
      case "hang":
        world.fault("process/hang", after(step.after))
        world.fault("process/resume", after(1_700))
    }
  }

  send(request: (n: number) => EtcdRequest, at: Micros): number {
    const n = this.world.nextRequest
    this.world.send(request(n), at)
    return n
  }

  /** Runs the simulation until four seconds after the last step, which is long enough for the member to restart. */
  settle(): void {
    this.world.world.run((this.#at + seconds(4)) as Micros)
  }

  /** Reopens the watch after the last revision seen, as a client does after a break. */
  watch(): void {
    this.settle()
    const from = (this.seen() + 1) as Revision
    const n = this.send(
      () => ({ type: "watch", ...prefix, prevKv: true, startRevision: from }),
      (this.world.world.now + 1) as Micros,
    )
    this.watches.push({ n, from })
    this.settle()
  }

  /** The changes that watches delivered. Each watch counts only up to the start of the next. */
  watchedChanges(): Change[] {
    return this.watches.flatMap(({ n, from }, i) => {
      const until = this.watches[i + 1]?.from ?? Infinity
      const events = this.world.messages(n).flatMap((message: WatchMessage) => message.events)
      for (const { kv } of events) expect(kv.modRevision).toBeGreaterThanOrEqual(from)
      return events.filter(({ kv }) => kv.modRevision < until)
    })
  }

  /** The highest revision up to which the watches, taken together, have delivered every change. */
  seen(): Revision {
    const last = this.watches.at(-1)
    if (!last) return 1 as Revision
    return Math.max(last.from - 1, ...this.world.messages(last.n).map(({ header }) => header.revision)) as Revision
  }

  acknowledged(): Map<number, Revision> {
    const answers = this.writes.map(
      (n) => [n, this.world.responseTo(n) as EtcdResponses["txn"] | { error: string } | undefined] as const,
    )
    return new Map(
      answers.flatMap(([n, answer]) => (answer && "succeeded" in answer ? [[n, answer.header.revision] as const] : [])),
    )
  }

  /** The writes that arrived at most one fsync's duration before a host crash, and so cannot have reached the disk. */
  unsynced(): number[] {
    return [...this.arrivals]
      .filter(([, at]) => this.crashes.some((crash) => at < crash && crash <= at + fsync))
      .map(([n]) => n)
  }
}

const plans = fc.record({ seed: fc.nat(1_000), steps: fc.array(step, { minLength: 3, maxLength: 40, size: "max" }) })

function runPlan({ seed, steps }: { seed: number; steps: readonly Step[] }): FaultRun {
  const faultRun = new FaultRun(seed)
  faultRun.watch()
  for (const one of steps) faultRun.run(one)
  // Wait 90 s, which is long enough for clients to detect connections that a crash has broken.
  faultRun.world.run(90)
  faultRun.watch()
  return faultRun
}

test("after kills, hangs and crashes, every acknowledged write exists once and no unsynced write exists @medium", async () => {
  await fc.assert(
    fc.property(plans, (plan) => {
      const faultRun = runPlan(plan)
      const { kvs } = faultRun.world.request({ type: "range", ...prefix }) as EtcdResponses["range"]
      const stored = new Map(kvs.filter(({ key }) => key !== "/shared").map((kv) => [writeOf(kv), kv]))

      const acknowledged = faultRun.acknowledged()
      for (const [n, revision] of acknowledged)
        expect(stored.get(n)).toMatchObject({ value: n, modRevision: revision, version: 1 })
      for (const n of faultRun.unsynced()) {
        expect(stored.has(n)).toBe(false)
        expect(acknowledged.has(n)).toBe(false)
      }
      // Transactions are atomic: the shared key has one version per write, and the value of the last.
      const shared = kvs.find(({ key }) => key === "/shared")
      const inOrder = [...stored.values()].sort((a, b) => a.modRevision - b.modRevision)
      expect(shared?.version ?? 0).toBe(stored.size)
      expect(shared?.value).toBe(inOrder.at(-1)?.value)
      // Watches delivered every write exactly once, and none that was later lost.
      const shown = faultRun.watchedChanges()
      expect(shown.filter(isWrite).map(({ kv }) => writeOf(kv))).toEqual(inOrder.map(writeOf))
      expect(shown.filter((change) => !isWrite(change)).length).toBe(stored.size)
    }),
    { numRuns: 300 },
  )
})

test("a simulation resumed from a checkpoint produces the same events as an uninterrupted one", async () => {
  await fc.assert(
    fc.property(plans, fc.nat(100), (plan, percent) => {
      const whole = runPlan(plan).world.world
      const again = new FaultRun(plan.seed)
      const { world } = again.world
      const inputs = whole.inputs
      world.addInputs(inputs)
      world.run(((whole.now * percent) / 100) as Micros)
      const checkpoint = world.checkpoint()
      const fork = again.world.fork(checkpoint)
      for (const branch of [world, fork]) {
        branch.run(whole.now)
        expect(branch.hash()).toBe(whole.hash())
      }
    }),
    { numRuns: 30 },
  )
})
