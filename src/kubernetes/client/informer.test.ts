import { describe, expect, it } from "vitest"
import { minutes, seconds } from "../../core/base/time.ts"
import { FollowerWorld } from "../../dev/testing/follower.ts"
import { initialEnd, leaseEvent, scriptedServer, type ScriptedResponse } from "../../dev/testing/scripted-server.ts"

const program = (lines: readonly ScriptedResponse[]) => scriptedServer({ leases: lines })
const initialList = (revision: number, ...names: string[]): ScriptedResponse => ({
  chunks: [[...names.map((name) => leaseEvent("ADDED", name, revision)), initialEnd(revision)]],
})
const changesOf = ({ state }: FollowerWorld): string[] =>
  state.changes
    .values()
    .map(
      ({ key, object, before }) =>
        `${key} ${before?.metadata.resourceVersion ?? "-"} > ${object?.metadata.resourceVersion ?? "-"}`,
    )
const queriesOf = ({ serverRequests }: FollowerWorld): string[] =>
  serverRequests.map(({ request }) =>
    request.path.slice(request.path.indexOf("?")).replace(/timeoutSeconds=\d+/, "timeoutSeconds=N"),
  )
/** Seconds between requests. */
const pausesOf = ({ serverRequests }: FollowerWorld): number[] =>
  serverRequests.slice(1).map(({ at }, i) => Math.round((at - (serverRequests[i]?.at ?? 0)) / 10_000) / 100)
const everything =
  "?allowWatchBookmarks=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&timeoutSeconds=N&watch=true"

describe("an informer", () => {
  it("requests the initial events, and syncs only when they are complete", () => {
    const follower = new FollowerWorld({
      server: program([{ chunks: [[leaseEvent("ADDED", "a", 5), leaseEvent("ADDED", "b", 3)]] }]),
    })
    expect(queriesOf(follower)).toEqual([everything])
    expect([follower.state.leases.synced, changesOf(follower)]).toEqual([false, []])
    const complete = new FollowerWorld({ server: program([initialList(7, "b", "a")]) })
    expect([complete.state.leases.synced, changesOf(complete)]).toEqual([true, ["default/a - > 7", "default/b - > 7"]])
  })

  it("watches for five to ten minutes, then resumes from the last revision, including a bookmark's", () => {
    const bookmarked: ScriptedResponse = {
      chunks: [
        [
          leaseEvent("MODIFIED", "a", 9),
          { type: "BOOKMARK", object: { kind: "Lease", metadata: { resourceVersion: "12" } } },
        ],
      ],
      ends: true,
    }
    const follower = new FollowerWorld({
      server: program([{ ...initialList(7, "a"), ends: true }, bookmarked, initialList(12)]),
    })
    follower.run(seconds(30))
    expect(queriesOf(follower)).toEqual([
      everything,
      "?allowWatchBookmarks=true&resourceVersion=7&timeoutSeconds=N&watch=true",
      "?allowWatchBookmarks=true&resourceVersion=12&timeoutSeconds=N&watch=true",
    ])
    const requests = Array.from({ length: 20 }, (_, seed) =>
      Number(
        /timeoutSeconds=(\d+)/.exec(
          new FollowerWorld({ seed, server: program([initialList(7)]) }).serverRequests[0]?.request.path ?? "",
        )?.[1],
      ),
    )
    expect(Math.min(...requests)).toBeGreaterThanOrEqual(300)
    expect(Math.max(...requests)).toBeLessThan(600)
    expect(new Set(requests).size).toBeGreaterThan(15)
    expect(pausesOf(follower).every((pause) => pause < 0.1)).toBe(true)
    expect(changesOf(follower)).toEqual(["default/a - > 7", "default/a 7 > 9"])
  })

  it("relists if the initial events are interrupted or its revision has expired", () => {
    const brokenOff: ScriptedResponse = { chunks: [[leaseEvent("ADDED", "a", 3)]], ends: true }
    const tooOld: ScriptedResponse = {
      chunks: [
        [
          {
            type: "ERROR",
            object: {
              kind: "Status",
              apiVersion: "v1",
              code: 410,
              reason: "Expired",
              metadata: {},
              message: "too old resource version: 7 (90)",
            },
          },
        ],
      ],
      ends: true,
    }
    const follower = new FollowerWorld({
      server: program([brokenOff, { ...initialList(7, "a", "b"), ends: true }, tooOld, initialList(95, "b", "c")]),
    })
    follower.run(seconds(60))
    expect(queriesOf(follower).map((query) => query.includes("sendInitialEvents"))).toEqual([true, true, false, true])
    expect(changesOf(follower)).toEqual([
      "default/a - > 7",
      "default/b - > 7",
      "default/a 7 > -",
      "default/b 7 > 95",
      "default/c - > 95",
    ])
  })

  it("ignores events from an abandoned watch", () => {
    const failed: ScriptedResponse = {
      chunks: [
        [{ type: "ERROR", object: { kind: "Status", apiVersion: "v1", code: 500, metadata: {} } }],
        [leaseEvent("MODIFIED", "a", 8), leaseEvent("ADDED", "late", 8)],
      ],
    }
    const follower = new FollowerWorld({
      server: program([{ ...initialList(7, "a"), ends: true }, failed, initialList(9, "a")]),
    })
    follower.run(seconds(10))
    expect(changesOf(follower)).toEqual(["default/a - > 7", "default/a 7 > 9"])
  })

  it("backs off from 0.8 s, doubling up to 30 s, with up to 100% jitter", () => {
    const follower = new FollowerWorld({ server: program([{ status: 500 }]) })
    follower.run(minutes(5))
    const pauses = pausesOf(follower)
    const floors = [0.8, 1.6, 3.2, 6.4, 12.8, 25.6, 30, 30]
    expect(pauses.length).toBeGreaterThanOrEqual(8)
    for (const [i, floor] of floors.entries()) {
      expect(pauses[i]).toBeGreaterThanOrEqual(floor)
      expect(pauses[i]).toBeLessThan(2 * floor + 0.1)
    }
  })

  it("starts its backoff over after two minutes of failures", () => {
    const follower = new FollowerWorld({ server: program([{ status: 500 }]) })
    follower.run(minutes(4))
    const [first] = follower.serverRequests
    const late = follower.serverRequests.findIndex(({ at }) => at - (first?.at ?? 0) > minutes(2))
    const pauses = pausesOf(follower)
    expect(pauses[late - 1]).toBeGreaterThanOrEqual(25.6)
    expect(pauses[late]).toBeLessThan(1.7)
    expect(pauses[late + 1]).toBeGreaterThanOrEqual(1.6)
  })
})
