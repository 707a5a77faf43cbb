// Builds systems of stand-ins, and sends them requests.
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import type { HeadlessCluster } from "../../world/cluster/headless-cluster.ts"

export interface SystemWorkload {
  readonly name: string
  /** Without a port, it gets no Service. */
  readonly port?: number
  readonly image?: string
  readonly replicas?: number
  readonly env?: Readonly<Record<string, string>>
  /** Further fields of its container. */
  readonly container?: JsonObject
  readonly volumes?: readonly JsonObject[]
}

/** A Deployment and its Service. */
export function objectsOfWorkload(workload: SystemWorkload): readonly JsonObject[] {
  const { name, port, image = `example.com/${name}:1`, replicas = 1, env = {}, container, volumes = [] } = workload
  const labels = { app: name }
  const variables = Object.entries(env).map(([variable, value]) => ({ name: variable, value }))
  const main = { name: "main", image, env: variables, ...(port && { ports: [{ containerPort: port }] }), ...container }
  const template = { metadata: { labels }, spec: { containers: [main], volumes } }
  const spec = { replicas, selector: { matchLabels: labels }, template }
  const deployment = { apiVersion: "apps/v1", kind: "Deployment", metadata: { name }, spec }
  if (port === undefined) return [deployment]
  return [
    deployment,
    { apiVersion: "v1", kind: "Service", metadata: { name }, spec: { selector: labels, ports: [{ port }] } },
  ]
}

export function applyObjects(cluster: HeadlessCluster, items: readonly JsonObject[]): void {
  const problem = cluster.enter("kubectl apply -f -", JSON.stringify({ apiVersion: "v1", kind: "List", items }))
  if (problem) throw new Error(problem)
}

export interface Visits {
  readonly served: number
  readonly lost: number
}

/** Sends evenly spaced visitors to each target, such as "web.shop:80", and waits for the last responses. */
export function visit(
  cluster: HeadlessCluster,
  targets: readonly string[],
  duration = seconds(1),
  rate = 5,
): readonly Visits[] {
  const ids = targets.map((_, i) => `visit-${cluster.now}-${i}`)
  const settings = {
    rate,
    path: "/",
    timeoutMillis: 2_000,
    from: "inside",
    keepAlive: false,
    arrivals: "even",
  } as const
  for (const [i, id] of ids.entries())
    cluster.sendTraffic({ type: "traffic/start", id, target: targets[i] ?? "", ...settings })
  cluster.run(duration)
  for (const id of ids) cluster.sendTraffic({ type: "traffic/stop", id })
  cluster.run(seconds(3))
  return ids.map((id) => ({ served: cluster.flows[id]?.answered ?? 0, lost: cluster.flows[id]?.failed ?? 0 }))
}
