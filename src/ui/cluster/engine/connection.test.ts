import { beforeEach, expect, test, vi } from "vitest"
import type { WorkerResponse, EngineHandle, WorkerRequest } from "../../../worker/protocol/protocol.ts"
import type { Saved } from "../../../worker/protocol/time.ts"
import {
  act,
  check,
  connect,
  follow,
  peek,
  run,
  save,
  watch,
  sendOpening,
  startLine,
  typeIntoCommand,
} from "./connection.ts"
import { world } from "./world.ts"

const requests: WorkerRequest[] = []
let respond: (respondSaved: WorkerResponse) => void = () => undefined
let runAnimationFrame: () => void = () => undefined
const watchedKeys: (readonly string[])[] = []

const engine: EngineHandle = {
  send: (request) => void requests.push(request),
  requestFrame: (keys) => void watchedKeys.push(keys),
  listen(listener) {
    respond = listener
    return () => undefined
  },
  close: () => undefined,
}

const booted: WorkerResponse = { type: "booted", id: 0, seed: 4, epochMicros: 0, engine: "", kinds: [] }

beforeEach(() => {
  vi.stubGlobal("requestAnimationFrame", (callback: () => void) => void (runAnimationFrame = callback))
  requests.length = 0
  connect(engine)
  respond(booted)
})

const lastOf = <T extends WorkerRequest["type"]>(type: T): Extract<WorkerRequest, { type: T }> =>
  requests.findLast((request) => request.type === type) as Extract<WorkerRequest, { type: T }>

test("routes each command's output to its caller while several run", async () => {
  const first = run("kubectl apply -f -", "kind: Pod")
  const { run: name } = lastOf("run")
  const second = run("kubectl delete pod web")
  const { run: other } = lastOf("run")
  expect(lastOf("run")).toMatchObject({ line: "kubectl delete pod web", follow: true })
  const document = { type: "terminal/document", run: name, index: 0, status: null } as const
  respond({
    type: "output",
    outputs: [
      document,
      { type: "terminal/out", run: other, stream: "stdout", text: "pod " },
      { type: "terminal/out", run: name, stream: "stderr", text: "warn" },
    ],
  })
  respond({
    type: "output",
    outputs: [
      { type: "terminal/out", run: other, stream: "stdout", text: "deleted\n" },
      { type: "terminal/end", run: other, exit: 0 },
      { type: "terminal/end", run: name, exit: 1 },
    ],
  })
  expect(await first).toEqual({
    line: "kubectl apply -f -",
    stdout: "",
    stderr: "warn",
    documents: [document],
    exit: 1,
  })
  expect(await second).toMatchObject({ stdout: "pod deleted\n", exit: 0 })
})

test("returns input that came too late to the caller of its command", () => {
  const outputs: unknown[] = []
  const name = startLine("sleep 1", { follow: false }, (output) => outputs.push(output))
  typeIntoCommand(name, "pwd\n")
  const ended = { type: "terminal/end", run: name, exit: 0 } as const
  const late = { type: "terminal/late", run: name, text: "pwd\n" } as const
  respond({ type: "output", outputs: [ended] })
  respond({ type: "output", outputs: [late] })
  expect(outputs).toEqual([ended, late])
})

test("matches check and peek responses to their callers by ID", async () => {
  const checks = [check("a: 1"), check("a: 2")]
  const [first, second] = requests.filter((request) => request.type === "check")
  const peeked = peek("kubectl describe pod web")
  respond({ type: "peeked", id: lastOf("peek").id, text: "Name: web", exit: 0 })
  respond({ type: "checked", id: second?.id ?? 0, documents: [] })
  respond({ type: "checked", id: first?.id ?? 0, syntax: { line: 1, column: 2, message: "no" }, documents: [] })
  expect((await Promise.all(checks)).map((checked) => checked?.syntax?.message)).toEqual(["no", undefined])
  expect((await peeked)?.text).toBe("Name: web")
})

test("opening another world resets the store and ends pending requests", async () => {
  const pending = [run("kubectl get pods"), check(""), peek("kubectl get pods")]
  world.setState({ eventsHandled: 5 })
  sendOpening({ type: "boot", id: 0, seed: 9, topology: { nodes: 5 } })
  expect(lastOf("boot")).toEqual({ type: "boot", id: 0, seed: 9, topology: { nodes: 5 } })
  respond({ ...booted, seed: 9 })
  expect(await Promise.all(pending)).toEqual([undefined, undefined, undefined])
  expect(world.getState()).toMatchObject({ eventsHandled: 0, booted: { seed: 9 } })
})

test("resolves save requests even after another world has opened", async () => {
  const saving = [save(), save()]
  const [first, second] = requests.filter((request) => request.type === "save")
  respond({ ...booted, seed: 9 })
  const respondSaved = (request: typeof first, seed: number): void =>
    respond({ type: "saved", openingId: 0, id: request?.id ?? 0, saved: { seed } as Saved })
  respondSaved(second, 2)
  respondSaved(first, 1)
  expect((await Promise.all(saving)).map((saved) => saved?.seed)).toEqual([1, 2])
})

test("requests watched keys with each frame until they are unwatched", () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] })
  const end = watch("pods/default/web", "logs/default/web/nginx")
  runAnimationFrame()
  expect(watchedKeys.at(-1)).toEqual(["pods/default/web", "logs/default/web/nginx"])
  end()
  vi.runOnlyPendingTimers()
  vi.useRealTimers()
  runAnimationFrame()
  expect(watchedKeys.at(-1)).toEqual([])
})

test("follows a learner's action until following is turned off", () => {
  act({ type: "host/crash", host: "node-1" })
  follow(false)
  expect(requests.slice(-2)).toEqual([
    { type: "act", action: { type: "host/crash", host: "node-1" }, follow: true },
    { type: "follow", on: false },
  ])
})
