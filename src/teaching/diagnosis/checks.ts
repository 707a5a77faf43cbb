import { servicesOf } from "./facts/pods.ts"
import type { ClusterSnapshot } from "./facts/snapshot.ts"
import { hasUpstreams } from "./facts/calls.ts"
import type { Subject } from "./rule.ts"
import { arePortsExamined } from "./rules/network/service-ports.ts"

/** Something that a diagnosis examines. */
export type Check =
  | "claim"
  | "dns"
  | "endpoints"
  | "gateway"
  | "ingress"
  | "job"
  | "jobs"
  | "listening"
  | "machine"
  | "node"
  | "paths"
  | "pod"
  | "replicas"
  | "rollout"
  | "route"
  | "scaling"
  | "upstreams"

const workload: readonly Check[] = ["replicas", "upstreams", "paths"]

/** What the diagnoses examine for each kind. A kind that is not listed has no diagnosis of its own. */
const checksByKind: Readonly<Record<string, readonly Check[]>> = {
  CronJob: ["jobs"],
  DaemonSet: workload,
  Deployment: ["rollout", ...workload],
  Gateway: ["gateway"],
  HorizontalPodAutoscaler: ["scaling"],
  HTTPRoute: ["route", "endpoints", "listening"],
  Ingress: ["ingress", "endpoints", "listening"],
  Job: ["job"],
  Node: ["node", "machine"],
  PersistentVolumeClaim: ["claim"],
  Pod: ["pod", "upstreams", "paths"],
  ReplicaSet: workload,
  Service: ["endpoints", "listening", "dns"],
  StatefulSet: workload,
}

/** What was examined, so that an explanation claims no more than that. */
export function checksOf(subject: Subject, ctx: ClusterSnapshot): readonly Check[] {
  const { kind, namespace } = subject
  const services = servicesOf(subject, ctx)
  const haveSelectors =
    services.length > 0 && services.every(({ spec }) => Object.keys(spec?.selector ?? {}).length > 0)
  const isCustomNamesake = kind.defined && !kind.group.endsWith(".k8s.io")
  if (isCustomNamesake || (kind.kind === "Service" && !haveSelectors)) return []
  const seesMachines = ctx.runtime !== undefined
  const wasMade: Partial<Record<Check, boolean>> = {
    endpoints: haveSelectors,
    listening: seesMachines && haveSelectors && services.every((service) => arePortsExamined(service, ctx)),
    machine: seesMachines,
    paths: seesMachines && hasUpstreams(namespace),
    upstreams: hasUpstreams(namespace),
  }
  return (checksByKind[kind.kind] ?? []).filter((check) => wasMade[check] ?? true)
}
