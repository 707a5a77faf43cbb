import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { nameOf, textAt } from "../../../../core/base/json-path.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { topOwnerOf } from "../../facts/pod-case.ts"
import { isServing, podKey, selectedBy, serviceAt, serviceKey, type Service } from "../../facts/pods.ts"
import type { Upstream } from "../../facts/calls.ts"
import type { DiagnosisContext } from "../../rule.ts"
import { pathProblems } from "./connections.ts"
import { resolverProblems } from "./dns.ts"
import { noSuchPodPort } from "./requested-port.ts"

const unknownHost = defineCause("not/upstream-unknown", {
  text: {
    default:
      "The host {{host}} in {{origin}} does not resolve: there is no Service {{service}} in the namespace {{namespace}}.",
    elsewhere:
      "The host {{host}} in {{origin}} does not resolve: Service {{service}} is in the namespace {{other}}, not in {{namespace}}.",
  },
  names: { value: "host" },
})
const unknownPort = defineCause("not/upstream-port", {
  text: "The address in {{origin}} has port {{port}}, but Service {{service}} has only: {{ports}}.",
  names: { value: "port" },
})
const brokenUpstream = defineCause("not/upstream-broken", {
  text: {
    default: "{{caller}} calls Service {{service}} (named in {{origin}}), which has a problem.",
    down: "{{caller}} calls Service {{service}} (named in {{origin}}), which has no ready endpoints.",
  },
})

/** A client of a headless Service connects to a Pod's own port, whatever ports the Service lists. */
export function closedPodPort(service: Service, port: number | undefined, ctx: DiagnosisContext): readonly Reason[] {
  const pod = service.spec?.clusterIP === "None" ? selectedBy(ctx, service).find(isServing) : undefined
  const open = pod && ctx.runtime?.listeningPorts(pod, "TCP")
  if (!pod || !port || !open?.length || open.includes(port)) return []
  return [noSuchPodPort({ name: pod.metadata.name, port, ports: open.join(", "), context: "others" }, podKey(pod))]
}

/** Why a Pod cannot resolve or reach an upstream. */
export function upstreamProblems(pod: Pod, upstream: Upstream, ctx: DiagnosisContext): readonly Reason[] {
  const { name, namespace, host, origin, port } = upstream
  const about = { pod: pod.metadata.name, host, origin, service: name, namespace }
  const service = serviceAt(ctx, `services/${namespace}/${name}`)
  if (!service) {
    const other = textAt(
      ctx.list("services").find((each) => nameOf(each) === name),
      "metadata",
      "namespace",
    )
    return [unknownHost({ ...about, other, context: other === "" ? "" : "elsewhere" }, podKey(pod))]
  }
  const ports = (service.spec?.ports ?? []).map((each) => each.port)
  const isProxied = service.spec?.type !== "ExternalName" && service.spec?.clusterIP !== "None"
  if (isProxied && port !== undefined && !ports.includes(port))
    return [unknownPort({ ...about, port, ports: ports.join(", ") }, podKey(pod))]
  const hasEndpoints = selectedBy(ctx, service).some(isServing)
  const reasons = ctx.blockersOf(serviceKey(service))
  return [
    ...resolverProblems(pod, ctx),
    ...closedPodPort(service, port, ctx),
    ...pathProblems(pod, service, port, ctx),
    ...(reasons.length > 0
      ? [
          brokenUpstream(
            { caller: nameOf(topOwnerOf(pod, ctx)), service: name, origin, context: hasEndpoints ? "" : "down" },
            serviceKey(service),
            {
              reasons,
            },
          ),
        ]
      : []),
  ]
}
