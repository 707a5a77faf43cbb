import { expect, test } from "vitest"
import { withNullFields } from "../../../core/api/schema/null-fields.ts"
import type { Json } from "../../../core/base/json.ts"
import type { HttpRequest } from "../../../machine/net/http.ts"
import { ApiWorld } from "../../../dev/testing/apiserver.ts"
import { describeTable, readTable } from "../../../dev/testing/tables.ts"

interface Step {
  readonly request: { method: HttpRequest["method"]; path: string; contentType?: string; body?: Json }
  readonly response: { code: number; body: Json }
}
interface Conversation {
  readonly id: string
  readonly case: string
  readonly steps: readonly Step[]
}

const unrecorded = new Set(["uid", "resourceVersion", "creationTimestamp", "time", "lastTransitionTime"])
const byJson = (a: Json, b: Json): number => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)

/**
 * Normalizes a response for comparison with the recorded one: removes or masks values that differ between runs, and
 * sorts object keys, `managedFields` and `causes`.
 */
function comparable(value: Json, name = ""): Json {
  if (typeof value === "string" && /^10(\.\d+){3}$/.test(value)) return "<assigned>"
  // The rest of this message is a dump of Go values.
  if (typeof value === "string") return value.replace(/(may not change fields other than [^\n]*)\n[^]*$/, "$1")
  if (typeof value !== "object" || value === null) return value
  if (Array.isArray(value)) {
    const items = value.map((item: Json) => comparable(item))
    return name === "managedFields" || name === "causes" ? items.toSorted(byJson) : items
  }
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => !unrecorded.has(key))
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, item]) => [key, comparable(item, key)] as const)
      .filter(([key, item]) => key !== "metadata" || JSON.stringify(item) !== "{}"),
  )
}

describeTable("server-side-apply", (cases) => {
  test.each(cases as unknown as readonly Conversation[])("$id $case", ({ steps }) => {
    const world = new ApiWorld({ strict: false })
    world.account()
    if (steps.some(({ request }) => request.path.startsWith("/apis/example.com"))) {
      const definition = readTable("server-side-apply-definition")
      world.request("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition)
      world.run(5)
    }
    for (const { request, response } of steps) {
      const { method, path, body, contentType } = request
      const result = world.request(method, path, body, contentType)
      expect({ code: result.status, body: comparable(withNullFields(result.body)) }).toEqual({
        code: response.code,
        body: comparable(response.body),
      })
    }
  })
})
