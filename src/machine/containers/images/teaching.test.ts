import { expect, it } from "vitest"
import { Laptop } from "../../../dev/testing/laptop.ts"

const server = (name: string, env: Readonly<Record<string, string>>, fields: object = {}): object => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, labels: { app: name } },
  spec: {
    terminationGracePeriodSeconds: 10,
    containers: [
      {
        name: "server",
        image: "orrery.dev/server",
        env: Object.entries(env).map(([key, value]) => ({ name: key, value })),
        ...fields,
      },
    ],
  },
})
const service = (name: string): object => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name },
  spec: { selector: { app: name }, ports: [{ port: 80, targetPort: 8080 }] },
})

/** Starts a cluster with these objects and a client Pod, and runs it for a while. */
function clusterWith(objects: readonly object[]): Laptop {
  const laptop = new Laptop()
  laptop.run(20)
  laptop.exec(
    "kubectl apply -f -",
    20,
    JSON.stringify({ apiVersion: "v1", kind: "List", items: [server("asker", {}), ...objects] }),
  )
  return laptop
}

const execInClient = (laptop: Laptop, script: string, within = 5): string =>
  laptop.exec(`kubectl exec asker -- sh -c '${script}'`, within)

it("the demo server calls its upstreams by name, and fails with them unless it has a fallback @slow", () => {
  const laptop = clusterWith([
    server("back", { TEXT: "goods" }),
    service("back"),
    server("front", { TEXT: "shop", CALLS: "http://back" }),
    service("front"),
    server("wary", { CALLS: "http://back", FALLBACK: "sold out" }),
    service("wary"),
  ])
  expect(execInClient(laptop, "curl -s front; curl -s wary")).toBe("shop\n  goods\nHello from wary\n  goods\n[0]")
  laptop.exec("kubectl delete pod back", 12)
  expect(execInClient(laptop, "curl -s -w %{http_code} front; curl -s wary")).toBe(
    "back: Failed to connect to back port 80 after 0 ms: Could not connect to server\n502Hello from wary\n  sold out\n[0]",
  )
})

it("the demo server applies its capacity, latency and failure rate @slow", () => {
  const laptop = clusterWith([
    server("small", { LATENCY_MS: "200", CAPACITY: "1", QUEUE: "1" }),
    service("small"),
    server("bad", { FAIL_PERCENT: "50" }),
    service("bad"),
  ])
  expect(execInClient(laptop, "for i in 1 2 3; do curl -s -o /dev/null small & done; wait").trim()).toBe("[0]")
  expect(laptop.exec("kubectl logs small")).toBe("listening on port 8080\n/ 200 after 200 ms\n/ 200 after 200 ms\n[0]")
  const failed = execInClient(
    laptop,
    'for i in $(seq 40); do curl -s -o /dev/null -w "%{http_code}\\n" bad; done | grep -c 500',
    20,
  ).split("\n")[0]
  expect(Number(failed)).toBeGreaterThan(10)
  expect(Number(failed)).toBeLessThan(30)
})

it("the demo server starts late, crashes or hangs as configured, and probes detect it @slow", () => {
  const probe = { httpGet: { path: "/", port: 8080 }, periodSeconds: 1, failureThreshold: 2 }
  const laptop = clusterWith([
    server("late", { START_SECONDS: "5" }, { readinessProbe: probe }),
    server("crash", { CRASH_AFTER: "3" }),
    server("hang", { HANG_AFTER: "4" }, { livenessProbe: probe }),
    server("typo", { CAPACITY: "many" }),
    server("help", {}, { args: ["--help"] }),
  ])
  expect(laptop.exec("kubectl logs late")).toMatch(
    /^starting, which takes 5 s \(START_SECONDS\)\nlistening on port 8080\n\/ 200 after 0 ms\n/,
  )
  expect(laptop.exec("kubectl logs crash -p")).toBe("listening on port 8080\ncrashing after 3 s (CRASH_AFTER)\n[0]")
  expect(laptop.exec("kubectl describe pod hang", 3)).toMatch(
    /Liveness probe failed: Get "http:\/\/10\.244\.\d+\.\d+:8080\/": context deadline exceeded/,
  )
  expect(laptop.exec("kubectl logs typo")).toMatch(/^invalid value CAPACITY=many: /)
  expect(laptop.exec("kubectl logs help")).toMatch(/^CALLS +upstreams to call/m)
})

it("the demo server finishes in-flight requests on SIGTERM, unless its shutdown is abrupt @slow", () => {
  const laptop = clusterWith([
    server("kind", { LATENCY_MS: "2000" }),
    service("kind"),
    server("rude", { LATENCY_MS: "2000", SHUTDOWN: "abrupt" }),
    service("rude"),
  ])
  const [kind, rude] = ["kind", "rude"].map((name) =>
    laptop.enter(`kubectl exec asker -- curl -s -w %{http_code} ${name}`),
  )
  laptop.run(1)
  laptop.exec("kubectl delete pod kind rude --wait=false", 3)
  expect(laptop.output(kind ?? "")).toBe("Hello from kind\n200[0]")
  expect(laptop.output(rude ?? "")).toBe("000command terminated with exit code 56\n[56]")
})
