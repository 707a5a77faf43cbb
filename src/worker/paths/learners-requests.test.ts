import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { CapturedRequest } from "../observers/packets/captured-request.ts"
import { followedAmong, notableAmong, summaryOf, withoutFreshRepeats, type SentRequest } from "./learners-requests.ts"

/** One a second. "get pods 404" goes to the API server, and "/cart failed" to an application. */
const requestsOf = (...texts: readonly string[]) =>
  texts.map((text, i): SentRequest => {
    const [first = "", second = "", code = 200] = text.split(" ")
    const at = seconds(i)
    if (first.startsWith("/"))
      return Object.create(CapturedRequest.prototype, {
        first: { value: { at } },
        summary: { value: { at, title: first, outcome: second || "succeeded" } },
      })
    const [resource, subresource = ""] = second.split("/")
    return { entry: { at, verb: first, resource, subresource, name: "a", code: Number(code) } } as SentRequest
  })

test.each([
  ["the last write", ["get pods 404", "create pods", "get pods"], 1],
  ["a refusal among writes", ["create pods 403", "create services"], 0],
  ["a read that finds nothing, if it is the last", ["create pods", "get services 404"], 1],
  ["a deletion, and not the read that confirms it", ["delete pods", "get pods 404"], 0],
  ["a request to an application", ["create pods/exec", "/cart", "delete pods"], 1],
  ["a page, and not its style sheet", ["/", "/a.css"], 0],
  ["a style sheet that has failed", ["/", "/a.css failed"], 1],
  ["no attach that came too late", ["/cart", "create pods/attach 500"], 0],
  ["an attach that was forbidden", ["/cart", "create pods/attach 403"], 1],
  ["else its last read", ["get pods", "list pods"], 1],
])("a command is about %s", (_, texts, index) => {
  const requests = requestsOf(...texts)
  expect(notableAmong(requests, [])).toBe(requests[index])
})

test("the requests of an earlier command count only until a later one sends any", () => {
  const requests = requestsOf("create pods 403", "get pods")
  expect(notableAmong(requests, [seconds(0), seconds(1)])).toBe(requests[1])
  expect(notableAmong(requests, [seconds(0), seconds(2)])).toBe(requests[0])
})

test.each([
  [["/cart failed", "get services 404", "patch services"], 0],
  [["create pods 403", "create pods", "patch services"], 1],
  [["/cart failed", "create pods 403"], 1],
  [["get pods 404", "create pods"], 1],
])("after %j, an open path follows request %i", (texts, index) => {
  const requests = requestsOf(...texts)
  expect(followedAmong(requests, requests.at(-1))).toBe(requests[index])
})

test.each([
  [["/a failed", "/a pending"], 1.5, 1],
  [["/a failed", "/a pending"], 1.6, 2],
  [["/a failed", "/b pending"], 1, 2],
  [["/a failed", "/a"], 1, 2],
])("of %j at %d s, %i are no fresh repeats", (texts, now, count) => {
  expect(withoutFreshRepeats(requestsOf(...texts) as CapturedRequest[], seconds(now))).toHaveLength(count)
})

test("an access review is summed up as the action that it asks about", () => {
  const review = { isAllowed: false, action: { verb: "delete", resource: "pods", name: "" } }
  const summary = summaryOf({ entry: { verb: "create", code: 201, review } } as SentRequest)
  expect(summary).toMatchObject({ title: "delete pods", outcome: "failed", result: "no" })
})
