import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import {
  bucketAt,
  endAt,
  failedRequest,
  podAt,
  requestCount,
  storedKernel,
  type StoredFlow,
} from "../../dev/testing/stored-history.ts"
import { readHistory } from "./read-history.ts"

/** The window ends at the present. */
const trafficOf = (users: StoredFlow, from = 10, until = 100) =>
  readHistory(storedKernel(until, [], { users }), { from, until })?.traffic[0]

const failureTimesOf = (flow: StoredFlow) =>
  trafficOf(flow)?.counts.flatMap(({ from, failed }) => Array.from({ length: failed }, () => from))

test("only the requests within the window are counted", () => {
  expect(trafficOf({ buckets: [bucketAt(9, 1), bucketAt(10, 2), bucketAt(99, 4), bucketAt(100, 8)] })).toEqual({
    name: "users",
    succeeded: 6,
    failed: 0,
    errors: {},
    counts: [requestCount(10, 11, 2, 0), requestCount(99, 100, 4, 0)],
  })
})

test("a long bucket that began before the window is cut at its start", () => {
  expect(trafficOf({ buckets: [{ ...bucketAt(10, 5), span: seconds(10) }] }, 19)?.counts).toEqual([
    requestCount(19, 20, 5, 0),
  ])
})

test("a stream without requests in the window has no lane", () => {
  expect(trafficOf({ buckets: [bucketAt(5, 1), bucketAt(20, 0)] })).toBeUndefined()
})

test("the total includes the open bucket, and an earlier stream of the same name", () => {
  expect(
    trafficOf({ earlier: { buckets: [bucketAt(20, 1)] }, buckets: [bucketAt(30, 2)], current: bucketAt(99.9, 4) })
      ?.succeeded,
  ).toBe(7)
})

test.each([
  ["timeout", 20.5],
  ["dns", 20.5],
  ["reset", 22.5],
  ["5xx", 22.5],
] as const)("a request from 20.5 to 22.5 s that fails with %s is drawn once, at %d s", (kind, at) => {
  expect(failureTimesOf({ failures: [failedRequest(20.5, 22.5, kind)] })).toEqual([at])
})

test.each([20, 20.5])("failures get their bucket's time unless all of them are still known, from %d s on", (oldest) => {
  const flow = {
    buckets: [bucketAt(20, 0, 3), bucketAt(21, 0, 2)],
    forgotten: 2,
    failures: [failedRequest(oldest), failedRequest(21), failedRequest(21.5, 21.5, "5xx")],
  }
  expect(failureTimesOf(flow)).toEqual([20, 20, 20, 21, 21.5])
  expect(trafficOf(flow)).toMatchObject({ failed: 5, errors: { refused: 4, "5xx": 1 } })
})

test("counts within a 600th of the window are merged, but never failures with successes", () => {
  const flow = {
    buckets: [bucketAt(20, 1, 1), bucketAt(21, 2, 1), bucketAt(22, 4), bucketAt(23, 8)],
    failures: [failedRequest(20.5), failedRequest(21.5)],
  }
  expect(trafficOf(flow, 0, 1_200)?.counts).toEqual([
    requestCount(20, 22, 3, 0),
    requestCount(20.5, 21.500001, 0, 2),
    requestCount(22, 24, 12, 0),
  ])
})

test.each([
  ["since the oldest open request", [50, 99], [98.5, 99.2], 98.5],
  ["for two timeouts after a failure", [96], [99], 99],
  ["no longer than that", [95.9], [99], undefined],
  ["only after a failure", [], [99], undefined],
  ["only with an open request", [99], [], undefined],
  ["only after more than half a second", [99], [99.5], undefined],
  ["from the window's start at the earliest", [99], [5], 10],
])("a stream is shown as waiting %s", (_, failedAt, waiting, since) => {
  const failures = failedAt.map((at) => failedRequest(at))
  expect(trafficOf({ buckets: [bucketAt(20, 1)], failures, waiting })?.waitingSince).toBe(since)
})

test("a request belongs to the Pod that last had its address, even if that Pod is gone", () => {
  const entries = [
    podAt(0, "a", "Pending", { ip: "" }),
    podAt(0, "b", "Ready"),
    endAt(30, "pods/default/b"),
    podAt(50, "a", "Ready"),
  ]
  const buckets = [bucketAt(20, 1), bucketAt(49, 2, 1), bucketAt(50, 4), bucketAt(60, 8, 0, "10.0.0.9")]
  const kernel = storedKernel(100, entries, { users: { buckets, failures: [failedRequest(49.5)] } })
  expect(readHistory(kernel, { from: 10, until: 100 })?.lanes).toMatchObject([
    { name: "a", requests: [requestCount(50, 51, 4, 0)] },
    {
      name: "b",
      requests: [requestCount(20, 21, 1, 0), requestCount(49, 50, 2, 0), { from: 49.5, succeeded: 0, failed: 1 }],
    },
  ])
})

test("a Pod that gets its address during a bucket has that bucket's requests", () => {
  const kernel = storedKernel(100, [podAt(20.5, "a", "Ready")], { users: { buckets: [bucketAt(20, 3)] } })
  expect(readHistory(kernel, { from: 10, until: 100 })?.lanes[0]?.requests).toMatchObject([{ succeeded: 3 }])
})

test("retries are counted apart from requests", () => {
  expect(trafficOf({ buckets: [{ ...bucketAt(20, 1), retried: 2 }] })).toMatchObject({
    succeeded: 1,
    failed: 0,
    retries: [requestCount(20, 21, 0, 2)],
  })
})
