import { expect, it } from "vitest"
import { translateRules } from "./routes.ts"
import type { HttpRoute, Snapshot } from "./types.ts"

it.each([
  [{}, undefined],
  [{ request: "0s" }, 0],
  [{ request: "5s", backendRequest: "2s" }, 2_000_000],
  [{ request: "5s", backendRequest: "0s" }, 5_000_000],
])("applies the shorter enabled timeout of %j", (timeouts, micros) => {
  const route = { spec: { rules: [{ timeouts }] } } as unknown as HttpRoute
  expect(translateRules(route, {} as Snapshot).rules[0]?.timeoutMicros).toBe(micros)
})
