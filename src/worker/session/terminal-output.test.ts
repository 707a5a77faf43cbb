import { describe, expect, it } from "vitest"
import type { Json } from "../../core/base/json.ts"
import { micros } from "../../core/base/time.ts"
import { Outbox } from "./terminal-output.ts"
import { actorId, type ActorId, type HostId } from "../../core/sim/types.ts"
import type { TerminalOutput } from "../protocol/protocol.ts"

const out = (run: string, text: string): Json => ({ type: "terminal/out", run, stream: "stdout", text })
const end = (run: string): Json => ({ type: "terminal/end", run, exit: 0 })

/** Drains the outbox, one response at a time. */
function responsesOf(outbox: Outbox): readonly (readonly TerminalOutput[])[] {
  const responses: (readonly TerminalOutput[])[] = []
  for (let response = outbox.take(); response.length > 0; response = outbox.take()) responses.push(response)
  return responses
}

describe("terminal output", () => {
  it("is sent in order and in bounded batches, and excludes the simulation's other outputs", () => {
    const outbox = new Outbox()
    outbox.expect("1", 1 as ActorId, micros(0))
    outbox.add([out("1", "a".repeat(60_000)), { type: "other" }, out("1", "b".repeat(60_000)), out("1", "c"), end("1")])
    expect(
      responsesOf(outbox).map((response) =>
        response.map((output) => (output.type === "terminal/out" ? output.text.charAt(0) : output.type)),
      ),
    ).toEqual([
      ["a", "b"],
      ["c", "terminal/end"],
    ])
  })

  it("belongs to no terminal once a resumed command has ended", () => {
    const outbox = new Outbox()
    outbox.expect("1", 1 as ActorId, micros(0))
    outbox.abandon()
    expect(outbox.terminalOf("1")).toBe(1)
    outbox.expect("1", 1 as ActorId, micros(5))
    outbox.add([end("1")])
    expect(outbox.terminalOf("1")).toBeUndefined()
  })

  it("drops its oldest text with a notice if it is not drained, but keeps exit codes", () => {
    const outbox = new Outbox()
    outbox.expect("0", 1 as ActorId, micros(0))
    outbox.expect("1", 1 as ActorId, micros(0))
    for (let i = 0; i < 200; i++) outbox.add([out(`${i % 2}`, `${i}`.padEnd(10_000))])
    outbox.add([end("0"), end("1")])
    const outputs = responsesOf(outbox).flat()
    const texts = outputs.flatMap((output) => (output.type === "terminal/out" ? [output.text] : []))
    expect(texts.reduce((sum, text) => sum + text.length, 0)).toBeLessThanOrEqual(1_000_000)
    expect(texts.filter((text) => text.startsWith("…")).length).toBeGreaterThanOrEqual(2)
    expect(texts.at(-1)?.trim()).toBe("199")
    expect(outputs.filter(({ type }) => type === "terminal/end")).toHaveLength(2)
  })

  it("is sent only for commands that the page waits for, and stops when a seek abandons them", () => {
    const outbox = new Outbox()
    outbox.expect("1", 1 as ActorId, micros(0))
    outbox.add([out("0", "a past one"), out("1", "mine")])
    outbox.abandon()
    // After the seek the command may still be running and occupy its shell, so it must remain interruptible.
    expect(outbox.terminalOf("1")).toBe(1)
    outbox.add([out("1", "too late"), end("1")])
    expect(responsesOf(outbox).flat()).toEqual([out("1", "mine"), { type: "terminal/end", run: "1", exit: 130 }])
  })

  it("ends the commands on a machine that loses power, but not those entered later", () => {
    const outbox = new Outbox()
    outbox.expect("before", actorId(2 as HostId, 1), micros(10))
    outbox.expect("elsewhere", actorId(3 as HostId, 1), micros(10))
    outbox.expect("after", actorId(2 as HostId, 1), micros(30))
    outbox.add([{ type: "host/lost", host: 2, at: 20 }, out("before", "too late")])
    expect(responsesOf(outbox).flat()).toEqual([{ type: "terminal/end", run: "before", exit: 255, lost: true }])
    expect(outbox.terminalOf("after")).toBe(actorId(2 as HostId, 1))
  })
})
