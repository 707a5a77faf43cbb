import { seconds } from "../../../core/base/time.ts"
import { boot, type HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { defaultTopology, type Topology } from "../../../world/cluster/topology.ts"
import { applyObjects, objectsOfWorkload, visit, type SystemWorkload } from "../../testing/systems.ts"
import type { Bench, Measurement } from "../bench.ts"
import { thisCheckout } from "../built-site.ts"
import { importFrom } from "../checkout-engine.ts"

/** The shape of Online Boutique: 12 workloads and 16 calls. */
const shopCalls: Readonly<Record<string, readonly string[]>> = {
  shoppers: ["front"],
  front: ["ads", "cart", "checkout", "currency", "catalog", "suggestions", "shipping"],
  checkout: ["cart", "currency", "email", "payment", "catalog", "shipping"],
  suggestions: ["catalog"],
  cart: ["cache"],
}
const shopNames = [...new Set([...Object.keys(shopCalls), ...Object.values(shopCalls).flat()])]

/** One copy of the shop. The front end of each copy also calls that of the next, so that a request reaches all. */
function shop(copy: number, copies: number): readonly SystemWorkload[] {
  const portOf = (name: string): number => (name === "cache" ? 6379 : 8080)
  return shopNames.map((name) => {
    const env = Object.fromEntries((shopCalls[name] ?? []).map((to) => [`${to}_addr`, `${to}-${copy}:${portOf(to)}`]))
    if (name === "front" && copy + 1 < copies) env["next_addr"] = `front-${copy + 1}:8080`
    // The load generators of the other copies would add requests that are not counted.
    const replicas = name === "shoppers" && copy > 0 ? 0 : 1
    return {
      name: `${name}-${copy}`,
      env,
      replicas,
      ...(name !== "shoppers" && { port: portOf(name) }),
      ...(name === "cache" && { image: "redis:8" }),
    }
  })
}

function running(workloads: readonly SystemWorkload[], cluster = boot(defaultTopology)): HeadlessCluster {
  applyObjects(cluster, workloads.flatMap(objectsOfWorkload))
  cluster.run(seconds(120))
  return cluster
}

const shops = (copies: number): HeadlessCluster =>
  running(Array.from({ length: copies }, (_, copy) => shop(copy, copies)).flat())

/** The CPU seconds for each simulated second of visitors, after a warm-up. */
function cpuPerSecond(cluster: HeadlessCluster, target: string, rate: number, span: number): number {
  visit(cluster, [target], seconds(span / 4), rate)
  const before = process.cpuUsage()
  const [visits] = visit(cluster, [target], seconds(span), rate)
  const { user, system } = process.cpuUsage(before)
  if (visits?.served !== span * rate) throw new Error(`only ${visits?.served} of ${span * rate} requests were served`)
  return (user + system) / seconds(span)
}

/** The same traffic in any checkout, through the teaching server to nginx. */
async function withoutStandIns(checkout: string): Promise<Measurement> {
  const other = await importFrom<{ boot: typeof boot }>(checkout, "world/cluster/headless-cluster.ts")
  const topology = await importFrom<{ defaultTopology: Topology }>(checkout, "world/cluster/topology.ts")
  const workloads = [
    { name: "web", port: 8080, image: "orrery.dev/server:2", replicas: 3, env: { CALLS: "http://files" } },
    { name: "files", port: 80, image: "nginx:1.27", replicas: 3 },
  ]
  return { value: 1 / cpuPerSecond(running(workloads, other.boot(topology.defaultTopology)), "web:8080", 50, 240) }
}

export const calls: readonly Bench[] = [
  {
    id: "calls-shop",
    title: "12 workloads with 16 calls and 5 visitors/s, simulated time",
    unit: "s/s",
    aim: { atLeast: 20 },
    run: () => ({ value: 1 / cpuPerSecond(shops(1), "front-0:8080", 5, 240) }),
  },
  {
    id: "calls-tenfold",
    title: "CPU time per request with ten times as many workloads and calls, as a multiple",
    unit: "×",
    aim: { atMost: 15 },
    run() {
      const [one, ten] = [
        cpuPerSecond(shops(1), "front-0:8080", 5, 240),
        cpuPerSecond(shops(10), "front-0:8080", 5, 40),
      ]
      return { value: ten / one, beside: { "ms/request": one * 200, "ms/request, tenfold": ten * 200 } }
    },
  },
  {
    id: "calls-simulated",
    title: "6 Pods without stand-ins and 50 visitors/s, simulated time",
    unit: "s/s",
    slowdownMax: 0.03,
    run: () => withoutStandIns(thisCheckout),
    runIn: withoutStandIns,
  },
]
