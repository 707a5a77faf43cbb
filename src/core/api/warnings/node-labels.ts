import type { INodeSelectorTerm } from "kubernetes-models/v1"
import { isLabelValue } from "../names.ts"

const deprecatedLabels: ReadonlyMap<string, string> = new Map([
  ["beta.kubernetes.io/arch", 'deprecated since v1.14; use "kubernetes.io/arch" instead'],
  ["beta.kubernetes.io/os", 'deprecated since v1.14; use "kubernetes.io/os" instead'],
  ["failure-domain.beta.kubernetes.io/region", 'deprecated since v1.17; use "topology.kubernetes.io/region" instead'],
  ["failure-domain.beta.kubernetes.io/zone", 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead'],
  ["beta.kubernetes.io/instance-type", 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead'],
  ["app.kubernetes.io/created-by", "deprecated since v1.9"],
  ["scheduler.alpha.kubernetes.io/preferAvoidPods", "deprecated since v1.22; use Taints and Tolerations instead"],
  ["node-role.kubernetes.io/master", 'use "node-role.kubernetes.io/control-plane" instead'],
])

/** Warns if a node label is deprecated. `lead` is put before the reason. */
export function labelWarnings(path: string, label: string, lead = ""): string[] {
  const reason = deprecatedLabels.get(label)
  return reason ? [`${path}: ${lead}${reason}`] : []
}

export const keyWarnings = (path: string, label: string): string[] => labelWarnings(path, label, `${label} is `)

/** Invalid values are accepted only in a preferred term. */
export const termWarnings = (term: INodeSelectorTerm | undefined, path: string, isPreferred = false): string[] =>
  (term?.matchExpressions ?? []).flatMap(({ key, values = [] }, i) => [
    ...keyWarnings(`${path}.matchExpressions[${i}].key`, key),
    ...(isPreferred ? values : []).flatMap((value, j) =>
      isLabelValue(value).map((why) => `${path}.matchExpressions[${i}].values[${j}]: ${value} is invalid, ${why}`),
    ),
  ])
