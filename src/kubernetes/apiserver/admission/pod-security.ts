import { goQuote } from "../../../core/api/go-text.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { fieldsOf, type ApiObject, type Status } from "../../../core/api/meta.ts"
import type { CheckedPod } from "../../../core/api/pod-security/check.ts"
import {
  isStricter,
  labelledModesText,
  namespacePolicy,
  standardText,
  violationsOf,
  violationText,
  type Standard,
} from "../../../core/api/pod-security/levels.ts"
import { allContainers } from "../../../core/api/rules/pod-references.ts"
import { invalid, isFailure } from "../../../core/api/status.ts"
import { groupBy } from "../../../core/base/group.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { podsPrefix } from "../access/node-graph.ts"
import { cachedList, recordStep, type RequestFlow } from "../server-calls.ts"
import { lookUp } from "../lookup.ts"
import { registryRoot } from "../resources.ts"
import { isPodWrite, refuse, type AdmissionPlugin, type Attributes } from "./plugin.ts"

const name = "PodSecurity"
const namespaces = `${registryRoot}namespaces/`

/**
 * Checks Pods against the levels in their namespace's labels. Workloads only get warnings, and running Pods are never
 * evicted. https://kubernetes.io/docs/concepts/security/pod-security-admission/
 */
export const podSecurity: AdmissionPlugin = {
  name,
  handles(attributes) {
    const { operation, subresource, resource } = attributes
    if (operation !== "CREATE" && operation !== "UPDATE") return false
    if (isPodWrite(attributes) || isPodWrite(attributes, "ephemeralcontainers")) return changesImages(attributes)
    return subresource === "" && (resource.kind.podSpec !== "" || resource.prefix === namespaces)
  },
  validate: (attributes) =>
    attributes.resource.prefix === namespaces ? checkNamespace(attributes) : checkPod(attributes),
}

/** Other updates are allowed, so that a Pod that violates a newer level can still be labelled and deleted. */
function changesImages({ object, old }: Attributes): boolean {
  const images = (pod: ApiObject): string =>
    allContainers((pod as Pod).spec)
      .map(({ image }) => image)
      .join(" ")
  return !old || images(object) !== images(old)
}

/** The Pod itself, or a workload's Pod template. */
function podOf({ resource, object }: Attributes): CheckedPod | undefined {
  const template = resource.kind.podSpec
    .split(".")
    .slice(0, -1)
    .reduce<Json | undefined>((value, field) => (isObject(value) ? value[field] : undefined), fieldsOf(object) as Json)
  return isObject(template) && template["spec"] ? (template as CheckedPod) : undefined
}

function* checkPod(attributes: Attributes): RequestFlow<Status | undefined> {
  const { defaults, usernames, namespaces: exempt, runtimeClasses } = attributes.podSecurity
  const pod = podOf(attributes)
  if (!pod || exempt.includes(attributes.namespace) || usernames.includes(attributes.user.name)) return undefined
  if (runtimeClasses.includes(pod.spec.runtimeClassName ?? "")) return undefined
  const namespace = yield* lookUp(namespaces + attributes.namespace)
  if (!namespace) return undefined
  if (isFailure(namespace)) return namespace
  const { enforce, audit, warn } = namespacePolicy(namespace.metadata.labels, defaults)
  const audited = violationText(pod, audit)
  const stage = "validating-admission"
  if (audited) {
    const detail = `would violate ${audited}`
    const annotations = { "pod-security.kubernetes.io/audit-violations": detail }
    yield* recordStep({ stage, by: name, outcome: "audited", detail, annotations })
  }
  const enforced = attributes.resource.prefix === podsPrefix && violationText(pod, enforce)
  if (enforced) return refuse(attributes, `violates ${enforced}`)
  const warned = violationText(pod, warn)
  if (!warned) return undefined
  attributes.warnings.push(`would violate ${warned}`)
  yield* recordStep({ stage, by: name, outcome: "warned", detail: `would violate ${warned}` })
  return undefined
}

function* checkNamespace({
  object,
  old,
  warnings,
  podSecurity: { defaults, namespaces: exempt },
}: Attributes): RequestFlow<Status | undefined> {
  const { enforce, errors } = namespacePolicy(object.metadata.labels, defaults)
  const before = namespacePolicy(old?.metadata.labels, defaults)
  if (errors.length > 0 && JSON.stringify(errors) !== JSON.stringify(before.errors))
    return invalid({ group: "", kind: "Namespace" }, object.metadata.name, errors)
  if (old && enforce.minor === before.enforce.minor && !isStricter(enforce, before.enforce)) return undefined
  const isExempt = exempt.includes(object.metadata.name)
  const ignored = isExempt && labelledModesText(object.metadata.labels, defaults)
  if (ignored)
    warnings.push(
      `namespace ${goQuote(object.metadata.name)} is exempt from Pod Security, and the policy (${ignored}) will be ignored`,
    )
  if (!old || isExempt) return undefined
  const { objects } = yield* cachedList(`${podsPrefix}${object.metadata.name}/`)
  warnings.push(...existingPodWarnings(object.metadata.name, objects as readonly Pod[], enforce))
  return undefined
}

function existingPodWarnings(namespace: string, pods: readonly Pod[], standard: Standard): readonly string[] {
  const byReasons = groupBy(pods, (pod) =>
    violationsOf(pod, standard)
      .map(({ reason }) => reason)
      .join(", "),
  )
  const lines = [...byReasons]
    .filter(([reasons]) => reasons !== "")
    .map(([reasons, [first, ...others]]) => {
      const more = others.length > 0 ? ` (and ${others.length} other ${others.length === 1 ? "pod" : "pods"})` : ""
      return `${first?.metadata.name}${more}: ${reasons}`
    })
  if (lines.length === 0) return []
  const level = goQuote(standardText(standard))
  return [
    `existing pods in namespace ${goQuote(namespace)} violate the new PodSecurity enforce level ${level}`,
    ...lines.sort(),
  ]
}
