// What commands in the past add to the recording. They run in copies of one cluster, and the session is a test double.
import { beforeAll, expect, test, vi } from "vitest"
import { plus, seconds } from "../../../core/base/time.ts"
import type { ActorId } from "../../../core/sim/types.ts"
import type { TerminalInput } from "../../../machine/shell/terminal.ts"
import { boot, type HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { terminalAt } from "../../../world/cluster/hosts.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import type { SessionState } from "../session-state.ts"
import { Outbox } from "../terminal-output.ts"
import { PastCommands } from "./past-commands.ts"

let cluster: HeadlessCluster

beforeAll(() => {
  cluster = boot({ ...defaultTopology, nodes: 1 })
})

const request = (line: string, shell = "tab") => ({ type: "run", run: line, line, shell, follow: false }) as const

function open(overrides: Partial<Record<keyof SessionState, unknown>> = {}) {
  const { kernel, topology } = cluster
  const recorded: string[] = []
  const history = { isInPast: true, now: kernel.now, local: { kernel }, branch: { id: 1, inputs: [] } }
  const outbox = new Outbox()
  const input = (_: ActorId, body: TerminalInput) => {
    recorded.push(body.type === "terminal/line" ? body.line : `${body.type} ${body.run}`)
    return { at: history.now, body }
  }
  const past = new PastCommands({
    history,
    topology,
    outbox,
    env: { respond: () => {} },
    observed: { input, poll: () => {} },
    timing: { acted: () => {} },
    soon: async () => {},
    advanceTo: async () => {},
    drain: () => {},
    whyNot: () => undefined,
    ...overrides,
  } as unknown as SessionState)
  const type = async (...lines: readonly string[]) => {
    for (const line of lines) await past.enter(request(line))
  }
  return { past, history, outbox, recorded, type }
}

test.each([
  [{}, true],
  [{ history: { isInPast: false } }, false],
  [{ history: { isInPast: true, local: { kernel: { setup: { owns: {} } } } } }, false],
  [{ exam: {} }, false],
  [{ runs: "lesson" }, false],
  [{ isOpening: true }, false],
  [{ isStopped: true }, false],
])("in a session with %j, a command runs in a copy: %s", (state, usesCopy) => {
  expect(open(state).past.takes(request("pwd"))).toBe(usesCopy)
})

test("a read is not recorded, and its output and listing have the time of the copy", async () => {
  const { past, history, outbox, recorded, type } = open()
  await type("kubectl get nodes")
  expect(outbox.take().at(-1)).toMatchObject({ type: "terminal/end", exit: 0, copiedAt: history.now })
  expect(past.listings).toMatchObject([{ at: history.now }])
  expect(recorded).toEqual([])
})

test("all changes to the shell are recorded once, before its first write", async () => {
  const { recorded, type } = open()
  await type("cd /tmp", "export A=1", "B=$A", "touch a", "touch b")
  expect(recorded).toEqual(["cd '/tmp'; export A='1'; B='1'", "touch a", "touch b"])
})

test("a later export and a function last, and the export reaches the branch", async () => {
  const { outbox, recorded, type } = open()
  await type("A=1", "export A", "f() { printenv A; }", "f")
  expect(outbox.printed).toBe("1\n")
  await type("touch a")
  expect(recorded).toEqual(["export A='1'", "touch a"])
})

test("a shell forgets what is unset", async () => {
  const { outbox, type } = open()
  await type("export A=1", "unset A", "echo [$A]")
  expect(outbox.printed).toBe("[]\n")
})

test("changes that were undone, or made in another tab, are not recorded", async () => {
  const { past, recorded, type } = open()
  await past.enter(request("B=1", "other"))
  await type("A=1", "unset A", "touch a")
  expect(recorded).toEqual(["touch a"])
})

test.each([
  ["in the present", { isInPast: false }],
  ["on another branch", { branch: { id: 2, inputs: [] } }],
])("%s, a running command is recorded, and an idle shell loses its changes", async (_, place) => {
  const { past, history, recorded, type } = open()
  await type("A=1")
  await past.enter(request("sleep 100", "other"))
  Object.assign(history, place)
  await past.catchUp()
  history.isInPast = true
  await type("touch a")
  expect(recorded).toEqual(["sleep 100", "touch a"])
})

test("a running command follows the clock until the user moves to another time", async () => {
  const { past, history, outbox, type } = open()
  const play = async () => {
    history.now = plus(history.now, seconds(3))
    await past.catchUp()
    return outbox.printed
  }
  await type("echo a; sleep 2; echo b; sleep 2; echo c")
  expect(outbox.printed).toBe("a\n")
  expect(await play()).toBe("a\nb\n")
  past.abandon()
  expect(await play()).toBe("a\nb\n")
})

test("a refused write records nothing, and the shell keeps its changes", async () => {
  const [refusal, refuse] = [{ next: "present" }, vi.fn<SessionState["refuse"]>()]
  const { outbox, recorded, type } = open({ whyNot: () => refusal, refuse })
  await type("A=1", "touch a", "echo $A")
  expect(refuse.mock.calls).toEqual([[refusal, request("touch a")]])
  expect([recorded, outbox.printed]).toEqual([[], "1\n"])
})

test("the interrupt of a recorded command waits for a write, unless the user returns to that command", async () => {
  const { past, history, outbox, recorded, type } = open()
  for (const run of ["left", "resumed"]) {
    outbox.expect(run, 1 as ActorId, history.now)
    await past.enter({ type: "interrupt", run })
  }
  past.spare("resumed")
  await type("pwd")
  expect(recorded).toEqual([])
  await type("touch a")
  expect(recorded).toEqual(["terminal/interrupt left", "touch a"])
})

test("a line without a shell does not run in a copy, and input goes there only for a command that does", async () => {
  const { past, type } = open()
  await type("cat")
  expect(past.takes({ type: "run", run: "a", line: "pwd", follow: false })).toBe(false)
  expect(past.takes({ type: "type", run: "recorded", text: "a" })).toBe(false)
  expect(past.takes({ type: "type", run: "cat", text: "a" })).toBe(true)
  expect(past.takes({ type: "interrupt", run: "recorded" })).toBe(true)
})

test.each([
  ["sleep 34; echo a", "a\n"],
  ["sleep 36; echo a", ""],
  ["echo a; sleep 0.8; echo b; sleep 1; echo c", "a\nb\n"],
])("while the clock is paused, %j prints %j", async (line, printed) => {
  const { outbox, type } = open()
  await type(line)
  expect(outbox.printed).toBe(printed)
})

test("a copy receives each later recorded input once, at its time", async () => {
  const { history, outbox, recorded, type } = open()
  const to = terminalAt(undefined, cluster.kernel.hosts, cluster.topology)
  const inputs = [0, 1, 2, 4].map((delay, i) => ({
    number: i + 1,
    at: plus(history.now, seconds(delay)),
    to,
    body: { type: "terminal/line", run: `later-${i}`, line: `echo ${delay} >> log` },
  }))
  Object.assign(history.branch, { inputs })
  await type("sleep 3; cat log")
  expect([outbox.printed, recorded]).toEqual(["1\n2\n", []])
})

test("an interactive command is recorded with all of its input once it writes", async () => {
  const { past, outbox, recorded, type } = open()
  const run = "ssh node-1"
  await type(run)
  await past.enter({ type: "type", run, text: "hostname\n" })
  expect([outbox.printed, recorded]).toEqual([expect.stringContaining("# node-1\n"), []])
  await past.enter({ type: "type", run, text: "touch a; echo written\n" })
  expect(recorded).toEqual([run, `terminal/type ${run}`, `terminal/type ${run}`])
  expect(outbox.printed).not.toContain("written")
  expect(past.takes({ type: "type", run, text: "exit\n" })).toBe(false)
})

// A command that has not written gets 0.3 s more, in case the cluster is slower than its copy.
test.each([
  ["sleep 1; touch a", 0],
  ["sleep 1; echo a; sleep 0.5; touch a", 1],
  ["sleep 1; echo a; sleep 2; echo b; sleep 100", 1.3],
])("when %j is repeated in the cluster, its known output is skipped for %d s", async (line, time) => {
  const skipped: number[] = []
  const { past, history, type } = open({
    advanceTo: async (until: number): Promise<void> => void skipped.push((until - history.now) / seconds(1)),
  })
  await type(line)
  history.now = plus(history.now, seconds(5))
  await past.catchUp()
  history.isInPast = false
  await past.catchUp()
  expect(Math.max(...skipped)).toBeCloseTo(time, 1)
})
