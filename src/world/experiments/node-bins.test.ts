import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { runSource, podWith, sourceWith } from "./fixtures/runs.ts"

const requesting = (cpu: string): object => ({ resources: { requests: { cpu, memory: "64Mi" } } })

test("bins hold what the scheduler counts @medium", () => {
  const short = { image: "busybox", command: ["true"], ...requesting("500m") }
  const pods = [
    podWith("bare", requesting("100m"), { initContainers: [{ name: "init", ...short }] }),
    podWith("done", short, { restartPolicy: "Never" }),
    podWith("huge", requesting("100")),
  ]
  const timeline = [{ name: "create", at: "1s", do: { kubectl: "create deployment web --image=nginx" } }]
  const runner = runSource(sourceWith(pods, { timeline }), {}, { warmUp: seconds(5) })
  const { nodes, pending } = runner.nodeBins("cpu")
  expect(nodes).toMatchObject([{ name: "node-1", capacity: 4 }])
  expect(nodes[0]?.pods.filter(({ isSystem }) => !isSystem)).toMatchObject([
    { workload: "bare", request: 0.5 },
    { workload: "web", request: 0 },
  ])
  expect(pending).toEqual([{ name: "huge", workload: "huge", request: 100 }])
  expect(runner.nodeBins("memory").pending).toMatchObject([{ request: 64 }])
})

test("a control plane node is a bin once it has a user's Pod", () => {
  const spec = { nodeSelector: { "node-role.kubernetes.io/control-plane": "" }, tolerations: [{ operator: "Exists" }] }
  expect(runSource(sourceWith([podWith("web", {}, spec)])).nodeBins("cpu").nodes).toHaveLength(2)
})
