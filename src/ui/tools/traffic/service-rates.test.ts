import { expect, it } from "vitest"
import { micros, seconds } from "../../../core/base/time.ts"
import type { FlowView } from "../../../worker/protocol/traffic.ts"
import { serviceRateOf } from "./service-rates.ts"
import { emptyFlow } from "../../cluster/fixtures/empty-views.ts"

const flow = (id: string, target: string, rest: Partial<FlowView> = {}): readonly [string, FlowView] => [
  id,
  {
    ...emptyFlow,
    id,
    target,
    spans: [
      {
        at: seconds(55),
        span: micros(100_000),
        sent: 100,
        ok: { "2xx": 94, "4xx": 2 },
        errors: { timeout: 6 },
        latency: {},
        endpoints: {},
        failing: {},
      },
    ],
    ...rest,
  },
]
const web = { name: "web", namespace: "default", summary: "10.96.12.7:80:30080/TCP" }

it("counts requests to a Service by its name, address or node port", () => {
  for (const target of [
    "web",
    "web.default",
    "web.default.svc.cluster.local:80",
    "10.96.12.7:80",
    "node:30080",
    "node-2:30080",
  ])
    expect(serviceRateOf(new Map([flow("f", target)]), web, seconds(60))).toEqual({ rate: 10, answered: 94, failed: 8 })
  for (const target of ["webb", "web.shop", "10.96.12.70:80", "node:30081"])
    expect(serviceRateOf(new Map([flow("f", target)]), web, seconds(60))).toBeUndefined()
})

it("sums flows, and ignores stopped ones", () => {
  expect(
    serviceRateOf(
      new Map([flow("f", "web"), flow("g", "10.96.12.7:80"), flow("h", "web", { stopped: true })]),
      web,
      seconds(60),
    ),
  ).toEqual({ rate: 20, answered: 188, failed: 16 })
})
