// What commands in the past add to the recording. They run in copies of one cluster, and the session is a test double.
import { beforeAll, expect, test, vi } from "vitest"
import { plus, seconds } from "../../../core/base/time.ts"
import type { ActorId } from "../../../core/sim/types.ts"
import type { TerminalInput } from "../../../machine/shell/terminal.ts"
import { boot, type HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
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
