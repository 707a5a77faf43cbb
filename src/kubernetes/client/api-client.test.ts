import { describe, expect, it } from "vitest"
import { millis, minutes, seconds, type Micros } from "../../core/base/time.ts"
import { admin, FollowerWorld } from "../../dev/testing/follower.ts"
import { initialEnd, scriptedServer, type ScriptedResponse } from "../../dev/testing/scripted-server.ts"
import { requester } from "./api-client.ts"

const path = "/api/v1/namespaces/default/configmaps"
const answering = (...lines: ScriptedResponse[]): FollowerWorld =>
  new FollowerWorld({ server: scriptedServer({ configmaps: lines, leases: [{ chunks: [[initialEnd(1)]] }] }) })
const requestTimes = ({ serverRequests }: FollowerWorld): readonly Micros[] =>
  serverRequests.filter(({ request }) => request.path === path).map(({ at }) => at)
/** Times relative to the first, in hundredths of a second. */
const after = (times: readonly Micros[]): number[] => times.map((at) => Math.round((at - (times[0] ?? 0)) / 10_000))
const limited = (name: string) => requester({ ...admin, name, qps: 20, burst: 5 })

describe("the API client", () => {
  it("sends the user, user agent and content type", () => {
    const world = answering({})
    world.send(
      { method: "PATCH", path, body: { data: {} }, contentType: "application/merge-patch+json" },
      limited("ttl-controller"),
    )
    world.run(seconds(1))
    expect(world.serverRequests.at(-1)?.request).toEqual({
      method: "PATCH",
      path,
      body: { data: {} },
      user: admin.user,
      headers: {
        accept: "application/json",
        "content-type": "application/merge-patch+json",
        "user-agent": "ttl-controller",
      },
    })
  })

  it("rate-limits each requester separately, after its burst", () => {
    const world = answering({})
    for (let i = 0; i < 8; i++) world.send({ method: "GET", path }, limited("one"))
    for (let i = 0; i < 2; i++) world.send({ method: "GET", path }, limited("two"))
    world.run(seconds(5))
    const times = (name: string) =>
      after(world.serverRequests.filter(({ request }) => request.headers["user-agent"] === name).map(({ at }) => at))
    expect(times("one")).toEqual([0, 0, 0, 0, 0, 5, 10, 15])
    expect(times("two")).toEqual([0, 0])
    world.send({ method: "GET", path }, limited("one"))
    world.run(seconds(1))
    expect(world.responses).toHaveLength(11)
  })

  it("retries a 429 or 5xx response with Retry-After, and no other error", () => {
    const world = answering(
      { status: 429, headers: { "retry-after": "1" } },
      { status: 503, headers: { "retry-after": "2" } },
      { status: 200 },
      { status: 409, headers: { "retry-after": "1" } },
      { status: 500 },
    )
    const retried = world.send({ method: "POST", path, body: {} })
    world.run(seconds(10))
    const refused = world.send({ method: "POST", path, body: {} })
    world.run(seconds(10))
    const failed = world.send({ method: "POST", path, body: {} })
    world.run(seconds(10))
    expect(after(requestTimes(world)).slice(0, 3)).toEqual([0, 100, 300])
    expect([retried, refused, failed].map((n) => world.response(n)?.status)).toEqual([200, 409, 500])
    expect(requestTimes(world)).toHaveLength(5)
  })

  it("gives up after ten retries and returns the last response", () => {
    const world = answering({ status: 429, headers: { "retry-after": "1" } })
    const n = world.send({ method: "GET", path })
    world.run(minutes(1))
    expect(requestTimes(world)).toHaveLength(11)
    expect(world.response(n)?.status).toBe(429)
  })

  it("times out a request that gets no response", () => {
    const world = answering({ silent: true })
    const n = world.send({ method: "GET", path, timeout: seconds(5) })
    world.run(seconds(4))
    expect(world.response(n)).toBeUndefined()
    world.run(seconds(2))
    expect(world.response(n)?.status).toBe("deadline")
  })

  it("fails requests at once while the server is down, then reconnects", () => {
    const world = answering({ silent: true }, {})
    const lost = world.send({ method: "GET", path })
    world.run(seconds(1))
    world.fault("process/stop", "kube-apiserver")
    world.run(millis(10))
    expect(world.response(lost)?.status).toBe("closed")
    const refused = world.send({ method: "GET", path })
    world.run(millis(10))
    expect(world.response(refused)?.status).toBe("refused")
    world.fault("process/start", "kube-apiserver")
    world.run(seconds(1))
    // After the restart, the mock server replays its responses from the start, so this first request gets no answer.
    world.send({ method: "GET", path })
    const answered = world.send({ method: "GET", path })
    world.run(seconds(1))
    expect(world.response(answered)?.status).toBe(200)
  })
})
