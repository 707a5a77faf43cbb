// What the page needs in order to change a workload's calls.
import { callerOf } from "../../../core/api/calls/caller.ts"
import { isStorePort } from "../../../core/api/calls/protocols.ts"
import { callsVariable } from "../../../core/api/calls/stated-calls.ts"
import type { Container } from "../../../core/api/kinds/core/pod/types.ts"
import { isStandIn } from "../../../teaching/diagnosis/facts/calls.ts"
import type { CallsVariable, MapWorkload } from "../../protocol/map.ts"
import { serviceKeyOf, type Service, type Workload } from "../calls/workloads.ts"
import type { System } from "./system.ts"

function variablesOf({ object, template }: Workload, { ctx }: System): readonly CallsVariable[] {
  // The variables of a Pod or a Job cannot be changed. Without a directory, stand-ins make no calls.
  if (object.kind === "Pod" || object.kind === "Job" || !ctx.directory) return []
  const { containers, initContainers = [] } = template.spec
  const valueOf = (container: Container): string =>
    container.env?.find(({ name }) => name === callsVariable)?.value ??
    // The variable that is written replaces one from a ConfigMap, so it must repeat its entries.
    callerOf(template, container, ctx)
      .stated.map(({ name, kind }) => `${name}=${kind}`)
      .join(",")
  const hasPort = ({ ports = [] }: Container): number => Number(ports.length > 0)
  const hasSiblings = containers.length + initContainers.length > 1
  const main = containers.filter((each) => isStandIn(template, each)).toSorted((a, b) => hasPort(b) - hasPort(a))
  if (main.length === 0) return []
  return [...main, ...initContainers.filter((each) => isStandIn(template, each))].map((container) => ({
    container: container.name,
    hasSiblings,
    value: valueOf(container),
  }))
}

const portsOf = ({ spec }: Service): readonly number[] =>
  (spec?.ports ?? []).flatMap(({ port, targetPort, protocol = "TCP" }) =>
    protocol !== "TCP" ? [] : spec?.clusterIP === "None" && typeof targetPort === "number" ? targetPort : port,
  )

export function describeWorkload(workload: Workload, system: System): MapWorkload {
  const { key, template } = workload
  const services = system.services.filter(({ metadata }) => system.backends[serviceKeyOf(metadata)]?.includes(key))
  const declared = template.spec.containers.flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort))
  const isInner = ({ spec }: Service): number => Number(spec?.type === "ClusterIP" && spec.clusterIP !== "None")
  const [usual] = services.filter((each) => portsOf(each).length > 0).toSorted((a, b) => isInner(b) - isInner(a))
  const ports = usual ? portsOf(usual) : []
  return {
    key,
    isStore: [...declared, ...services.flatMap(portsOf)].some(isStorePort),
    service: usual && {
      name: usual.metadata.name,
      namespace: usual.metadata.namespace ?? "",
      port: ports.find(isStorePort) ?? ports[0] ?? 80,
    },
    editable: variablesOf(workload, system),
  }
}
