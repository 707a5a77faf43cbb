import { expect, test } from "vitest"
import { readRequest } from "./read-request.ts"

test("accepts traffic with the optional fields that the page sets", () => {
  const flow = { id: "web", target: "web", rate: 10, path: "/", timeoutMillis: 2_000, from: "inside", keepAlive: false }
  const request = { type: "act", action: { type: "traffic/start", ...flow, failOn4xx: true, retryDns: true } }
  expect(readRequest(JSON.stringify(request))).toEqual(request)
})
