import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { viewPodActivity } from "./pod-activity.ts"

const source = "10.244.1.2"
const to = (address: string) => ({ address, port: 80, protocol: "tcp" })
const flow = (address: string, more = {}) => ({
  source,
  protocol: "tcp",
  to: to(address),
  target: to(address),
  state: "open",
  since: 0,
  ...more,
})
const host = (name: string, network: object) => ({
  spec: { name },
  condition: "up",
  disk: { view: new Map() },
  actors: [{ state: { network } }, { id: 9, program: "scenario-agent" }],
})

test("a Pod's calls include those that another node drops, but not a goal's checks", () => {
  const tracked = [flow("10.0.0.1"), flow("10.0.0.2", { opener: 9 }), flow("10.0.0.3", { source: "10.244.1.9" })]
  const policyDrops = [source, "10.244.2.9"].map((from) => ({ at: 0, source: from, to: to("10.0.0.4") }))
  const hosts = [host("a", { tracked: { values: () => tracked } }), host("b", { policyDrops })]
  const pod = { metadata: { uid: "web" }, spec: { nodeName: "a" }, status: { podIP: source } }
  expect(viewPodActivity({ hosts, now: seconds(1), owns: () => true } as never, [pod as never]).connections).toEqual([
    { from: source, to: "10.0.0.1", isFailing: false },
    { from: source, to: "10.0.0.4", isFailing: true, isBlocked: true },
  ])
})
