import { expect, it } from "vitest"
import { emptyFlow } from "../../cluster/fixtures/empty-views.ts"
import { flowTo } from "./service-flows.ts"

const flow = (id: string, target: string, stopped = false) => [id, { ...emptyFlow, id, target, stopped }] as const
const web = { name: "web", namespace: "default", summary: "10.96.12.7:80:30080/TCP" }

it("finds the flow to a Service by its name, address or node port", () => {
  const names = ["web", "web.default", "web.default.svc.cluster.local:80"]
  for (const target of [...names, "10.96.12.7:80", "node:30080", "node-2:30080"])
    expect(flowTo(new Map([flow("f", target)]), web)?.id).toBe("f")
  for (const target of ["webb", "web.shop", "10.96.12.70:80", "node:30081"])
    expect(flowTo(new Map([flow("f", target)]), web)).toBeUndefined()
})

it("prefers a running flow to a stopped one", () => {
  expect(flowTo(new Map([flow("f", "web", true), flow("g", "10.96.12.7:80"), flow("h", "web", true)]), web)?.id).toBe(
    "g",
  )
})
