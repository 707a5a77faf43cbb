// After objects are renamed, the fields that refer to them follow. Upstream: Kustomize's nameReference transformer.
import { commandError } from "../../command-kit/errors.ts"
import { isFields, own, stringAt, type Fields } from "../../command-kit/mutable.ts"
import { podTemplatePaths, visitPath } from "./field-paths.ts"
import { effectiveNamespace, idOf, idText, isClusterScoped, type Resource } from "./resource.ts"

/** The paths that hold a name, by the kind that they refer to. */
type References = Readonly<Record<string, readonly (string | readonly string[])[]>>

const inContainers = (...paths: readonly string[]): string[] =>
  paths.flatMap((path) => [`containers/${path}`, `initContainers/${path}`])

const inPodSpec: Readonly<Record<string, readonly string[]>> = {
  ConfigMap: [
    "volumes/configMap/name",
    "volumes/projected/sources/configMap/name",
    ...inContainers("env/valueFrom/configMapKeyRef/name", "envFrom/configMapRef/name"),
  ],
  Secret: [
    "volumes/secret/secretName",
    "volumes/projected/sources/secret/name",
    "imagePullSecrets/name",
    ...inContainers("env/valueFrom/secretKeyRef/name", "envFrom/secretRef/name"),
  ],
  ServiceAccount: ["serviceAccountName"],
  PersistentVolumeClaim: ["volumes/persistentVolumeClaim/claimName"],
  PriorityClass: ["priorityClassName"],
}

const annotation = (name: string): readonly string[] => ["metadata", "annotations", name]
const scaleTarget = ["spec/scaleTargetRef/name"]
const resourceNames = ["rules/resourceNames"]
const webhookService = { Service: ["webhooks/clientConfig/service"] }

const byReferrer: Readonly<Record<string, References>> = {
  HorizontalPodAutoscaler: {
    Deployment: scaleTarget,
    StatefulSet: scaleTarget,
    ReplicaSet: scaleTarget,
    ReplicationController: scaleTarget,
  },
  StatefulSet: { Service: ["spec/serviceName"], StorageClass: ["spec/volumeClaimTemplates/spec/storageClassName"] },
  Ingress: {
    Service: ["spec/rules/http/paths/backend/service/name", "spec/defaultBackend/service/name"],
    Secret: [
      "spec/tls/secretName",
      annotation("nginx.ingress.kubernetes.io/auth-secret"),
      annotation("nginx.ingress.kubernetes.io/auth-tls-secret"),
    ],
  },
  ServiceAccount: { Secret: ["imagePullSecrets/name"] },
  Role: { ConfigMap: resourceNames, Secret: resourceNames },
  ClusterRole: { ConfigMap: resourceNames, Secret: resourceNames, PersistentVolume: resourceNames },
  RoleBinding: { Role: ["roleRef/name"], ClusterRole: ["roleRef/name"], ServiceAccount: ["subjects"] },
  ClusterRoleBinding: { ClusterRole: ["roleRef/name"], ServiceAccount: ["subjects"] },
  PersistentVolume: { StorageClass: ["spec/storageClassName"] },
  PersistentVolumeClaim: { StorageClass: ["spec/storageClassName"], PersistentVolume: ["spec/volumeName"] },
  APIService: { Service: ["spec/service/name"] },
  MutatingWebhookConfiguration: webhookService,
  ValidatingWebhookConfiguration: webhookService,
  ValidatingAdmissionPolicyBinding: { ValidatingAdmissionPolicy: ["spec/policyName"] },
}

function referencesOf(kind: string): (readonly [target: string, paths: References[string]])[] {
  const template = kind === "PodTemplate" ? "template" : own(podTemplatePaths, kind)
  const spec = kind === "Pod" ? "spec" : template && `${template}/spec`
  const inPod = spec
    ? Object.entries(inPodSpec).map(([target, paths]) => [target, paths.map((path) => `${spec}/${path}`)] as const)
    : []
  return [...inPod, ...Object.entries(own(byReferrer, kind) ?? {})]
}

export function updateReferences(resources: readonly Resource[]): void {
  for (const referrer of resources)
    for (const [kind, paths] of referencesOf(idOf(referrer).kind)) {
      const candidates = resources.filter(
        (resource) => resource.previousIds.some((id) => id.kind === kind) && isVisible(resource, referrer),
      )
      if (candidates.length === 0) continue
      const follow = (value: unknown): unknown => {
        if (Array.isArray(value)) return value.map(follow)
        if (isFields(value)) return followObjectReference(value, candidates, referrer)
        const target = typeof value === "string" ? choose(value, candidates, referrer) : undefined
        return target ? idOf(target).name : value
      }
      for (const path of paths)
        visitPath(referrer.object, path, false, (parent, key) => {
          if (path !== "roleRef/name" || parent["kind"] === kind) parent[key] = follow(parent[key])
        })
    }
}

function isVisible(target: Resource, referrer: Resource): boolean {
  const [to, from] = [idOf(target), idOf(referrer)]
  if (isClusterScoped(to) || isClusterScoped(from) || effectiveNamespace(to) === effectiveNamespace(from)) return true
  return to.kind === "ServiceAccount" && from.kind === "RoleBinding"
}

/** A reference with a name and perhaps a namespace, such as a subject of a binding. */
function followObjectReference(reference: Fields, candidates: readonly Resource[], referrer: Resource): Fields {
  const namespace = stringAt(reference, "namespace")
  const originally = candidates.filter(({ previousIds: [id] }) => id && effectiveNamespace(id) === namespace)
  const currently = candidates.filter((each) => namespace === "" || effectiveNamespace(idOf(each)) === namespace)
  const target = choose(stringAt(reference, "name"), originally.length > 0 ? originally : currently, referrer)
  if (!target) return reference
  const id = idOf(target)
  return { ...reference, name: id.name, ...(id.namespace === "" ? {} : { namespace: id.namespace }) }
}

function endAlike(a: readonly string[], b: readonly string[], allowEmpty: boolean): boolean {
  const length = Math.min(a.length, b.length)
  if (length === 0) return allowEmpty || a.length === b.length
  return a.slice(-length).join("/") === b.slice(-length).join("/")
}

/** The object that was once called `name`. If a base is used twice, it is the one that was renamed like the referrer. */
function choose(name: string, candidates: readonly Resource[], referrer: Resource): Resource | undefined {
  let found = candidates.filter(({ previousIds }) => previousIds.some((id) => id.name === name))
  for (const allowEmpty of [true, false]) {
    if (found.length <= 1) break
    found = found.filter(
      ({ prefixes, suffixes }) =>
        endAlike(prefixes, referrer.prefixes, allowEmpty) && endAlike(suffixes, referrer.suffixes, allowEmpty),
    )
  }
  if (new Set(found.map((each) => idOf(each).name)).size > 1)
    throw commandError(`found multiple possible referrals: ${found.map((each) => idText(idOf(each))).join(", ")}`)
  return found[0]
}
