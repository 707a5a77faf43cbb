import { readdirSync, readFileSync } from "node:fs"
import { describe, expect, test } from "vitest"
import { minutes, seconds } from "../../core/base/time.ts"
import { applyObjects, objectsOfWorkload, visit, type SystemWorkload } from "../../dev/testing/systems.ts"
import { sharedFolder } from "../../dev/testing/tables.ts"
import { boot, type HeadlessCluster } from "./headless-cluster.ts"
import { defaultTopology } from "./topology.ts"

function running(workloads: SystemWorkload[], topology = {}) {
  const cluster = boot({ ...defaultTopology, nodes: 2, ...topology })
  applyObjects(cluster, workloads.flatMap(objectsOfWorkload))
  cluster.run(seconds(20))
  return cluster
}

const logOf = (cluster: HeadlessCluster, name: string) =>
  cluster.command(`kubectl logs -l app=${name} --tail=-1`).output
const requestsAt = (cluster: HeadlessCluster, name: string) => logOf(cluster, name).match(/answered GET/g)?.length ?? 0
const urlsOf = (names: string[]) =>
  Object.fromEntries(names.map((name) => [`${name.toUpperCase()}_URL`, `http://${name}`]))

describe("the work for one request @medium", () => {
  const layers = [["top"], ["a1", "b1"], ["a2", "b2"], ["a3", "b3"], ["a4", "b4"], ["end"]]
  const ladder = (kind: string) =>
    layers.flatMap((layer, i) => {
      const below = layers[i + 1] ?? ["top"]
      const env = { ...urlsOf(below), ORRERY_CALLS: below.map((name) => `${name}=${kind}`).join() }
      return layer.map((name) => ({ name, port: 80, env, replicas: 2 }))
    })

  test("is one call for each arrow, also with 16 routes and a cycle", () => {
    const cluster = running(ladder("needed"))
    expect(visit(cluster, ["top"], seconds(1), 1)).toEqual([{ served: 1, lost: 0 }])
    expect(["top", "a1", "a4", "end"].map((name) => requestsAt(cluster, name))).toEqual([2, 1, 2, 2])
  })

  test("does not follow each route of optional calls", () => {
    const cluster = running(ladder("optional"))
    visit(cluster, ["top"], seconds(1), 1)
    expect(requestsAt(cluster, "end")).toBe(4)
  })
})

test("a call to a list succeeds while one of its members answers @medium", () => {
  const cluster = running([
    { name: "web", port: 80, env: { BROKERS: "broker-1:9092,broker-2:9092" } },
    ...["broker-1", "broker-2"].map((name) => ({ name, port: 9092 })),
  ])
  const lostWithout = (name: string) => {
    cluster.enter(`kubectl scale deployment ${name} --replicas=0 && sleep 5`)
    return visit(cluster, ["web"])[0]?.lost
  }
  expect(["broker-1", "broker-2"].map(lostWithout)).toEqual([0, 5])
})

test("a stand-in finishes its open requests before it exits @medium", () => {
  const cluster = running([
    { name: "web", port: 80, env: urlsOf(["slow"]) },
    { name: "slow", port: 80, image: "orrery.dev/server:1", env: { PORT: "80", LATENCY_MS: "3000" } },
  ])
  const request = cluster.start("curl -s -m 8 web & sleep 1; kubectl delete pod -l app=web --wait=false; wait")
  cluster.run(seconds(10))
  expect(request().output).toContain("(stand-in) on web")
})

test("a stand-in listens on PORT, although containerPort is another @medium", () => {
  const cluster = running([
    { name: "web", port: 3000, env: { PORT: "3000" }, container: { ports: [{ containerPort: 80 }] } },
  ])
  expect(visit(cluster, ["web:3000"])).toEqual([{ served: 5, lost: 0 }])
})

test("before profile 7, a stand-in calls nothing @medium", () => {
  const cluster = running(
    [
      { name: "web", port: 80, env: urlsOf(["api"]) },
      { name: "api", port: 80, replicas: 0 },
    ],
    { profile: 6 },
  )
  expect(visit(cluster, ["web"])).toEqual([{ served: 5, lost: 0 }])
  expect(cluster.command("kubectl set env deployment/web ORRERY_CALLS=api").output).toContain("stand-ins call nothing")
})

const systems = sharedFolder("manifests/systems")

function published(name: string, namespace = "default") {
  const path = `${systems}/${name}`
  const files = name.endsWith(".yaml") ? [path] : readdirSync(path).map((file) => `${path}/${file}`)
  const cluster = boot({ ...defaultTopology, nodes: 6 })
  if (namespace !== "default") cluster.enter(`kubectl create namespace ${namespace}`)
  const stdin = files.map((file) => readFileSync(file, "utf8")).join("\n---\n")
  const { output, problem } = cluster.command(`kubectl apply -n ${namespace} -f -`, { stdin })
  expect(problem).toBe("")
  cluster.run(minutes(3))
  return { cluster, notices: output.match(/^Orrery:.*/gm) ?? [] }
}

describe.skipIf(!systems)("a published system (needs the shared manifests) @slow", () => {
  test.each([
    ["boutique.yaml", "default", "frontend"],
    ["bank-of-anthos", "default", "frontend"],
    ["aks-store.yaml", "default", "order-service:3000"],
    ["opentelemetry-demo.yaml", "otel-demo", "opentelemetry-demo-frontendproxy.otel-demo:8080"],
    ["sock-shop.yaml", "sock-shop", "front-end.sock-shop"],
    ["yelb.yaml", "default", "yelb-ui"],
  ])("%s loses no request, and its assumptions take a few lines", (name, namespace, entrance) => {
    const { cluster, notices } = published(name, namespace)
    expect(visit(cluster, [entrance], seconds(4))).toEqual([{ served: 20, lost: 0 }])
    expect(notices.length).toBeLessThanOrEqual(4)
  })

  test("Online Boutique fails with each of four faults", () => {
    const { cluster: healthy } = published("boutique.yaml")
    const spec = { podSelector: { matchLabels: { app: "frontend" } }, egress: [{ to: [{ podSelector: {} }] }] }
    const policy = { apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", metadata: { name: "no-dns" } }
    for (const [command, error] of [
      ["kubectl scale deployment redis-cart --replicas=0", 'cartservice:7070/": 500'],
      ["kubectl scale deployment productcatalogservice --replicas=0", "3550: connect: connection refused"],
      ["kubectl set env deployment frontend CART_SERVICE_ADDR=cartservce:7070", "lookup cartservce: no such host"],
      ["kubectl apply -f -", "lookup productcatalogservice: i/o timeout"],
    ] as const) {
      const cluster = healthy.fork()
      cluster.enter(command, JSON.stringify({ ...policy, spec: { ...spec, policyTypes: ["Egress"] } }))
      cluster.run(minutes(1))
      expect(visit(cluster, ["frontend"])).toEqual([{ served: 0, lost: 5 }])
      expect(logOf(cluster, "frontend")).toContain(error)
    }
  })
})
