import * as fc from "fast-check"
import { describe, expect, test } from "vitest"
import type { Json } from "../../core/base/json.ts"
import { type Micros, millis } from "../../core/base/time.ts"
import { isPacket } from "../../machine/net/sockets.ts"
import type { Body, Program } from "../../core/sim/types.ts"
import { caseCount } from "../../dev/testing/case-count.ts"
import { EtcdWorld, put } from "../../dev/testing/etcd.ts"
import { isLinearizable, type Operation } from "../../dev/testing/linearizability.ts"
import { etcd } from "./etcd.ts"
import type { MemberState } from "./member.ts"
import type { Membership } from "./membership.ts"
import type { EtcdFailure, EtcdRequest, EtcdResponses } from "./protocol.ts"

const founders = 3
const machines = 5
const key = "/register"

const step = fc.record({
  action: fc.oneof(
    { weight: 14, arbitrary: fc.constantFrom("read", "write", "swap") },
    { weight: 3, arbitrary: fc.constantFrom("crash", "kill", "restart", "heal") },
    { weight: 2, arbitrary: fc.constantFrom("isolate leader", "isolate leader and learners", "isolate") },
    { weight: 4, arbitrary: fc.constantFrom("add learner", "add learner", "add voter", "promote", "remove") },
  ),
  machine: fc.integer({ min: 1, max: machines }),
  gap: fc.constantFrom(0, 1, 5, 40, 150, 600).map(millis),
})
const plans = fc.record({
  seed: fc.nat(10_000),
  fsyncMicros: fc.constantFrom(1, 30).map(millis),
  steps: fc.array(step, { minLength: 100, maxLength: 100 }),
})
type Plan = typeof plans extends fc.Arbitrary<infer T> ? T : never

interface Call {
  readonly n: number
  readonly start: number
  readonly expects?: number
  readonly writes?: number
}

const machineOf = (peerUrl: string): number => Number(/(\d+):2380$/.exec(peerUrl)?.[1])
const peerUrlOf = (machine: number): string => `https://10.0.0.${machine}:2380`

/** Runs a fault sequence against a cluster of `program`. Returns the clients' history and the final membership. */
function play({ seed, fsyncMicros, steps }: Plan, program: Program<MemberState>) {
  let membership: Membership = { members: [], removed: [] }
  // The spare machines keep trying to start, with the flags that `member add` would have printed.
  const start: Program<MemberState>["start"] = (context, config) => {
    const isSpare = context.host > founders
    const members = membership.members.map((each) =>
      machineOf(each.peerUrl) === context.host ? { ...each, name: context.hostName } : each,
    )
    const isAdded = members.some(({ name }) => name === context.hostName)
    const joining = { initialState: "existing", initialMembers: isAdded ? members : "not a member yet" }
    return program.start(context, { ...(config as object), ...(isSpare ? joining : {}) } as Json)
  }
  const world = new EtcdWorld({
    seed,
    members: machines,
    founders,
    fsyncMicros,
    snapshotCount: 5,
    program: { ...program, start },
  })
  world.run(1)
  const calls: Call[] = []
  const everLearners = new Set<string>()
  let lastWritten = 0
  const ask = (machine: number, request: EtcdRequest, call: Pick<Call, "expects" | "writes">): void =>
    void calls.push({ n: world.send(request, undefined, machine), start: world.world.now, ...call })
  for (const { action, machine, gap } of steps) {
    world.world.run((world.world.now + 1 + gap) as Micros)
    const [farthest] = world.states.toSorted((a, b) => b.applied - a.applied)
    membership = farthest?.group.membership ?? membership
    const { members } = membership
    const member = members[machine % members.length]
    const through = machineOf(member?.peerUrl ?? peerUrlOf(1))
    const leader = members.filter(({ id }) => id === farthest?.leader).map(({ peerUrl }) => machineOf(peerUrl))
    const learners = members.filter(({ learner }) => learner)
    for (const { id } of learners) everLearners.add(id)
    const change = (request: EtcdRequest): void => void world.send(request, undefined, leader[0] ?? through)
    if (action === "read") ask(through, { type: "range", key }, {})
    else if (action === "write") ask(through, put(key, ++lastWritten), { writes: lastWritten })
    else if (action === "swap")
      ask(through, swap(lastWritten, lastWritten + 1), { expects: lastWritten, writes: ++lastWritten })
    else if (action === "crash") world.fault("host/crash", undefined, through)
    else if (action === "kill") world.fault("process/kill", undefined, through)
    else if (action === "restart")
      for (let each = 1; each <= machines; each++) world.fault("host/start", undefined, each)
    else if (action === "heal") world.cut([])
    else if (action === "isolate") world.cut([through])
    else if (action === "isolate leader") world.cut(leader)
    else if (action === "isolate leader and learners")
      world.cut([...leader, ...learners.map(({ peerUrl }) => machineOf(peerUrl))])
    else if (action === "promote") change({ type: "member/promote", id: learners[0]?.id ?? "" })
    else if (action === "remove") change({ type: "member/remove", id: member?.id ?? "" })
    else
      change({
        type: "member/add",
        peerUrl: peerUrlOf(founders + 1 + (machine % 2)),
        learner: action === "add learner",
      })
  }
  // Once the faults are over, every member is read, which shows what was lost.
  world.cut([])
  for (let each = 1; each <= machines; each++) world.fault("host/start", undefined, each)
  for (let round = 0; round < 2; round++) {
    world.run(4)
    for (let each = 1; each <= machines; each++) ask(each, { type: "range", key }, {})
  }
  world.run(1)
  const answers = new Map(world.received.filter(({ what }) => what === "answer").map((got) => [got.n, got]))
  return { history: calls.map((call) => operationOf(call, answers.get(call.n))), membership, everLearners }
}

const swap = (operand: number, value: number): EtcdRequest => ({
  type: "txn",
  compare: [{ key, target: "value", result: "=", operand }],
  success: [{ type: "put", key, value }],
  failure: [{ type: "range", key }],
})

function operationOf({ start, expects, writes }: Call, got: { at: number; value: unknown } | undefined): Operation {
  const answer = got?.value as EtcdResponses["range" | "txn"] | EtcdFailure | undefined
  const effect = { ...(expects === undefined ? {} : { sees: expects }), ...(writes === undefined ? {} : { writes }) }
  if (!got || !answer || "error" in answer) return { start, end: Infinity, ...effect }
  const read = "kvs" in answer ? answer : answer.responses.find((response) => response.type === "range")
  return { start, end: got.at, ...(read ? { sees: (read.kvs[0]?.value ?? null) as number | null } : effect) }
}

test("reads, writes and swaps are linearizable under crashes, partitions and membership changes @medium", async () => {
  const reached = { answered: 0, promotions: 0, addedVoters: 0, removals: 0 }
  await fc.assert(
    fc.property(plans, (plan) => {
      const { history, membership, everLearners } = play(plan, etcd)
      const joined = membership.members.filter(({ peerUrl, name }) => machineOf(peerUrl) > founders && name !== "")
      reached.answered += history.filter(({ end }) => end < Infinity).length
      reached.promotions += joined.filter(({ id, learner }) => !learner && everLearners.has(id)).length
      reached.addedVoters += joined.filter(({ id }) => !everLearners.has(id)).length
      reached.removals += membership.removed.length
      expect(isLinearizable(history)).toBe(true)
    }),
    { numRuns: caseCount(1_000, 40), seed: 1, endOnFailure: true },
  )
  for (const [what, count] of Object.entries(reached)) expect(count, what).toBeGreaterThan(0)
})

describe("the check catches a planted bug:", () => {
  /** Wraps etcd to tamper with its state or input before each event. */
  const before = (tamper: (state: MemberState, body: Body) => Body | void): Program<MemberState> => ({
    ...etcd,
    handle: (state, body, context) => etcd.handle(state, tamper(state, body) ?? body, context),
  })
  const bugs: Readonly<Record<string, Program<MemberState>>> = {
    "members answer reads from their own store": before((_, body) => {
      if (!isPacket(body) || body.frame.type !== "request") return body
      const payload = body.frame.payload as EtcdRequest
      return payload.type === "range"
        ? { ...body, frame: { ...body.frame, payload: { ...payload, serializable: true } } }
        : body
    }),
    "the leader commits without a quorum": before(({ group, synced, leader, id }) => {
      if (leader === id) group.commit = Math.max(group.commit, synced)
    }),
    "learners count towards the quorum": before(({ group }) => {
      for (const [id, progress] of group.progress.clone().entries())
        if (progress.learner) group.progress.set(id, Object.freeze({ ...progress, learner: false }))
    }),
    "a restarted member skips the writes in its log": {
      ...etcd,
      start(context, config) {
        const state = etcd.start(context, config)
        for (const pending of state.pending.values())
          if (pending.entry.proposal?.type === "txn")
            state.pending.set(pending.entry.index, {
              ...pending,
              entry: Object.freeze({ ...pending.entry, proposal: null }),
            })
        return state
      },
    },
  }
  test.each(Object.entries(bugs))("%s @medium", async (_name, program) => {
    const drawn = await fc.sample(plans, { numRuns: 200, seed: 1 })
    const found = drawn.findIndex((plan) => !isLinearizable(play(plan, program).history))
    expect(found).not.toBe(-1)
  })
})

test("the checker accepts overlapping and unanswered operations, and refuses a read that goes back in time", () => {
  const write = (writes: number, start: number, end: number): Operation => ({ start, end, writes })
  const read = (sees: number | null, start: number, end: number): Operation => ({ start, end, sees })
  expect(isLinearizable([write(1, 0, 9), read(null, 1, 2), read(1, 3, 4)])).toBe(true)
  expect(isLinearizable([write(1, 0, 9), read(1, 1, 2), read(null, 3, 4)])).toBe(false)
  expect(isLinearizable([write(1, 0, Infinity), write(2, 1, 2), read(2, 3, 4), read(1, 5, 6)])).toBe(true)
  expect(isLinearizable([read(1, 0, 1), write(1, 2, Infinity)])).toBe(false)
})
