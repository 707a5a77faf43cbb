import type { IContainer, IContainerPort, IPodAffinityTerm, IPodSpec } from "kubernetes-models/v1"
import { goQuote } from "../go-text.ts"
import { addressWarnings } from "../rules/addresses.ts"
import { keyWarnings, labelWarnings, termWarnings } from "./node-labels.ts"
import { fractionWarnings, volumeWarnings } from "./volumes.ts"

type Annotations = Readonly<Record<string, string>>

export interface PodLike {
  readonly metadata?: { readonly annotations?: Annotations }
  readonly spec?: IPodSpec
}

interface PlacedContainer {
  readonly container: IContainer
  readonly path: string
}

/** Warnings about a Pod, or about the Pod template at `prefix` ("spec.template."). */
export function podWarnings({ metadata, spec }: PodLike, prefix: string): string[] {
  if (!spec) return []
  const at = `${prefix}spec`
  const containers = (["initContainers", "containers"] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i) => ({ container, path: `${at}.${list}[${i}]` })),
  )
  const { hostAliases = [], imagePullSecrets = [] } = spec
  return [
    ...nodeLabelWarnings(spec, at),
    ...(metadata?.annotations ? annotationWarnings(metadata.annotations, spec, containers, prefix) : []),
    ...volumeWarnings(spec.volumes ?? [], `${at}.volumes`),
    ...repeats(hostAliases.map(({ ip }) => ip)).map(
      ([i, ip]) => `${at}.hostAliases[${i}].ip: duplicate ip ${goQuote(ip)}`,
    ),
    ...repeats(imagePullSecrets.map(({ name = "" }) => name)).map(
      ([i, name]) => `${at}.imagePullSecrets[${i}].name: duplicate name ${goQuote(name)}`,
    ),
    ...imagePullSecrets.flatMap(({ name }, i) =>
      name ? [] : [`${at}.imagePullSecrets[${i}].name: invalid empty name ""`],
    ),
    ...byteResources.flatMap((name) => fractionWarnings(`${at}.overhead[${name}]`, spec.overhead?.[name])),
    ...containers.flatMap(containerWarnings),
    ...portWarnings(containers),
    ...((spec.terminationGracePeriodSeconds ?? 0) < 0
      ? [`${at}.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`]
      : []),
    ...podAffinityWarnings(spec, at),
    ...(spec.dnsConfig?.nameservers ?? []).flatMap((ip, i) => addressWarnings(`${at}.dnsConfig.nameservers[${i}]`, ip)),
    ...hostAliases.flatMap(({ ip }, i) => addressWarnings(`${at}.hostAliases[${i}].ip`, ip)),
  ]
}

const byteResources = ["memory", "ephemeral-storage"]
const required = "requiredDuringSchedulingIgnoredDuringExecution"
const preferred = "preferredDuringSchedulingIgnoredDuringExecution"

/** The values that occur earlier in the list too, with their indexes. */
const repeats = (values: readonly string[]): (readonly [number, string])[] =>
  [...values.entries()].filter(([i, value]) => values.indexOf(value) < i)

const selectorWarnings = (selector: object | undefined, path: string): string[] =>
  selector ? [] : [`${path}.labelSelector: a null labelSelector results in matching no pod`]

function nodeLabelWarnings(
  { nodeSelector = {}, affinity, topologySpreadConstraints = [] }: IPodSpec,
  at: string,
): string[] {
  const { nodeAffinity } = affinity ?? {}
  return [
    ...Object.keys(nodeSelector).flatMap((label) => labelWarnings(`${at}.nodeSelector[${label}]`, label)),
    ...(nodeAffinity?.[required]?.nodeSelectorTerms ?? []).flatMap((term, i) =>
      termWarnings(term, `${at}.affinity.nodeAffinity.${required}.nodeSelectorTerms[${i}]`),
    ),
    ...(nodeAffinity?.[preferred] ?? []).flatMap(({ preference }, i) =>
      termWarnings(preference, `${at}.affinity.nodeAffinity.${preferred}[${i}].preference`, true),
    ),
    ...topologySpreadConstraints.flatMap(({ topologyKey, labelSelector }, i) => [
      ...keyWarnings(`${at}.topologySpreadConstraints[${i}].topologyKey`, topologyKey),
      ...selectorWarnings(labelSelector, `${at}.topologySpreadConstraints[${i}]`),
    ]),
  ]
}

function podAffinityWarnings({ affinity }: IPodSpec, at: string): string[] {
  const ofTerm = (term: IPodAffinityTerm, path: string): string[] =>
    selectorWarnings(term.labelSelector, `${at}.affinity.${path}`)
  return (["podAffinity", "podAntiAffinity"] as const).flatMap((name) => [
    ...(affinity?.[name]?.[required] ?? []).flatMap((term, i) => ofTerm(term, `${name}.${required}[${i}]`)),
    ...(affinity?.[name]?.[preferred] ?? []).flatMap(({ podAffinityTerm }, i) =>
      ofTerm(podAffinityTerm, `${name}.${preferred}[${i}].podAffinityTerm`),
    ),
  ])
}

const useSysctls = 'non-functional in v1.11+; use the "sysctls" field instead'
const useSeccomp = 'non-functional in v1.27+; use the "seccompProfile" field instead'
const useAppArmor = 'deprecated since v1.30; use the "appArmorProfile" field instead'

function annotationWarnings(
  annotations: Annotations,
  { securityContext }: IPodSpec,
  containers: readonly PlacedContainer[],
  prefix: string,
): string[] {
  const reasons = new Map([
    [
      "scheduler.alpha.kubernetes.io/critical-pod",
      'non-functional in v1.16+; use the "priorityClassName" field instead',
    ],
    ["security.alpha.kubernetes.io/sysctls", useSysctls],
    ["security.alpha.kubernetes.io/unsafe-sysctls", useSysctls],
  ])
  if (!securityContext?.seccompProfile) reasons.set("seccomp.security.alpha.kubernetes.io/pod", useSeccomp)
  for (const { container } of containers) {
    const { seccompProfile, appArmorProfile = securityContext?.appArmorProfile } = container.securityContext ?? {}
    if (!seccompProfile) reasons.set(`container.seccomp.security.alpha.kubernetes.io/${container.name}`, useSeccomp)
    if (!appArmorProfile) reasons.set(`container.apparmor.security.beta.kubernetes.io/${container.name}`, useAppArmor)
  }
  return [...reasons]
    .filter(([name]) => annotations[name] !== undefined)
    .map(([name, reason]) => `${prefix}metadata.annotations[${name}]: ${reason}`)
}

function containerWarnings({ container: { resources, env = [] }, path }: PlacedContainer): string[] {
  // A variable may be defined twice if the second definition extends the first.
  const hiding = repeats(env.map(({ name }) => name)).filter(([i, name]) => {
    const value = env[i]?.value ?? ""
    return value === `$(${name})` || !value.includes(`$(${name})`)
  })
  return [
    ...byteResources.flatMap((name) =>
      (["limits", "requests"] as const).flatMap((side) =>
        fractionWarnings(`${path}.resources.${side}[${name}]`, resources?.[side]?.[name]),
      ),
    ),
    ...hiding.map(
      ([i, name]) =>
        `${path}.env[${i}]: hides previous definition of ${goQuote(name)}, which may be dropped when using apply`,
    ),
  ]
}

function portWarnings(containers: readonly PlacedContainer[]): string[] {
  const ports = containers.flatMap(({ container, path }) =>
    (container.ports ?? []).map((port, i) => ({ port, path: `${path}.ports[${i}]` })),
  )
  const ofNumbers = ports.flatMap(({ port, path }, i) => [
    ...(port.hostIP && !port.hostPort ? [`${path}: hostIP set without hostPort: ${portText(port)}`] : []),
    ...ports.slice(0, i).flatMap((other) => {
      const clash = clashOf(port, other.port)
      return clash ? [`${path}: ${clash} port definition with ${other.path}`] : []
    }),
  ])
  const ofNames = ports.flatMap(({ port: { name }, path }) => {
    const first = ports.find(({ port }) => port.name === name)?.path
    if (!name || first === path) return []
    return [
      `${path}: duplicate port name ${goQuote(name)} with ${first}, services and probes that select ports by name will use ${first}`,
    ]
  })
  return [...ofNumbers, ...ofNames]
}

function clashOf(a: IContainerPort, b: IContainerPort): string | undefined {
  if (a.containerPort !== b.containerPort || a.protocol !== b.protocol) return undefined
  if (a.hostIP === b.hostIP && a.hostPort === b.hostPort) return "duplicate"
  if (!a.hostPort || !b.hostPort) return "overlapping"
  return a.hostPort === b.hostPort && !a.hostIP !== !b.hostIP ? "dangerously ambiguous" : undefined
}

const portText = ({ name = "", containerPort, protocol = "TCP", hostIP = "" }: IContainerPort): string =>
  `{Name:${name} HostPort:0 ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`
