import type { JsonObject } from "../../../core/base/json.ts"
import type { Pod, PodTemplate } from "../../../core/api/kinds/core/pod/types.ts"
import type { StatefulSet } from "../../../core/api/kinds/apps/stateful-set.ts"
import type { Claim } from "../../../core/api/rules/claims.ts"
import { controllerRefTo } from "../ownership.ts"

export const kind = { apiVersion: "apps/v1", kind: "StatefulSet" }
/** Names the ControllerRevision whose template a Pod has. */
const revisionLabel = "controller-revision-hash"
const nameLabel = "statefulset.kubernetes.io/pod-name"

/** The number at the end of a Pod's name; -1 for none. */
export const ordinalOf = ({ metadata }: Pod): number => Number(/-(\d+)$/.exec(metadata.name)?.[1] ?? -1)

/** Whether a Pod's name is the StatefulSet's name followed by an ordinal, such as "web-0". */
export const isMember = ({ metadata }: StatefulSet, pod: Pod): boolean =>
  pod.metadata.name === `${metadata.name}-${ordinalOf(pod)}`

export const revisionOf = ({ metadata }: Pod): string => metadata.labels?.[revisionLabel] ?? ""

/** Whether the Pod has its pod-name label, which lets a Service select it individually. */
export const isLabelled = ({ metadata }: Pod): boolean => metadata.labels?.[nameLabel] === metadata.name

export const nameLabelOf = ({ metadata }: Pod): Readonly<Record<string, string>> => ({ [nameLabel]: metadata.name })

const templatesOf = ({ spec }: StatefulSet): readonly Claim[] =>
  (spec?.volumeClaimTemplates ?? []) as unknown as readonly Claim[]
const claimName = (template: Claim, { metadata }: StatefulSet, ordinal: number): string =>
  `${template.metadata.name}-${metadata.name}-${ordinal}`

/** The names of an ordinal's claims, in template order. */
export const claimNames = (set: StatefulSet, ordinal: number): readonly string[] =>
  templatesOf(set).map((template) => claimName(template, set, ordinal))

/** The PersistentVolumeClaims of an ordinal, which outlive its Pod. Upstream: getPersistentVolumeClaims. */
export function claimsFor(set: StatefulSet, ordinal: number): readonly Claim[] {
  return templatesOf(set).map((template) => {
    const { name: _, namespace: __, ...metadata } = template.metadata
    const labels = { ...metadata.labels, ...set.spec?.selector?.matchLabels }
    return {
      ...template,
      apiVersion: "v1",
      kind: "PersistentVolumeClaim",
      metadata: {
        ...metadata,
        name: claimName(template, set, ordinal),
        namespace: set.metadata.namespace ?? "",
        labels,
      },
    }
  })
}

/**
 * The Pod for an ordinal, with its stable name, its volumes and a revision's template. Upstream:
 * newVersionedStatefulSetPod.
 */
export function podFor(
  set: StatefulSet,
  ordinal: number,
  template: PodTemplate | undefined,
  revision?: string,
): JsonObject {
  const { namespace = "", name } = set.metadata
  const { metadata: { labels, annotations, finalizers } = {}, spec } = template ?? {}
  const own = `${name}-${ordinal}`
  const claimed = templatesOf(set).map((claim) => ({
    name: claim.metadata.name,
    persistentVolumeClaim: { claimName: claimName(claim, set, ordinal) },
  }))
  const volumes = [
    ...claimed,
    ...(spec?.volumes ?? []).filter((volume) => !claimed.some((each) => each.name === volume.name)),
  ]
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: own,
      generateName: `${name}-`,
      namespace,
      labels: {
        ...labels,
        "apps.kubernetes.io/pod-index": String(ordinal),
        [nameLabel]: own,
        ...(revision === undefined ? {} : { [revisionLabel]: revision }),
      },
      ...(annotations ? { annotations } : {}),
      ...(finalizers ? { finalizers } : {}),
      ownerReferences: [{ ...controllerRefTo(kind, set) }],
    },
    spec: {
      ...spec,
      ...(volumes.length > 0 ? { volumes } : {}),
      hostname: own,
      ...(set.spec?.serviceName ? { subdomain: set.spec.serviceName } : {}),
    },
  }
}
