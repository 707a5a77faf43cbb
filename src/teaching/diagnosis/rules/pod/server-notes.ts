// What holds back version 2 of the demo server: its queue, its connections, its caches and the bugs of its image.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { millis } from "../../../../core/base/time.ts"
import type { ServerReport, UpstreamReport } from "../../../../machine/containers/programs/teaching-server/report.ts"
import { defineCause, type Cause, type Reason } from "../../cause.ts"
import { isServing, podKey, selectedBy, serviceAt, type Service } from "../../facts/pods.ts"
import type { Values } from "../../phrases.ts"
import type { DiagnosisContext } from "../../rule.ts"

const cpuBusy = defineCause("note/cpu-busy", {
  text: "Requests in {{pod}} are waiting for its CPU. The server uses at most one.",
})
const brokenPath = defineCause("note/broken-path", {
  text: "{{pod}} runs {{image}}, which fails every request for {{path}}.",
})
const slowFeature = defineCause("note/slow-feature", {
  text: "The feature flag {{feature}} is on in {{pod}}, and makes requests slower.",
})
const memoryLeak = defineCause("note/memory-leak", {
  text: {
    default: "{{pod}} runs {{image}}, whose memory grows with the requests that it serves.",
    flag: "{{pod}} holds memory for each request that it served while the feature flag {{feature}} was on.",
  },
})
const connectionLeak = defineCause("note/connection-leak", {
  text: "{{pod}} runs {{image}}, which has taken connections from its pool and not returned them.",
})
const workersBusy = defineCause("note/workers-busy", {
  text: "More requests have reached {{pod}} than the {{capacity}} that it handles at a time (CAPACITY).",
})
const connectionLimit = defineCause("note/connection-limit", {
  text: "{{pod}} has rejected connections above its limit of {{limit}} (MAX_CONNECTIONS).",
})
const poolWait = defineCause("note/pool-wait", {
  text: "Requests in {{pod}} have waited for a connection from its pool of {{size}} (POOL_SIZE).",
})
const callTimeout = defineCause("note/call-timeout", {
  text: "Calls from {{pod}} have reached their timeout of {{millis}} ms (CALL_TIMEOUT_MS).",
})
const retriedCalls = defineCause("note/retries", {
  text: "{{pod}} retries failed calls, so one request becomes up to {{calls}} calls (CALL_RETRIES).",
})
const staleAddress = defineCause("note/stale-address", {
  text: "{{pod}} has cached the address {{cached}} for Service {{service}}, which now has {{current}} (DNS_CACHE_SECONDS).",
})
const pinnedConnections = defineCause("note/pinned-connections", {
  text: "{{pod}} keeps its connections to {{service}} open, and a Service balances only new connections. None leads to {{unused}}.",
})

/** How many lines of the last minute's access log are examined. */
const logLines = 50
/** Less queued CPU work than this is not worth a note. */
const cpuBacklog = millis(200)

export function serverNotes(pod: Pod, ctx: DiagnosisContext): readonly Reason[] {
  const server = ctx.runtime?.demoServer(pod)
  if (!server) return []
  const log = pod.spec.containers.flatMap(({ name }) => ctx.runtime?.log(pod, name, logLines) ?? []).join("\n")
  return [
    ...handlerNotes(pod, server),
    ...noteIf(server.cpuBacklogMicros > cpuBacklog, cpuBusy, pod, {}),
    ...limitNotes(pod, server, log),
    ...server.upstreams.flatMap((upstream) => routingNotes(pod, server, upstream, ctx)),
  ]
}

const noteIf = (holds: boolean, note: Cause, pod: Pod, about: Values): readonly Reason[] =>
  holds ? [note({ pod: pod.metadata.name, ...about }, podKey(pod))] : []

function handlerNotes(pod: Pod, server: ServerReport): readonly Reason[] {
  const { image } = server.config
  const flagged = server.runningHandlers.find(
    ({ feature, latencyMillis, cpuMillis }) => feature && (latencyMillis || cpuMillis),
  )
  const broken = server.handlers.find(({ error, feature }) => error && !feature)
  const leakingFlag = server.handlers.find(({ retainsKiB }) => retainsKiB)?.feature ?? ""
  return [
    ...noteIf(broken !== undefined, brokenPath, pod, {
      image,
      path: broken?.path ?? server.settings.paths.join(", "),
    }),
    ...noteIf(flagged !== undefined, slowFeature, pod, { feature: flagged?.feature ?? "" }),
    ...noteIf(server.retainedBytes > 0, memoryLeak, pod, {
      image,
      feature: leakingFlag,
      context: leakingFlag && "flag",
    }),
    ...noteIf(server.hasLeakedConnections, connectionLeak, pod, { image }),
  ]
}

function limitNotes(pod: Pod, { config, settings, queuedRequests }: ServerReport, log: string): readonly Reason[] {
  const { capacity, callMillisMax } = config.behaviour
  const { connectionsMax, poolSize, retries } = settings
  return [
    ...noteIf(queuedRequests > 0 || log.includes("server is busy"), workersBusy, pod, { capacity }),
    ...noteIf(log.includes("too many connections"), connectionLimit, pod, { limit: connectionsMax }),
    ...noteIf(log.includes(" wait="), poolWait, pod, { size: poolSize }),
    ...noteIf(log.includes("deadline exceeded"), callTimeout, pod, { millis: callMillisMax }),
    ...noteIf(log.includes(" attempt="), retriedCalls, pod, { calls: retries + 1 }),
  ]
}

/** Where the Pod's calls go, if that is not where the Service would send them now. */
function routingNotes(
  pod: Pod,
  server: ServerReport,
  upstream: UpstreamReport,
  ctx: DiagnosisContext,
): readonly Reason[] {
  const [name = "", namespace = pod.metadata.namespace] = upstream.host.split(".")
  const service = serviceAt(ctx, `services/${namespace}/${name}`)
  const current = service?.spec?.clusterIP
  if (!service || !current || current === "None") return []
  const cached = upstream.cachedAddress ?? current
  const { poolSize, connectionSecondsMax } = server.settings
  const unused = poolSize > 0 && connectionSecondsMax === 0 ? unconnectedEndpoints(service, ctx) : []
  return [
    ...noteIf(cached !== current, staleAddress, pod, { service: name, cached, current }),
    ...noteIf(unused.length > 0, pinnedConnections, pod, { service: name, unused: unused.join(", ") }),
  ]
}

/** The ready Pods that have no keep-alive connection, while others have. */
function unconnectedEndpoints(service: Service, ctx: DiagnosisContext): readonly string[] {
  const endpoints = selectedBy(ctx, service).filter(isServing)
  const unused = endpoints.filter((pod) => ctx.runtime?.demoServer(pod)?.clientConnections === 0)
  return unused.length < endpoints.length ? unused.map(({ metadata }) => metadata.name) : []
}
