import { describe, expect, test } from "vitest"
import { forwardedCall, noteApiCall } from "./api-calls.ts"
import { ApiCapture } from "./api-capture.ts"

const trace = (more: object = {}) => ({
  state: "serving",
  server: 7,
  serverPlace: { kind: "pod" },
  departure: { payload: { path: "/" } },
  apiCalls: [] as object[],
  ...more,
})

/** How many calls each trace has after an API request of the process 7. */
function callsOf(...traces: readonly ReturnType<typeof trace>[]): readonly number[] {
  const body = { type: "packet", source: 7, frame: { type: "request", payload: { path: "/api" } } }
  noteApiCall(traces as never, { body, from: 1, seq: 1 } as never)
  return traces.map(({ apiCalls }) => apiCalls.length)
}

test("an API request belongs to the latest request that its sender is serving", () => {
  expect(callsOf(trace(), trace(), trace({ server: 8 }), trace({ state: "answered" }))).toEqual([0, 1, 0, 0])
})

test("outside a Pod, it must repeat the path, as kubectl proxy does", () => {
  const serverPlace = { kind: "process" }
  const proxied = trace({ serverPlace, departure: { payload: { path: "/api" } } })
  expect(callsOf(proxied, trace({ serverPlace }))).toEqual([1, 0])
})

test("a request that the API server passes on belongs to the open call with that path", () => {
  const call = (path: string, backend?: object) => ({ request: { path: `/pods/web/proxy${path}` }, backend })
  const apiCalls = [call("/a", trace()), call("/b"), call("/a")]
  const departure = { payload: { type: "container/get", path: "/a" } }
  expect(forwardedCall([trace({ apiCalls })] as never, departure as never)).toBe(apiCalls[2])
})

describe("a connection that fails", () => {
  function keptOf(agent: string, path: string, count = 1) {
    const capture = new ApiCapture({} as never)
    const dial = { server: "10.0.0.10:6443", payload: { path, headers: { "user-agent": agent } } }
    for (let at = 1; at <= count; at++) capture.unconnected(at as never, 3 as never, dial as never)
    return capture.all
  }

  test.each([
    ["kubectl/v1.36", "/api/v1/pods", 1],
    ["Helm/4", "/apis", 1],
    ["curl/8", "/version", 1],
    ["curl/8", "/apiary", 0],
    ["kubelet/v1.36", "/api/v1/pods", 0],
  ])("from %s to %s is kept %i times", (agent, path, count) => expect(keptOf(agent, path)).toHaveLength(count))

  test("displaces the oldest of 40", () => {
    const kept = keptOf("kubectl", "/api", 41)
    expect([kept.length, kept[0]]).toEqual([40, { server: "10.0.0.10:6443", at: 2, id: "unsent 3 2" }])
  })
})
