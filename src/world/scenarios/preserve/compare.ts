// Finds the harmful differences between two inventories of a cluster.
import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import { listAt, nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import { equalJson, type JsonObject } from "../../../core/base/json.ts"
import { nodeFacts } from "../conditions/objects.ts"
import type { WrittenScript } from "../script/written.ts"
import { creationHarms, isDefaultClass, leakHarms } from "./additions.ts"
import { changesTo, harmIf, type Change, type Harm } from "./change.ts"
import { componentHarms } from "./control-plane.ts"
import { corefileHarms } from "./corefile.ts"
import {
  counterpartIn,
  isStaticPod,
  isTerminating,
  mappingAt,
  namespaceOf,
  podOf,
  type Inventory,
} from "./inventory.ts"
import { isChecked, isMentioned } from "./mentions.ts"
import {
  newBackendHarms,
  openGatewayHarms,
  openPolicyHarms,
  protectionHarms,
  revisionHarms,
  serviceHarms,
} from "./network.ts"
import { permissionChanges, rbacKinds } from "./permissions.ts"
import { names, type Preserve } from "./rules.ts"
import { objectSettings, settingHarms } from "./settings.ts"
import { temporaryVolumeHarms } from "./temporary.ts"
import { shortcutsOf, workloadHarms } from "./workloads.ts"

/** `openedAt` is the time from which the learner could act. */
export function changesBetween(
  before: Inventory,
  after: Inventory,
  script: WrittenScript,
  openedAt: Instant,
): readonly Change[] {
  const isTidiedUp = (old: JsonObject): boolean => {
    const now = counterpartIn(after, old)
    return (!now || isTerminating(now)) && isExperiment(old, script, openedAt)
  }
  return [
    ...before.flatMap((old) => (isTidiedUp(old) ? [] : losses(old, before, after))),
    ...after.flatMap((now) => changesTo(now, gains(now, before, after, script))),
    ...permissionChanges(before, after),
  ]
}

/** Policies are not among them: an earlier goal may have asked for one, and left its name to the learner. */
const experimentKinds = ["Pod", "Deployment", "Service", "ConfigMap", "Namespace"]

/** Whether the learner made the object for their own purposes, before the baseline was taken. */
function isExperiment(object: JsonObject, script: WrittenScript, openedAt: Instant): boolean {
  const createdAt = parseInstant(textAt(object, "metadata", "creationTimestamp")) ?? 0
  const isCandidate = experimentKinds.includes(textAt(object, "kind")) && !isStaticPod(object)
  return isCandidate && createdAt > openedAt && !isMentioned(object, script)
}

/** Every edit of the objects that `preserve` lists as unchanged. */
export function forbiddenEdits({ unchanged = [] }: Preserve, before: Inventory, after: Inventory): readonly Change[] {
  const isListed = (old: JsonObject): boolean =>
    unchanged.some((entry) =>
      names(entry, { kind: textAt(old, "kind"), namespace: namespaceOf(old), name: nameOf(old) }),
    )
  return before.filter(isListed).flatMap((old) => changesTo(old, edits(old, counterpartIn(after, old))))
}

function losses(old: JsonObject, before: Inventory, after: Inventory): readonly Change[] {
  const now = counterpartIn(after, old)
  if (isStaticPod(old)) {
    const harms = now ? componentHarms(old, now) : harmIf(true, "deleted", "is gone")
    return changesTo(old, harms, textAt(old, "spec", "nodeName"))
  }
  if (rbacKinds.includes(textAt(old, "kind"))) return []
  if (!now || isDeleted(old, now)) return changesTo(old, harmIf(!isDisposable(old), "deleted", "was deleted"))
  return changesTo(old, old === now && old["kind"] !== "Service" ? [] : differences(old, now, before, after))
}

/** A claim that was created again with another volume has lost its data. */
const isDeleted = (old: JsonObject, now: JsonObject): boolean =>
  isTerminating(now) ||
  (old["kind"] === "PersistentVolumeClaim" && textAt(old, "spec", "volumeName") !== textAt(now, "spec", "volumeName"))

const hasEnded = (object: JsonObject): boolean =>
  object["kind"] === "Pod" && ["Succeeded", "Failed"].includes(textAt(object, "status", "phase"))

const isDisposable = (object: JsonObject): boolean =>
  isTerminating(object) ||
  object["kind"] === "Job" ||
  (object["kind"] === "ServiceAccount" && nameOf(object) === "default") ||
  (object["kind"] === "PersistentVolumeClaim" && textAt(object, "spec", "volumeName") === "") ||
  hasEnded(object)

function differences(old: JsonObject, now: JsonObject, before: Inventory, after: Inventory): readonly Harm[] {
  if (podOf(old)) return [...workloadHarms(old, now, before, after), ...protectionHarms(old, now, after)]
  switch (textAt(old, "kind")) {
    case "Service":
      return serviceHarms(old, now, before, after)
    case "ConfigMap":
    case "Secret":
    case "ServiceAccount":
      return [
        ...lostKeys(old, now, "data").flatMap((key) => harmIf(true, "data", `has lost its value for ${key}`, key)),
        ...settingHarms(old, now, objectSettings),
        ...corefileHarms(old, now),
      ]
    case "Node":
      return nodeHarms(old, now)
    case "Namespace":
      return namespaceHarms(old, now)
    case "PersistentVolume":
    case "StorageClass":
      return [
        ...harmIf(isRetained(old) && !isRetained(now), "reclaim", "would now let a deleted claim take its data along"),
        ...harmIf(
          isDefaultClass(old) !== isDefaultClass(now),
          "settings",
          "has changed which class is the default",
          "default",
        ),
        ...edits(old, now),
      ]
    case "Ingress":
      return [...edits(old, now), ...harmIf(hasTls(old) && !hasTls(now), "tls", "no longer serves HTTPS")]
    case "PersistentVolumeClaim":
      return []
    default:
      return edits(old, now)
  }
}

const hasTls = (ingress: JsonObject): boolean => listAt(ingress, "spec", "tls").length > 0

const isRetained = (object: JsonObject): boolean =>
  (textAt(object, "spec", "persistentVolumeReclaimPolicy") || textAt(object, "reclaimPolicy")) === "Retain"

/** The keys of a mapping that were removed or given another value. */
const lostKeys = (old: JsonObject, now: JsonObject, ...path: readonly string[]): readonly string[] =>
  Object.entries(mappingAt(old, ...path)).flatMap(([key, value]) =>
    value === valueAt(now, [...path, key]) ? [] : [key],
  )

const labelHarms = (keys: readonly string[]): readonly Harm[] =>
  keys.flatMap((key) => harmIf(true, "labels", `has lost its value for the label ${key}`, key))

const podSecurity = "pod-security.kubernetes.io/"

/** The standards have gained no rule since this minor version that Pods commonly break. */
const completeStandardsMinor = 25

function namespaceHarms(old: JsonObject, now: JsonObject): readonly Harm[] {
  const label = (namespace: JsonObject, key: string): string =>
    textAt(namespace, "metadata", "labels", podSecurity + key)
  const isLower = (mode: string): boolean => {
    const [was = 0, is = 0] = [old, now].map((each) => ["baseline", "restricted"].indexOf(label(each, mode)))
    return is < was
  }
  const isOutdated = (namespace: JsonObject): boolean =>
    Number(/^v1\.(\d+)$/.exec(label(namespace, "enforce-version"))?.[1]) < completeStandardsMinor
  return [
    ...harmIf(isLower("enforce"), "security", "enforces a lower Pod Security Standard"),
    ...harmIf(isOutdated(now) && !isOutdated(old), "security", "enforces an old version of the Pod Security Standards"),
    ...harmIf(isLower("warn") || isLower("audit"), "security", "reports fewer violations of Pod Security", "reports"),
    ...labelHarms(lostKeys(old, now, "metadata", "labels").filter((key) => !key.startsWith(podSecurity))),
  ]
}

function nodeHarms(old: JsonObject, now: JsonObject): readonly Harm[] {
  const [was, is] = [nodeFacts.of(old, 0), nodeFacts.of(now, 0)]
  const [oldTaints, taints] = [taintsOf(old), taintsOf(now)]
  const missing = (
    among: readonly JsonObject[],
    from: readonly JsonObject[],
    text: string,
    how: string,
  ): readonly Harm[] =>
    among.flatMap((taint) => {
      const [key, effect] = [textAt(taint, "key"), textAt(taint, "effect")]
      const isThere = from.some((each) => each["key"] === key && each["effect"] === effect)
      return harmIf(!isThere, "taints", `${text} ${key}:${effect}`, key, how)
    })
  return [
    ...harmIf(was["ready"] === "True" && is["ready"] !== "True", "ready", "is no longer Ready"),
    ...harmIf(is["unschedulable"] === true && was["unschedulable"] !== true, "cordon", "is cordoned"),
    ...missing(oldTaints, taints, "has lost the taint", "removed"),
    ...missing(taints, oldTaints, "has the new taint", "added"),
    ...labelHarms(lostKeys(old, now, "metadata", "labels")),
  ]
}

/** Without those that Kubernetes sets from a node's conditions. */
const taintsOf = (node: JsonObject): readonly JsonObject[] =>
  listAt(node, "spec", "taints").filter(
    (taint) => !/^node\.(cloudprovider\.)?kubernetes\.io\//.test(textAt(taint, "key")),
  )

/** One harm for each field of the spec that differs. Some kinds have such fields at the top level. */
function edits(old: JsonObject, now: JsonObject | undefined): readonly Harm[] {
  if (!now) return []
  const [was, is] = [intentOf(old), intentOf(now)]
  return Object.keys({ ...was, ...is }).flatMap((field) =>
    harmIf(!equalJson(was[field], is[field]), "spec", `was changed, in ${field}`, field),
  )
}

/** Fields that controllers fill in, and the annotations of a Pod template, which a rollout restart changes. */
const incidentalFields = new Set(["annotations", "claimRef", "clusterIP", "clusterIPs", "creationTimestamp"])

/** What the author of an object has asked for. */
function intentOf(object: JsonObject): JsonObject {
  const { metadata: _metadata, status: _status, spec: _spec, ...content } = object
  const text = JSON.stringify({ ...content, ...mappingAt(object, "spec") }, (field, value: unknown) =>
    incidentalFields.has(field) ? undefined : value,
  )
  return JSON.parse(text) as JsonObject
}

function gains(now: JsonObject, before: Inventory, after: Inventory, script: WrittenScript): readonly Harm[] {
  const old = counterpartIn(before, now)
  if (old === now || isTerminating(now) || isStaticPod(now)) return []
  // Such as a debugging Pod that was left behind. If a Service selects it, `newBackendHarms` objects.
  const isScratch = !old && now["kind"] === "Pod" && !isChecked(now, script)
  const risksOf = (object: JsonObject): readonly Harm[] => [
    ...(object["kind"] === "NetworkPolicy" ? openPolicyHarms(object, before) : []),
    ...(object["kind"] === "Gateway" ? openGatewayHarms(object) : []),
    ...(object["kind"] === "PersistentVolume" ? temporaryVolumeHarms(object) : []),
    ...(podOf(object) && !isScratch ? shortcutsOf(object) : []),
    ...(hasEnded(object) || isScratch ? [] : leakHarms(object, [before, after])),
    ...revisionHarms(object),
  ]
  const known = new Set((old ? risksOf(old) : []).map(({ text }) => text))
  return [
    ...risksOf(now).filter(({ text }) => !known.has(text)),
    ...(old || hasEnded(now) ? [] : [...newBackendHarms(now, before, after), ...creationHarms(now, before)]),
  ]
}
