import type { DaemonSet } from "../../../core/api/kinds/apps/daemon-set.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod, PodSpec, PodTemplate } from "../../../core/api/kinds/core/pod/types.ts"
import { requiredNodeAffinityOf, matchesNodeAffinity } from "../../../core/api/rules/node-affinity.ts"
import { schedulingEffects, untoleratedTaint } from "../../../core/api/rules/tolerations.ts"
import { derived } from "../../../core/base/memo.ts"

type Toleration = NonNullable<PodSpec["tolerations"]>[number]
type Affinity = NonNullable<PodSpec["affinity"]>

/** Whether a node should run a DaemonSet's Pod, and whether an existing Pod may keep running. */
export interface Eligibility {
  readonly shouldRun: boolean
  readonly mayStay: boolean
}

const cachedEligibility = derived((template: PodTemplate) =>
  derived((node: Node) => computeEligibility(node, template)),
)

/**
 * Checks a node's name, labels and taints against the template. Resources are left to the scheduler. Upstream:
 * NodeShouldRunDaemonPod.
 */
export function eligibilityOf(node: Node, set: DaemonSet): Eligibility {
  return cachedEligibility(set.spec?.template ?? {})(node)
}

function computeEligibility(node: Node, { spec }: PodTemplate): Eligibility {
  const none: Eligibility = { shouldRun: false, mayStay: false }
  if (spec?.nodeName && spec.nodeName !== node.metadata.name) return none
  if (!matchesNodeAffinity(requiredNodeAffinityOf({ spec: spec ?? { containers: [] } } as Pod), node)) return none
  const [taints, tolerations] = [node.spec?.taints ?? [], tolerationsOf(spec)]
  const shouldRun = untoleratedTaint(taints, tolerations, schedulingEffects) === undefined
  return { shouldRun, mayStay: shouldRun || untoleratedTaint(taints, tolerations, ["NoExecute"]) === undefined }
}

/** The node taints that every DaemonSet Pod tolerates. */
const toleratedTaints: readonly (readonly [key: string, effect: "NoExecute" | "NoSchedule"])[] = [
  ["not-ready", "NoExecute"],
  ["unreachable", "NoExecute"],
  ["disk-pressure", "NoSchedule"],
  ["memory-pressure", "NoSchedule"],
  ["pid-pressure", "NoSchedule"],
  ["unschedulable", "NoSchedule"],
]

/** The template's tolerations plus the DaemonSet defaults. A hostNetwork Pod also tolerates network-unavailable. */
export function tolerationsOf(spec: PodSpec | undefined): readonly Toleration[] {
  const own = (spec?.tolerations ?? []).map((toleration) => ({ ...toleration }))
  const added: readonly Toleration[] = [
    ...toleratedTaints,
    ...(spec?.hostNetwork ? [["network-unavailable", "NoSchedule"] as const] : []),
  ].map(([key, effect]): Toleration => ({ key: `node.kubernetes.io/${key}`, operator: "Exists", effect }))
  const isSame = (a: Toleration, b: Toleration): boolean =>
    a.key === b.key && a.effect === b.effect && a.operator === b.operator && (a.value ?? "") === (b.value ?? "")
  // A default replaces the template's matching toleration, which drops its tolerationSeconds.
  return [
    ...own.map((each) => added.find((toleration) => isSame(toleration, each)) ?? each),
    ...added.filter((toleration) => !own.some((each) => isSame(toleration, each))),
  ]
}

const nameField = "metadata.name"

/** Replaces the required node affinity with this node's name, and keeps the rest of the affinity. */
export function affinityTo(node: string, affinity: Affinity | undefined): Affinity {
  const terms = [{ matchFields: [{ key: nameField, operator: "In", values: [node] }] }]
  return {
    ...affinity,
    nodeAffinity: {
      ...affinity?.nodeAffinity,
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms },
    },
  } as Affinity
}

/** The node that a Pod is bound to or targets through its affinity; undefined if neither. */
export function targetOf({ spec }: Pod): string | undefined {
  if (spec.nodeName) return spec.nodeName
  const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []
  const named = terms
    .flatMap(({ matchFields = [] }) => matchFields)
    .find(({ key, operator }) => key === nameField && operator === "In")
  return named?.values?.length === 1 ? named.values[0] : undefined
}
