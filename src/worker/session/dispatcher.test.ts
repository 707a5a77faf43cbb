import { describe, expect, it } from "vitest"
import { replay } from "../../world/cluster/cluster.ts"
import { beforeFailure } from "../../ui/cluster/opening/before-failure.ts"
import type { Recording } from "../../core/sim/recording.ts"
import { FakePage } from "../fixtures/page.ts"
import type { Frame } from "../protocol/protocol.ts"

const conditionOf = ({ hosts }: Frame, name: string): string | undefined =>
  hosts.find((host) => host.name === name)?.condition

describe("the dispatcher", () => {
  it("queues requests while a simulated cluster (a world) boots, and runs its first minute @medium", async () => {
    const page = new FakePage()
    page.send(
      { type: "boot", id: 0, seed: 1, topology: {} },
      { type: "frame", watch: [] },
      { type: "pace", playing: false, speed: 1 },
    )
    await page.advance()
    expect(page.responses.map(({ type }) => type)).toEqual(["booted", "frame", "arrived"])
    expect((await page.frame()).now).toBe(60_000_000)
  })

  it("keeps the current world when another cannot be opened @medium", async () => {
    const page = await new FakePage().boot()
    await page.boot(2, { colour: "red" })
    expect(page.last("refused")).toMatchObject({
      why: { say: "problem", about: { problem: expect.stringMatching(/^topology\.colour/) } },
    })
    expect((await page.frame()).now).toBe(60_000_000)
  })

  it("stops running a world once it has been replaced @slow", async () => {
    const page = await new FakePage().boot()
    page.send({ type: "pace", playing: true, speed: 10 })
    await page.advance(20)
    await page.boot(2)
    const before = page.runCounts[0]
    await page.advance(50)
    expect(page.runCounts[0]).toBe(before)
    expect((await page.record()).recording).toMatchObject({ seed: 2 })
  })
})

describe("a session", () => {
  it("idles while it keeps up with the wall clock @slow", async () => {
    const page = await new FakePage().boot()
    const before = page.runCounts[0] ?? 0
    page.send({ type: "pace", playing: true, speed: 1 })
    await page.advance(100)
    expect(page.idleWaits).toBeGreaterThan(50)
    expect((page.runCounts[0] ?? 0) - before).toBeLessThan(250)
    expect((await page.frame()).now).toBeGreaterThan(60_090_000)
  })

  it("applies an action immediately when it arrives together with a pause @medium", async () => {
    const page = await new FakePage().boot()
    await page.frame()
    page.send({ type: "pace", playing: true, speed: 1 })
    await page.advance(10)
    page.send(
      { type: "pace", playing: false, speed: 1 },
      { type: "act", action: { type: "host/crash", host: "node-2" } },
    )
    expect(conditionOf(await page.frame(), "node-2")).toBe("down")
  })

  it("refuses an action on a missing host or process @slow", async () => {
    const page = await new FakePage().boot()
    page.send(
      { type: "act", action: { type: "process/start", host: "node-1", process: "etcd" } },
      { type: "act", action: { type: "host/crash", host: "node-9" } },
    )
    await page.advance()
    expect(page.responses.filter(({ type }) => type === "refused")).toEqual([
      { type: "refused", why: { say: "process/none", about: { host: "node-1", process: "etcd" } }, next: "gone" },
      { type: "refused", why: { say: "host/none", about: { host: "node-9" } }, next: "gone" },
    ])
  })

  it("stops permanently on a failed assertion, and provides a recording @slow", async () => {
    const page = await new FakePage().boot(7)
    page.send({ type: "act", action: { type: "host/hang", host: "node-1" } })
    await page.advance()
    page.failing = true
    page.send({ type: "step" })
    await page.advance()
    expect(page.last("failed")).toMatchObject({
      message: "Error: it broke",
      seed: 7,
      recording: { seed: 7, inputs: [{ body: { type: "host/hang" } }] },
    })
    page.failing = false
    const { now } = await page.frame()
    page.send({ type: "pace", playing: true, speed: 100 })
    await page.advance(20)
    expect(page.last("refused")).toEqual({ type: "refused", why: { say: "world/over", about: {} }, next: "stopped" })
    expect((await page.frame()).now).toBe(now)
    // The same world can be reopened from before the last action.
    const failed = page.last("failed")
    page.send({ type: "open", id: 0, from: { type: "file", text: JSON.stringify(failed && beforeFailure(failed)) } })
    while (page.last("opened") === undefined) await page.advance(1)
    expect(await page.frame()).toMatchObject({ now: 60_000_000, playing: false })
    expect((await page.record()).recording["inputs"]).toEqual([])
  })

  it("follows an action in slow motion, message by message, while playing, then resumes normal speed @slow", async () => {
    const page = await new FakePage().boot()
    page.send({ type: "pace", playing: true, speed: 1 })
    await page.advance(10)
    page.send({ type: "act", action: { type: "process/kill", host: "node-1", process: "kubelet" }, follow: true })
    await page.advance(100)
    const { following, now, actualSpeed } = await page.frame()
    expect(following).toMatchObject({ on: true, factor: actualSpeed })
    expect(following.until).toBeGreaterThan(now)
    let ended = await page.frame()
    for (let i = 0; ended.following.on && i < 100; i++) {
      await page.advance(600, 20)
      ended = await page.frame()
    }
    expect(ended).toMatchObject({ playing: true, following: { on: false } })
  })

  it("follows an action while paused only on request, and stops following on any playback request @medium", async () => {
    const page = await new FakePage().boot()
    page.send({ type: "act", action: { type: "process/kill", host: "node-1", process: "kubelet" }, follow: true })
    expect((await page.frame()).following.on).toBe(false)
    page.send({ type: "follow", on: true })
    expect(await page.frame()).toMatchObject({ playing: true, following: { on: true } })
    page.send({ type: "pace", playing: false, speed: 1 })
    expect(await page.frame()).toMatchObject({ playing: false, following: { on: false } })
  })

  it("produces a history that its recording reproduces, after any playing, following, stepping and skipping @slow", async () => {
    const page = await new FakePage().boot(5, { nodes: 5 })
    page.send({ type: "pace", playing: true, speed: 300 })
    await page.advance(40)
    page.send(
      { type: "act", action: { type: "host/hang", host: "node-2" } },
      { type: "act", action: { type: "link/partition", host: "node-3" } },
    )
    await page.advance(100)
    page.send({ type: "skip", to: "interesting" })
    for (let i = 0; i < 50; i++) page.send({ type: "step" })
    page.send(
      { type: "pace", playing: true, speed: 1 },
      { type: "act", action: { type: "process/kill", host: "node-4", process: "kubelet" }, follow: true },
    )
    await page.advance(3_000, 20)
    page.send(
      { type: "act", action: { type: "host/resume", host: "node-2" } },
      { type: "step" },
      { type: "skip", to: "interesting" },
    )
    await page.advance(50)
    const { recording, now, hash } = await page.record()
    expect(now).toBeGreaterThan(90_000_000)
    const again = replay(recording as unknown as Recording, now)
    expect("error" in again ? again.error : again.hash()).toBe(hash)
  })
})
