// The calls that a Pod's configuration names.
import { callerOf } from "../../../core/api/calls/caller.ts"
import { callsIn } from "../../../core/api/calls/calls.ts"
import type { Call, Caller, Origin, ServiceName } from "../../../core/api/calls/contract.ts"
import { directoryOf, type Directory } from "../../../core/api/calls/directory.ts"
import { serviceNamedBy } from "../../../core/api/calls/service-names.ts"
import { namesHost } from "../../../core/api/calls/setting-names.ts"
import { runsStandIn } from "../../../core/api/images/stand-in.ts"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { standIn } from "../../../machine/containers/images/index.ts"
import { commonVariables } from "../../../machine/containers/images/teaching-settings.ts"
import { fieldOf, type Field } from "../evidence.ts"
import type { DiagnosisContext } from "../rule.ts"
import { specField } from "./pod-case.ts"
import type { ClusterSnapshot } from "./snapshot.ts"

export interface ContainerCall extends Call {
  readonly container: string
  readonly isByStandIn: boolean
}

/** A host name in a Pod's configuration that can only be a Service's. */
export interface Upstream extends ServiceName {
  readonly host: string
  readonly port: number | undefined
  /** The variable, command or ConfigMap that has the name. */
  readonly origin: string
}

/** The URLs in the flags of cluster components are identifiers and their own addresses. */
export const hasUpstreams = (namespace: string | undefined): boolean => namespace !== "kube-system"

const directoryOfServices = derived(directoryOf)

/** A cluster before profile 7 keeps no directory, so only its present Services are known. */
const directoryAt = (ctx: ClusterSnapshot): Directory => ctx.directory ?? directoryOfServices(ctx.list("services"))

export function isStandIn({ status }: Pod, { name, image = "" }: Container): boolean {
  const own = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].find(
    (each) => each.name === name,
  )
  return own?.imageID ? runsStandIn(own) : standIn(image)
}

/** A simulated program ignores ORRERY_CALLS. The demo server also ignores every address that is not in its own variable. */
function asSimulated(caller: Caller): Caller {
  const [variable] = commonVariables.calls
  const listed = caller.addresses.filter(({ origin }) => origin.name === variable)
  return { ...caller, stated: [], addresses: listed.length > 0 ? listed : caller.addresses }
}

/** The calls of a Pod's containers. A stand-in that runs keeps the addresses that it started with. */
export function callsOfPod(pod: Pod, ctx: ClusterSnapshot): readonly ContainerCall[] {
  if (!hasUpstreams(pod.metadata.namespace)) return []
  return [...(pod.spec.initContainers ?? []), ...pod.spec.containers].flatMap((container) => {
    const caller = ctx.runtime?.caller(pod, container.name) ?? callerOf(pod, container, ctx)
    if (caller.addresses.length + caller.stated.length === 0) return []
    const isByStandIn = isStandIn(pod, container)
    const calls = callsIn(directoryAt(ctx))(isByStandIn ? caller : asSimulated(caller))
    return calls.map((call) => ({ ...call, container: container.name, isByStandIn }))
  })
}

/** Whether the Pod fails if this call does. A simulated program assumes nothing, so it also fails on a name that is like no other. */
export function isDependency({ kind, address, isByStandIn }: ContainerCall): boolean {
  if (isByStandIn) return kind === "needed" || kind === "start"
  if (address.origin.type === "file") return kind === "needed" || address.setting.endsWith("proxy_pass")
  return kind !== "outside" || address.protocol !== undefined || namesHost(address.setting)
}

const originText = ({ type, name, source }: Origin, container: string): string =>
  type === "variable" ? name : source ? `${source.kind} ${source.name}` : `the command of ${container}`

export function upstreamsOf(pod: Pod, ctx: ClusterSnapshot): readonly Upstream[] {
  const finished = (pod.status.initContainerStatuses ?? []).filter(({ state }) => state?.terminated?.exitCode === 0)
  return callsOfPod(pod, ctx)
    .filter((call) => isDependency(call) && !finished.some(({ name }) => name === call.container))
    .flatMap(({ address: { host, port, origin }, container }) => {
      const service = serviceAskedFor(host, pod, ctx)
      return service ? { ...service, host, port, origin: originText(origin, container) } : []
    })
}

interface Place {
  readonly origin: string
  readonly field: Field
}

/** Where a Pod's configuration has a call's address. `owner` is the Pod, or what creates it. */
export function placeOfCall(call: ContainerCall, pod: Pod, ctx: DiagnosisContext, owner: JsonObject = pod): Place {
  const { origin } = call.address
  const source = origin.source && ctx.object(origin.source.key)
  const list = pod.spec.containers.some(({ name }) => name === call.container) ? "containers" : "initContainers"
  const field = source
    ? fieldOf(source, origin.field)
    : specField(owner, `${list}[${call.container}].${origin.field}`, ctx)
  return { origin: originText(origin, call.container), field }
}

/** Where a Pod's configuration has this host, if it does. */
export function placeOfHost(host: string, pod: Pod, ctx: DiagnosisContext): Place | undefined {
  const call = callsOfPod(pod, ctx).find(({ targets }) => targets.some((target) => target.host === host))
  return call && placeOfCall(call, pod, ctx)
}

/** Undefined for a name that may be outside the cluster, or that is not resolved through the records of Services. */
export function serviceAskedFor(host: string, { metadata, spec }: Pod, ctx: ClusterSnapshot): ServiceName | undefined {
  const isAlias = spec.hostAliases?.some(({ hostnames }) => hostnames?.includes(host))
  if (isAlias || host === metadata.name || ctx.object(`nodes/${host}`)) return undefined
  const named = serviceNamedBy(host, metadata.namespace ?? "", directoryAt(ctx))
  // "db-0.db" is one Pod of a headless Service.
  if (!named || named.name !== host.split(".")[0]) return undefined
  // The Pod's own search domains may complete a short name that the cluster's do not.
  const isUncertain = spec.dnsConfig?.searches?.length && !host.includes(".svc")
  return isUncertain && !ctx.object(`services/${named.namespace}/${named.name}`) ? undefined : named
}
