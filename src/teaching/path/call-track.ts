// A stand-in is ready while its calls fail. Its path therefore goes on to the nearest call that is broken.
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { nameOf } from "../../core/base/json-path.ts"
import { cardOf } from "../diagnosis/evidence.ts"
import { callsOfPod, type ContainerCall } from "../diagnosis/facts/calls.ts"
import { topOwnerOf } from "../diagnosis/facts/pod-case.ts"
import { isServing, podsBehind, selectedBy, serviceAt, serviceKey, type Service } from "../diagnosis/facts/pods.ts"
import { words } from "../diagnosis/phrases.ts"
import type { DiagnosisContext, Subject } from "../diagnosis/rule.ts"
import { closedPodPort } from "../diagnosis/rules/network/calls.ts"
import { pathProblems } from "../diagnosis/rules/network/connections.ts"
import { resolverProblems } from "../diagnosis/rules/network/dns.ts"
import { endOf, type Gate, type Track } from "./contract.ts"
import { unknownName } from "./service/names.ts"
import { backendGates } from "./service/service-gates.ts"
import { gateAt, upToEnd } from "./tracks.ts"

const servicesMax = 40

/** The gates of a Pod's call, up to the one that would stop it. `service` is the one that it names, if that exists. */
export function callGates(
  pod: Pod,
  { targets: [{ host, port }] }: ContainerCall,
  service: Service | undefined,
  ctx: DiagnosisContext,
): readonly Gate[] {
  const [unanswered] = resolverProblems(pod, ctx)
  if (unanswered) return [gateAt("name", unanswered)]
  if (!service)
    return [{ name: "name", state: "stopped", word: "NXDOMAIN", sentences: [], ...unknownName(host, pod, "", ctx) }]
  const name: Gate = { name: "name", state: "passed", sentences: [words("service-passed", { name: nameOf(service) })] }
  return [name, ...connectionGates(pod, service, port, ctx)]
}

/** The same after the lookup of the name. */
export function connectionGates(
  pod: Pod,
  service: Service,
  port: number | undefined,
  ctx: DiagnosisContext,
): readonly Gate[] {
  // A headless Service rewrites no port.
  const isHeadless = service.spec?.clusterIP === "None"
  const backend = backendGates(service, isHeadless ? undefined : port, cardOf(topOwnerOf(pod, ctx)), ctx)
  const [blocked] = pathProblems(pod, service, port, ctx)
  const [closed] = closedPodPort(service, port, ctx)
  return upToEnd([
    ...backend.filter((gate) => gate.name !== "port"),
    ...(blocked ? [gateAt(blocked.subject.startsWith("networkpolicies/") ? "policy" : "network", blocked)] : []),
    ...(closed ? [gateAt("port", closed)] : backend.filter((gate) => gate.name === "port" && !isHeadless)),
  ])
}

/** The first needed call that would fail, of the subject's stand-ins or of those that they call. */
export function brokenCallTrack(subject: Subject, ctx: DiagnosisContext): Track | undefined {
  if (!ctx.directory) return undefined
  const pods = podsBehind(subject, ctx).filter(isServing).slice(0, 1)
  const reached = new Set<string>()
  for (const pod of pods)
    for (const call of callsOfPod(pod, ctx)) {
      const { isByStandIn, kind, targets, service: named } = call
      // One of several alternatives may answer.
      if (!isByStandIn || kind !== "needed" || targets.length > 1 || !named) continue
      const service = serviceAt(ctx, `services/${named.namespace}/${named.name}`)
      const label = `${nameOf(topOwnerOf(pod, ctx))} → ${targets[0].host}`
      const track: Track = {
        id: `${subject.key} ${label}`,
        subject: "request",
        label,
        gates: callGates(pod, call, service, ctx),
      }
      if (endOf(track)) return track
      if (!service || reached.has(serviceKey(service)) || reached.size >= servicesMax) continue
      reached.add(serviceKey(service))
      pods.push(...selectedBy(ctx, service).filter(isServing).slice(0, 1))
    }
  return undefined
}
