import { assert, expect, test } from "vitest"
import { throttledContainers } from "../../src/machine/containers/resources/throttled.ts"
import { openCatalogue } from "../../src/messages/catalogue.ts"
import { runResultsText } from "../../src/messages/history-text.ts"
import { BatchRunner } from "../../src/world/cluster/batch-runner.ts"
import { runExperiment } from "../../src/world/experiments/experiment-runner.ts"
import { readExperiment } from "../../src/world/experiments/read-experiment.ts"
import type { TrafficState } from "../../src/world/traffic/types.ts"

openCatalogue()

/** An experiment with the demo server behind a Service. */
function setupOf({ env = {}, container = {}, traffic = {}, cluster = {}, experiment = {}, spec = {} }) {
  const [metadata, labels] = [{ name: "web" }, { app: "web" }]
  const variables = Object.entries(env).map(([name, value]) => ({ name, value: String(value) }))
  const containers = [{ name: "web", image: "orrery.dev/server:1", env: variables, ...container }]
  const template = { metadata: { labels }, spec: { containers } }
  const objects = [
    { apiVersion: "apps/v1", kind: "Deployment", metadata, spec: { selector: { matchLabels: labels }, template } },
    {
      apiVersion: "v1",
      kind: "Service",
      metadata,
      spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] },
    },
  ]
  const scenario = {
    cluster: { profile: 6, nodes: 1, ...cluster },
    manifests: ["app.yaml"],
    traffic: [{ name: "users", to: "svc/web", rps: 10, timeout: "30s", ...traffic }],
    experiment: { duration: "30s", ...experiment },
    ...spec,
  }
  const files = {
    "a.yaml": JSON.stringify({ apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata, spec: scenario }),
    "app.yaml": objects.map((each) => JSON.stringify(each)).join("\n---\n"),
  }
  const setup = readExperiment({ file: "a.yaml", files })
  assert("scenario" in setup, JSON.stringify(setup))
  return setup
}

function run(options: Parameters<typeof setupOf>[0], seed = 1) {
  const { topology, script } = setupOf(options).scenario
  const { kernel } = new BatchRunner(topology).run(script, seed)
  const flow = (kernel.inspect("traffic")[0] as TrafficState).flows["users"]
  assert(flow)
  const total = Object.entries(flow.latencies).reduce((sum, [micros, count]) => sum + Number(micros) * count, 0)
  const isThrottled = kernel.hosts.some((host) => throttledContainers(host, kernel.now).length > 0)
  const throughput = flow.answered / ((kernel.now - flow.startedAt) / 1e6)
  return { ...flow, throughput, meanMillis: total / flow.answered / 1_000, isThrottled }
}

test.each([0.3, 0.6, 0.8])("at a load of %d, the mean wait is that of an M/D/1 queue @slow", (load) => {
  const [serviceMillis, networkMillis] = [20, 20]
  const traffic = { rps: (load * 1_000) / serviceMillis }
  const options = { env: { CPU_MS: serviceMillis }, traffic, experiment: { duration: "3m" } }
  const waits = [1, 2, 3, 4].map((seed) => run(options, seed).meanMillis - serviceMillis - networkMillis)
  expect(new Set(waits).size).toBe(waits.length)
  // The Pollaczek–Khinchine formula, for a fixed service time.
  const expected = (load * serviceMillis) / (2 * (1 - load))
  const mean = waits.reduce((sum, wait) => sum + wait) / waits.length
  expect(Math.abs(mean / expected - 1)).toBeLessThan(0.15)
})

test.each([
  [1, {}, 10],
  [3, {}, 30],
  [8, {}, 40],
  [8, { cpu: "1500m" }, 15],
  [1, { cpu: "500m" }, 5],
])("%d threads with the limits %j on four CPUs finish %d tasks of 100 ms a second @slow", (threads, limits, rate) => {
  const env = { CPU_MS: 100, THREADS: threads }
  const { throughput } = run({
    env,
    container: { resources: { limits } },
    traffic: { rps: 60 },
    experiment: { duration: "20s" },
  })
  expect(throughput / rate).toBeCloseTo(1, 1)
})

test.each([
  ["orrery.dev/server:1", "/", 20],
  ["nginxinc/nginx-unprivileged", "/", 20],
  ["orrery.dev/webhook", "/healthz", 10],
])("with a hundredth of a CPU, %s answers %s about %d times a second @slow", (image, path, rate) => {
  const container = { image, resources: { limits: { cpu: "10m" } } }
  const { throughput, isThrottled } = run({ env: { PORT: 8080 }, container, traffic: { rps: 30, path } })
  expect(throughput / rate).toBeCloseTo(1, 1)
  expect(isThrottled).toBe(true)
})

test("many threads are throttled at half of a limit that one thread never reaches @slow", () => {
  const container = { resources: { limits: { cpu: "1" } } }
  const throttled = [1, 4].map((threads) => run({ env: { CPU_MS: 50, THREADS: threads }, container }).isThrottled)
  expect(throttled).toEqual([false, true])
})

test.each([
  [6, { CPU_MS: 200 }, true],
  [6, { CPU_MS: 200, THREADS: 4 }, false],
  [6, { LATENCY_MS: 3_000 }, false],
  [6, { LATENCY_MS: 3_000, CAPACITY: 5 }, true],
  [5, { CPU_MS: 200 }, false],
  [5, { CPU_MS: 200, THREADS: 1 }, true],
])("on profile %d with %j, the liveness probe fails: %s @slow", (profile, env, fails) => {
  const container = { livenessProbe: { httpGet: { path: "/healthz", port: 8080 }, periodSeconds: 2 } }
  const { history } = runExperiment(
    setupOf({ cluster: { profile }, env: { ...env, HEALTH_PATH: "/healthz" }, container }),
  )
  expect(history?.lanes.some(({ marks }) => marks.some(({ type }) => type === "liveness"))).toBe(fails)
})

test.each([
  ["5s", 0, 5],
  ["5s", 3, 2],
  ["5s", 7, 0],
  ["0s", 2, 0],
])(
  "with a routing delay of %s and a preStop sleep of %d s, requests fail for about %d s @slow",
  (routing, sleep, lost) => {
    const { failed } = run({
      cluster: { delays: { routing } },
      container: { lifecycle: { preStop: { sleep: { seconds: sleep } } } },
      traffic: { arrivals: "even", timeout: "2s" },
      spec: { timeline: [{ name: "release", at: "10s", do: { kubectl: "set env deployment/web VERSION=2" } }] },
    })
    expect(failed / 10).toBeGreaterThanOrEqual(lost * 0.9)
    // kube-proxy writes its rules at most once a second.
    expect(failed / 10).toBeLessThanOrEqual(lost && lost + 1.1)
  },
)

test("a run's result counts retries, and says what a percentile leaves out @slow", () => {
  const readouts = ["p99", "sent"].map((label) => ({ label, value: `traffic('users').${label}` }))
  const setup = setupOf({ env: { FAIL_PERCENT: 50 }, traffic: { retry: { tries: 2 } }, experiment: { readouts } })
  expect(runResultsText(runExperiment(setup))).toMatch(
    /^(\d+) of \d+ requests failed; 1\d\d retries; p99: \d+ ms, not counting \1 failed requests; sent: \d+$/,
  )
})
