// What holds back version 2 of the demo server: its queue, its connections, its caches and the bugs of its image.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { millis } from "../../../../core/base/time.ts"
import type { ServerReport, UpstreamReport } from "../../../../machine/containers/programs/teaching-server/report.ts"
import type { Reason } from "../../../why/contract.ts"
import { reason, type DiagnosisContext } from "../../rule.ts"
import { isServing, podKey, selectedBy, serviceAt, type Service } from "../../facts/pods.ts"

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
    ...noteIf(server.cpuBacklogMicros > cpuBacklog, "note/cpu-busy", pod, {}),
    ...limitNotes(pod, server, log),
    ...server.upstreams.flatMap((upstream) => routingNotes(pod, server, upstream, ctx)),
  ]
}

const noteIf = (holds: boolean, say: Reason["say"], pod: Pod, about: Reason["about"]): readonly Reason[] =>
  holds ? [reason(say, { pod: pod.metadata.name, ...about }, podKey(pod))] : []

function handlerNotes(pod: Pod, server: ServerReport): readonly Reason[] {
  const { image } = server.config
  const flagged = server.runningHandlers.find(
    ({ feature, latencyMillis, cpuMillis }) => feature && (latencyMillis || cpuMillis),
  )
  const broken = server.handlers.find(({ error, feature }) => error && !feature)
  const leakingFlag = server.handlers.find(({ retainsKiB }) => retainsKiB)?.feature ?? ""
  return [
    ...noteIf(broken !== undefined, "note/broken-path", pod, {
      image,
      path: broken?.path ?? server.settings.paths.join(", "),
    }),
    ...noteIf(flagged !== undefined, "note/slow-feature", pod, { feature: flagged?.feature ?? "" }),
    ...noteIf(server.retainedBytes > 0, "note/memory-leak", pod, {
      image,
      feature: leakingFlag,
      context: leakingFlag && "flag",
    }),
    ...noteIf(server.hasLeakedConnections, "note/connection-leak", pod, { image }),
  ]
}

function limitNotes(pod: Pod, { config, settings, queuedRequests }: ServerReport, log: string): readonly Reason[] {
  const { capacity, callMillisMax } = config.behaviour
  const { connectionsMax, poolSize, retries } = settings
  return [
    ...noteIf(queuedRequests > 0 || log.includes("server is busy"), "note/workers-busy", pod, { capacity }),
    ...noteIf(log.includes("too many connections"), "note/connection-limit", pod, { limit: connectionsMax }),
    ...noteIf(log.includes(" wait="), "note/pool-wait", pod, { size: poolSize }),
    ...noteIf(log.includes("deadline exceeded"), "note/call-timeout", pod, { millis: callMillisMax }),
    ...noteIf(log.includes(" attempt="), "note/retries", pod, { calls: retries + 1 }),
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
    ...noteIf(cached !== current, "note/stale-address", pod, { service: name, cached, current }),
    ...noteIf(unused.length > 0, "note/pinned-connections", pod, { service: name, unused: unused.join(", ") }),
  ]
}

/** The ready Pods that have no keep-alive connection, while others have. */
function unconnectedEndpoints(service: Service, ctx: DiagnosisContext): readonly string[] {
  const endpoints = selectedBy(ctx, service).filter(isServing)
  const unused = endpoints.filter((pod) => ctx.runtime?.demoServer(pod)?.clientConnections === 0)
  return unused.length < endpoints.length ? unused.map(({ metadata }) => metadata.name) : []
}
