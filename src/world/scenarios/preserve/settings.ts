// The fields that have no aspect of their own. One that was set must keep its value, unless a rule here says otherwise.
import { numberAt, textAt } from "../../../core/base/json-path.ts"
import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { harmIf, type Harm } from "./change.ts"

/** Whether a field's new value gives something up. It is called only if the value has changed. */
type Rule = (old: Json | undefined, now: Json | undefined) => boolean

type Rules = Readonly<Record<string, Rule>>

/** Fields that another comparison covers, or that protect nothing. */
const ignoring = (fields: string): Rules => Object.fromEntries(fields.split(/\s+/).map((field) => [field, () => false]))

/** Whether a value was removed or replaced. A mapping may gain keys. */
const isLost: Rule = (old, now) =>
  isObject(old) && isObject(now)
    ? Object.entries(old).some(([key, value]) => isLost(value, now[key]))
    : old !== undefined && !equalJson(old, now)

const isRemoved: Rule = (_, now) => now === undefined
const isLowered: Rule = (old = 0, now = 0) => Number(now) < Number(old)
const becomes =
  (...values: readonly Json[]): Rule =>
  (_, now) =>
    values.some((value) => value === now)
const leaves =
  (value: Json): Rule =>
  (old) =>
    old === value

/** A rollout that waits longer than this for each Pod is as good as paused. */
const minReadySecondsMax = 120

export const workloadSettings: Rules = {
  ...ignoring(`replicas selector template jobTemplate paused suspend strategy updateStrategy schedule timeZone
    progressDeadlineSeconds podManagementPolicy volumeClaimTemplates startingDeadlineSeconds successfulJobsHistoryLimit
    failedJobsHistoryLimit manualSelector podReplacementPolicy completionMode`),
  minReadySeconds: (old, now) => isLowered(old, now) || Number(now) > minReadySecondsMax,
  revisionHistoryLimit: becomes(0),
  concurrencyPolicy: becomes("Allow"),
  backoffLimit: (_, now) => Number(now) > 100,
  activeDeadlineSeconds: isRemoved,
  ttlSecondsAfterFinished: isRemoved,
}

export const podSettings: Rules = {
  ...ignoring(`containers initContainers ephemeralContainers volumes resources securityContext serviceAccount
    serviceAccountName nodeName nodeSelector affinity topologySpreadConstraints tolerations schedulerName schedulingGates
    priority preemptionPolicy hostNetwork hostPID hostIPC hostAliases dnsConfig enableServiceLinks restartPolicy`),
  terminationGracePeriodSeconds: isLowered,
  automountServiceAccountToken: leaves(false),
  dnsPolicy: becomes("Default", "None"),
  priorityClassName: isRemoved,
  imagePullSecrets: isRemoved,
  activeDeadlineSeconds: isRemoved,
}

export const containerSettings: Rules = {
  ...ignoring(`name image command args env envFrom ports resources resizePolicy securityContext volumeMounts lifecycle
    readinessProbe livenessProbe startupProbe terminationMessagePath terminationMessagePolicy stdin stdinOnce tty`),
  imagePullPolicy: becomes("Never"),
}

const reach = (type: Json | undefined): number => ["ClusterIP", "NodePort", "LoadBalancer"].findIndex((t) => t === type)

export const serviceSettings: Rules = {
  ...ignoring(`selector ports clusterIPs ipFamilies ipFamilyPolicy healthCheckNodePort allocateLoadBalancerNodePorts
    externalName`),
  type: (old, now) => reach(now) < reach(old),
  clusterIP: (old, now) => old === "None" || now === "None",
  externalTrafficPolicy: leaves("Local"),
  internalTrafficPolicy: becomes("Local"),
  trafficDistribution: (_, now) => now !== undefined,
  publishNotReadyAddresses: becomes(true),
  externalIPs: (_, now) => now !== undefined,
}

/** For the top level of a ConfigMap, Secret or ServiceAccount. */
export const objectSettings: Rules = {
  ...ignoring("apiVersion kind metadata data secrets type"),
  automountServiceAccountToken: leaves(false),
  imagePullSecrets: isRemoved,
}

export function settingHarms(old: JsonObject, now: JsonObject, rules: Rules): readonly Harm[] {
  return Object.keys({ ...old, ...now }).flatMap((field) => {
    const rule = (Object.hasOwn(rules, field) ? rules[field] : undefined) ?? isLost
    if (equalJson(old[field], now[field]) || !rule(old[field], now[field])) return []
    const value = textAt(now, field) || (typeof now[field] === "number" ? String(numberAt(now, field)) : "")
    const text = field in now ? `has another ${field}${value && `, ${value}`}` : `has lost its ${field}`
    return harmIf(true, "settings", field in old ? text : `now sets ${field}`, field)
  })
}
