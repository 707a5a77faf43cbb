import { formatTime, parseInstant, type Instant } from "../../../core/base/instant.ts"
import { nodeMetrics, podMetrics, type NodeMetrics, type PodMetrics } from "../../../core/api/kinds/metrics.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, Status } from "../../../core/api/meta.ts"
import type { ResourceList } from "../../../core/api/rules/resources.ts"
import { isFailure, notFound } from "../../../core/api/status.ts"
import { formatDuration } from "../../../core/base/duration.ts"
import { derived } from "../../../core/base/memo.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { HttpResponse } from "../../../machine/net/http.ts"
import { cachedList, instantNow, type RequestFlow } from "../server-calls.ts"
import { selects } from "../cache/dispatch.ts"
import { ok, targetOf, type HandlerResult, type Exchange, type Server } from "../exchange.ts"
import { addressOf } from "../nodes/kubelet.ts"
import { collectionKey, resourcesOf, type Resource, type Resources } from "../resources.ts"
import { listOptions } from "../verbs/list-options.ts"

// Serves metrics.k8s.io, which in a real cluster comes from metrics-server
// (https://github.com/kubernetes-sigs/metrics-server). The real one scrapes every kubelet every 15 s. Here the API
// server queries the kubelets on demand, and they return the values that the last scrape would have seen.

/** Containers younger than this have no metrics. */
const ageMin = seconds(10)
const windowMax = seconds(15)

/** Adds the metrics kinds to a server. */
export const extend = (server: Server): Server => ({ ...server, resources: extended(server.resources) })
const extended = derived(({ registry }: Resources) => resourcesOf(registry.with([nodeMetrics, podMetrics])))

/** Serves a get or list of metrics. */
export function* serveMetrics(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const { resource, server, info } = exchange
  const isPods = resource.kind.kind === podMetrics.kind
  const measured = server.resources.byId(isPods ? "/v1/pods" : "/v1/nodes")
  const options = listOptions({ ...exchange, resource: measured })
  if (isFailure(options)) return options
  const { namespace, name } = targetOf(exchange)
  const { objects } = yield* cachedList(collectionKey(measured, namespace))
  const selected = objects.filter(
    (object) => (name === "" || object.metadata.name === name) && selects(options, measured, object),
  )
  if (name !== "" && selected.length === 0) return notFound(measured.name, name)
  const items = isPods
    ? yield* podsMeasured(exchange, selected as Pod[])
    : yield* nodesMeasured(exchange, selected as readonly Node[])
  if (name === "")
    return ok({ kind: resource.kind.listKind, apiVersion: resource.kind.apiVersion, metadata: {}, items }, exchange)
  return items[0]
    ? ok(items[0], exchange)
    : notFound(
        { group: resource.kind.group, resource: resource.kind.kind.toLowerCase() },
        info.namespace === "" ? name : `${namespace}/${name}`,
      )
}

type Amounts = {
  readonly cpu?: { readonly time: string; readonly usageNanoCores: number }
  readonly memory?: { readonly workingSetBytes: number }
}

/** A kubelet's stats summary. See kubernetes/kubelet/server/summary.ts. */
type Summary = {
  readonly node: Amounts
  readonly pods: readonly {
    readonly podRef: { readonly name: string; readonly namespace: string }
    readonly containers: readonly (Amounts & { readonly name: string; readonly startTime: string })[]
  }[]
}

/**
 * Fetches the stats summaries of these nodes, by node name. Omits nodes that are not Ready or whose kubelet does not
 * respond successfully.
 */
function* summariesOf(nodes: readonly Node[]): RequestFlow<ReadonlyMap<string, Summary>> {
  const targets = nodes.flatMap((node) => {
    const kubelet = addressOf(node)
    return isFailure(kubelet) ||
      !node.status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True")
      ? []
      : [{ name: node.metadata.name, kubelet }]
  })
  const responses = (yield {
    type: "ask all",
    kubelets: targets.map(({ kubelet }) => kubelet),
    path: "/stats/summary?only_cpu_and_memory=true",
  }) as readonly (HttpResponse | Status)[]
  return new Map(
    responses.flatMap((each, i): [string, Summary][] =>
      isFailure(each) || each.status !== 200 ? [] : [[targets[i]?.name ?? "", (each as HttpResponse).body as Summary]],
    ),
  )
}

function* nodesMeasured({ resource }: Exchange, nodes: readonly Node[]): RequestFlow<readonly NodeMetrics[]> {
  const summaries = yield* summariesOf(nodes)
  const now = yield* instantNow()
  return nodes.flatMap((node) => {
    const { cpu, memory } = summaries.get(node.metadata.name)?.node ?? {}
    return cpu && memory
      ? [
          {
            ...headOf(resource, node, now),
            timestamp: cpu.time,
            window: formatDuration(windowMax),
            usage: usageOf({ cpu, memory }),
          },
        ]
      : []
  })
}

/** The metrics of these Pods. Queries only the nodes that run them. */
function* podsMeasured({ resource, server }: Exchange, pods: readonly Pod[]): RequestFlow<readonly PodMetrics[]> {
  const hosts = new Set(pods.map(({ spec }) => spec.nodeName))
  const { objects } = yield* cachedList(collectionKey(server.resources.byId("/v1/nodes"), ""))
  const summaries = yield* summariesOf((objects as readonly Node[]).filter(({ metadata }) => hosts.has(metadata.name)))
  const now = yield* instantNow()
  return pods.flatMap((pod) => {
    const found = summaries
      .get(pod.spec.nodeName ?? "")
      ?.pods.find(
        ({ podRef: { name, namespace } }) => name === pod.metadata.name && namespace === pod.metadata.namespace,
      )
    const containers = found?.containers ?? []
    const window = Math.min(...containers.map(windowOf)) as Micros
    const at = containers[0]?.cpu?.time
    // A Pod has no metrics if any of its containers is too young.
    if (at === undefined || window < ageMin) return []
    return [
      {
        ...headOf(resource, pod, now),
        timestamp: at,
        window: formatDuration(window),
        containers: containers.map((each) => ({ name: each.name, usage: usageOf(each) })),
      },
    ]
  })
}

/** The period that a container's metrics cover: its age, up to `windowMax`. */
function windowOf({ cpu, startTime }: Summary["pods"][number]["containers"][number]): Micros {
  const age = cpu ? (parseInstant(cpu.time) as Instant) - (parseInstant(startTime) as Instant) : 0
  return Math.min(windowMax, age) as Micros
}

const usageOf = ({ cpu, memory }: Amounts): ResourceList => ({
  cpu: cpu?.usageNanoCores ? `${cpu.usageNanoCores}n` : "0",
  memory: `${Math.floor((memory?.workingSetBytes ?? 0) / 1_024)}Ki`,
})

const headOf = (
  { kind: { kind, apiVersion } }: Resource,
  { metadata: { name, namespace, labels } }: ApiObject,
  now: Instant,
): ApiObject => ({
  kind,
  apiVersion,
  metadata: {
    name,
    ...(namespace ? { namespace } : {}),
    creationTimestamp: formatTime(now),
    ...(labels ? { labels } : {}),
  },
})
