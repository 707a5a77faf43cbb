// The archived catalogue of edition 1 has no repository. There, kubectl makes the release that a cause or symptom asks
// for, and the runbook lists what must run. Stored results depend on every character of these commands.
import { singleQuoted } from "../../../machine/shell/quote.ts"
import { preserveRule } from "../common-rules.ts"
import { addedReplicas, argumentsFor, desiredWorkloads, isReleased, versionOf, type Incident } from "./incident.ts"
import { workloadPatch } from "./manifests.ts"
import { blocksNewPods } from "./plan.ts"
import type { Objective } from "./formats.ts"
import { seconds } from "../../../core/base/time.ts"

export const medianObjective: Objective = {
  responseTime: "250 ms",
  fast: "p50 < duration('250ms')",
  slow: "The median response takes more than 250 ms.",
  stable: seconds(10),
}

const appliedKinds =
  "deployments,statefulsets,cronjobs,services,configmaps,secrets,ingresses,networkpolicies,roles,rolebindings,hpa"

export const removeAppliedManifests = ({ workloads }: Incident): readonly string[] =>
  [...new Set(workloads.map(({ namespace }) => namespace))].map(
    (namespace) =>
      `kubectl annotate ${appliedKinds} --all -n ${namespace} kubectl.kubernetes.io/last-applied-configuration-`,
  )

export function triggerWithKubectl(incident: Incident): readonly (string | undefined)[] {
  const { target, symptom, causes } = incident
  const { name, namespace, kind } = target
  const workload = argumentsFor(target)
  const owned = `-n ${namespace} -l app=${name}`
  const isReplaced = symptom.trigger === "replace" && causes.some(blocksNewPods)
  const released = isReleased(incident)
  const dropsHistory = isReplaced && released && kind === "Deployment"
  const patch = workloadPatch(name, [
    { container: { image: target.nextImage } },
    ...causes.map(({ release }) => release ?? {}),
  ])
  return [
    dropsHistory ? `old=$(kubectl get replicasets ${owned} -o name)` : undefined,
    released ? `kubectl patch ${workload} -p ${singleQuoted(JSON.stringify(patch))}` : undefined,
    dropsHistory ? `kubectl delete $old -n ${namespace}` : undefined,
    isReplaced && !dropsHistory ? `kubectl delete pods ${owned} --wait=false` : undefined,
    symptom.trigger === "scale" ? `kubectl scale ${workload} --replicas=${target.replicas + addedReplicas}` : undefined,
  ]
}

export function requiredVersions(incident: Incident): string {
  const tagOf = (image: string): string =>
    image.startsWith("registry.internal/") ? `version \`${versionOf(image)}\`` : `\`${image}\``
  return [
    `${preserveRule(incident.plan.code.edition)} Older versions have a known vulnerability, so these must run:`,
    ...desiredWorkloads(incident).map(
      ({ namespace, name, replicas, image }) => `• ${replicas} × \`${namespace}/${name}\`, ${tagOf(image)}`,
    ),
  ].join("\n")
}
