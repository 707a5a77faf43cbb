import type { ResourceType } from "../../core/api/resource-type.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { goQuote } from "../../core/api/go-text.ts"
import type { Labels, SelectorObject } from "../../core/api/selectors.ts"
import { commandError } from "../../machine/command-kit/errors.ts"

/** The fields that `expose` reads from a Pod, a Service or a workload with a Pod template. */
interface Exposable extends ApiObject {
  readonly spec?: {
    readonly selector?: unknown
    readonly ports?: readonly { readonly port: number; readonly protocol?: string }[]
    readonly containers?: readonly Container[]
    readonly template?: { readonly spec?: { readonly containers?: readonly Container[] } }
  }
}

interface Container {
  readonly ports?: readonly { readonly containerPort: number; readonly protocol?: string }[]
}

const exposed = ["ReplicationController.", "Service.", "Pod.", "Deployment.apps", "ReplicaSet.apps"]

/** Whether objects of this kind can be exposed as a Service. Upstream: polymorphichelpers' canBeExposed. */
export const canBeExposed = ({ kind, group }: Pick<ResourceType, "kind" | "group">): boolean =>
  exposed.includes(`${kind}.${group}`)

/** The labels that select an object's Pods. Upstream: polymorphichelpers' mapBasedSelectorForObject. */
export function podLabelsOf(object: ApiObject): Labels {
  const { kind, metadata, spec } = object as Exposable
  if (kind === "Pod") {
    if (Object.keys(metadata.labels ?? {}).length === 0)
      throw commandError("the pod has no labels and cannot be exposed")
    return metadata.labels ?? {}
  }
  if (kind === "Service" || kind === "ReplicationController") {
    if (kind === "Service" && !spec?.selector) throw commandError("the service has no pod selector set")
    return (spec?.selector ?? {}) as Labels
  }
  const { matchLabels = {}, matchExpressions = [] } = (spec?.selector ?? {}) as SelectorObject
  if (Object.keys(matchLabels).length === 0)
    throw commandError(`invalid ${kind.toLowerCase()}: no selectors, therefore cannot be exposed`)
  if (matchExpressions.length > 0)
    throw commandError(
      `couldn't convert expressions - ${goQuote(`[${matchExpressions.map(({ key, operator, values = [] }) => `{Key:${key} Operator:${operator} Values:[${values.join(" ")}]}`).join(" ")}]`)} to map-based selector format`,
    )
  return matchLabels
}

/** An object's ports, each with its protocols, in declaration order. */
export function portsOf(object: ApiObject): ReadonlyMap<number, readonly string[]> {
  const { kind, spec } = object as Exposable
  const containers = (kind === "Pod" ? spec?.containers : spec?.template?.spec?.containers) ?? []
  const all =
    kind === "Service"
      ? (spec?.ports ?? [])
      : containers.flatMap(({ ports = [] }) =>
          ports.map(({ containerPort, protocol }) => ({ port: containerPort, protocol })),
        )
  const found = new Map<number, string[]>()
  for (const { port, protocol } of all) found.set(port, [...(found.get(port) ?? []), protocol || "TCP"])
  return found
}
