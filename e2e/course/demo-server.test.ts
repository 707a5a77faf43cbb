import { beforeAll, expect, test } from "vitest"
import { seconds } from "../../src/core/base/time.ts"
import { diagnosisText } from "../../src/cli/diagnosis-text.ts"
import { act } from "../../src/dev/testing/monitoring.ts"
import { boot, type HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../src/world/cluster/topology.ts"
import {
  handlersFile,
  readHandlers,
  type Handler,
} from "../../src/machine/containers/programs/teaching-server/handlers.ts"

const handlers: readonly Handler[] = [
  { path: "/broken", error: "nil pointer" },
  { path: "/unclosed", keepsConnection: true },
  { path: "/large", retainsKiB: 10_240 },
  { feature: "ranking", latencyMillis: 2_000 },
]
const image = {
  name: "example.com/app:1",
  from: "orrery.dev/server:2",
  env: { PATHS: "/ /broken /unclosed /large" },
  files: { [handlersFile]: JSON.stringify(handlers) },
}

let empty: HeadlessCluster
beforeAll(() => {
  empty = boot({ ...defaultTopology, nodes: 1, images: [image] })
  empty.run(seconds(30))
})

function runCommand(name: string, variables: string): string {
  const flags = variables.replaceAll(/\S+/g, "--env=$&")
  return `kubectl run ${name} --image=${image.name} --port=8080 ${flags}`
}

/** The Pod `front` calls the Service `back`. */
function tiers(front: string, back = ""): HeadlessCluster {
  const cluster = empty.fork()
  act(cluster, `${runCommand("back", back)} --expose; ${runCommand("front", `CALLS=back:8080 ${front}`)} --expose`, 10)
  return cluster
}

const curl = "curl -s -o /dev/null -w '%{http_code} ' front:8080"
const statuses = (cluster: HeadlessCluster, paths: string): string =>
  act(cluster, `for path in ${paths}; do ${curl}$path; done`).trim()
const why = (cluster: HeadlessCluster): string => diagnosisText(cluster, "pods/default/front")
const accessLog = (cluster: HeadlessCluster, pod: string): readonly string[] =>
  act(cluster, `kubectl logs ${pod}`).match(/GET .*/g) ?? []

test("a failed call is retried under one request ID, and only the log has the error @medium", () => {
  const cluster = tiers("CALL_RETRIES=2")
  expect(act(cluster, "curl -s front:8080/broken")).toBe("502 Bad Gateway\n")
  const [line = ""] = accessLog(cluster, "front")
  expect(line).toMatch(/^GET \/broken 502 \d+ms id=\w{6} client=\S+ attempt=3 upstream=\S+:8080 upstream_status=500/)
  const attempt: unknown = expect.stringMatching(`${/id=\w+/.exec(line)?.[0]} .* error="nil pointer"`)
  expect(accessLog(cluster, "back")).toEqual([attempt, attempt, attempt])
  expect(statuses(cluster, "/ /missing")).toBe("200 404")
  expect(why(cluster)).toMatch(/every request for \/broken[^]*up to 3 calls/)
})

test("requests wait for a pooled connection, and time out once all have leaked @medium", () => {
  const cluster = tiers("POOL_SIZE=2", "LATENCY_MS=300")
  expect(act(cluster, `kubectl exec back -- sh -c "${curl} & ${curl} & ${curl} & wait"`).trim()).toBe("200 200 200")
  expect(accessLog(cluster, "front").map((line) => line.includes(" wait="))).toEqual([false, false, true])
  expect(why(cluster)).not.toContain("not returned")
  expect(statuses(cluster, "/unclosed / /unclosed /")).toBe("200 200 200 504")
  expect(act(cluster, "curl -s front:8080/metrics")).toContain("upstream_pool_in_use 2\n")
  expect(why(cluster)).toMatch(/not returned them[^]*pool of 2[^]*timeout of 1000 ms/)
})

test("a server rejects connections above its limit, and a client that exits closes its own @medium", () => {
  const cluster = tiers("POOL_SIZE=3", "MAX_CONNECTIONS=2")
  expect(statuses(cluster, "/ / / / / /")).toBe("200 200 502 200 200 502")
  expect(why(cluster)).toContain("back has rejected connections above its limit of 2")
  act(cluster, "kubectl delete pod front")
  expect(act(cluster, "curl -s back:8080/metrics")).toContain("http_open_connections 0\n")
})

test.each([
  [0, false],
  [1, true],
])("with a maximum connection age of %i s, a new endpoint gets requests: %s @medium", (age, isUsed) => {
  const cluster = tiers(`POOL_SIZE=1 POOL_MAX_AGE_SECONDS=${age}`)
  statuses(cluster, "/")
  act(cluster, `${runCommand("second", "")} --labels=run=back; kubectl label pod back run-`, 8)
  statuses(cluster, "/ /")
  expect(accessLog(cluster, "second").length > 0).toBe(isUsed)
  act(cluster, "kubectl delete pod back")
  expect(statuses(cluster, "/")).toBe("200")
})

test("a response is cached until its TTL ends @medium", () => {
  const cluster = tiers("CACHE_TTL_SECONDS=5")
  act(cluster, `${curl}; ${curl}; sleep 5; ${curl}`)
  expect(accessLog(cluster, "front").map((line) => /cache=(\w+)/.exec(line)?.[1])).toEqual(["miss", "hit", "miss"])
  expect(accessLog(cluster, "back")).toHaveLength(2)
})

test.each([
  [-1, "504"],
  [5, "200"],
])("with a DNS cache of %i s, a call to a recreated Service ends in a %s @medium", (ttl, status) => {
  const cluster = tiers(`DNS_CACHE_SECONDS=${ttl}`)
  statuses(cluster, "/")
  act(cluster, "kubectl delete service back; kubectl expose pod back", 35)
  expect(statuses(cluster, "/")).toBe(status)
  expect(why(cluster).includes("has cached the address")).toBe(ttl < 0)
})

test("a feature flag takes effect without a restart @medium", () => {
  const cluster = tiers("", "FEATURES_FILE=/tmp/flags")
  act(cluster, "kubectl exec back -- sh -c 'echo ranking=true > /tmp/flags'")
  expect(statuses(cluster, "/")).toBe("504")
  act(cluster, "kubectl exec back -- sh -c 'echo ranking=false > /tmp/flags'")
  expect(statuses(cluster, "/")).toBe("200")
})

test("memory that a handler retains counts towards the container's @medium", () => {
  const cluster = tiers("")
  const usageAfter = (paths: string): number => {
    statuses(cluster, paths)
    return Number(act(cluster, "kubectl exec back -- cat /sys/fs/cgroup/memory.current"))
  }
  const before = usageAfter("/")
  expect(usageAfter("/large /large /") - before).toBe(20 * 1_048_576)
  expect(why(cluster)).toContain("memory grows")
})

test("a copy of a cluster has its own pools and caches, and finishes the calls in flight @medium", () => {
  const original = tiers(
    "POOL_SIZE=1 CACHE_TTL_SECONDS=60 DNS_CACHE_SECONDS=60 CALL_TIMEOUT_MS=5000",
    "LATENCY_MS=2000",
  )
  statuses(original, "/large")
  original.start(curl)
  original.run(seconds(1))
  const copy = original.fork()
  expect(statuses(original, "/unclosed /broken")).toBe("200 504")
  expect(statuses(copy, "/broken")).toBe("502")
  expect(accessLog(copy, "front")[1]).toContain("GET / 200")
})

test("invalid settings and handlers are refused by name @medium", () => {
  expect(act(tiers("POOL_SIZE=many"), "kubectl logs front")).toContain("invalid value POOL_SIZE=many")
  expect(readHandlers("[")).toEqual({ ok: false, error: `${handlersFile} is not valid JSON` })
  expect(JSON.stringify(readHandlers('[{"cpuMillis": -1}]'))).toContain(`${handlersFile}[0].cpuMillis: `)
})
