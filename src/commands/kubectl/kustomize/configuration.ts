// The fields that the built-in transformers change by default, and how `configurations` and `crds` add to them.
import { isFields, stringAt, valueAt, type Fields } from "../../../machine/command-kit/mutable.ts"
import { mergeSpecs } from "./field-specs.ts"
import { fieldSpecLists, type Configuration, type FieldSpec, type NameReference } from "./kustomization.ts"

export type FullConfiguration = Required<Configuration>

const specs = (kind: string, ...paths: readonly string[]): FieldSpec[] => paths.map((path) => ({ kind, path }))
const created = (list: readonly FieldSpec[]): FieldSpec[] => list.map((spec) => ({ ...spec, create: true }))
const inGroup = (group: string, list: readonly FieldSpec[]): FieldSpec[] => list.map((spec) => ({ ...spec, group }))

const podSpecPaths = {
  Pod: "spec",
  PodTemplate: "template/spec",
  Deployment: "spec/template/spec",
  ReplicaSet: "spec/template/spec",
  ReplicationController: "spec/template/spec",
  DaemonSet: "spec/template/spec",
  StatefulSet: "spec/template/spec",
  Job: "spec/template/spec",
  CronJob: "spec/jobTemplate/spec/template/spec",
}

/** Paths in the Pod spec of each workload kind, except the kinds for which Kustomize does not list them. */
const inPodSpecs = (except: readonly string[], ...paths: readonly string[]): FieldSpec[] =>
  Object.entries(podSpecPaths)
    .filter(([kind]) => !except.includes(kind))
    .flatMap(([kind, spec]) => specs(kind, ...paths.map((path) => `${spec}/${path}`)))

const inContainers = (...paths: readonly string[]): string[] =>
  paths.flatMap((path) => [`containers/${path}`, `initContainers/${path}`])

const templateMetadata = (field: string): FieldSpec[] =>
  created([
    { path: `metadata/${field}` },
    ...["ReplicationController", "Deployment", "ReplicaSet", "DaemonSet"].flatMap((kind) =>
      specs(kind, `spec/template/metadata/${field}`),
    ),
    { kind: "StatefulSet", path: `spec/template/metadata/${field}`, ...(field === "labels" && { group: "apps" }) },
    ...inGroup("batch", [
      ...specs("Job", `spec/template/metadata/${field}`),
      ...specs("CronJob", `spec/jobTemplate/metadata/${field}`, `spec/jobTemplate/spec/template/metadata/${field}`),
    ]),
  ])

const templateLabels: readonly FieldSpec[] = [
  ...templateMetadata("labels"),
  { group: "apps", kind: "StatefulSet", path: "spec/volumeClaimTemplates[]/metadata/labels", create: true },
]

const schedulingSelectors = [
  ...["podAffinity", "podAntiAffinity"].flatMap((affinity) => [
    `affinity/${affinity}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm`,
    `affinity/${affinity}/requiredDuringSchedulingIgnoredDuringExecution`,
  ]),
  "topologySpreadConstraints",
].map((path) => `spec/template/spec/${path}/labelSelector/matchLabels`)

const selectors: readonly FieldSpec[] = [
  ...created([
    ...["Service", "ReplicationController"].map((kind) => ({ kind, version: "v1", path: "spec/selector" })),
    ...["Deployment", "ReplicaSet", "DaemonSet"].flatMap((kind) => specs(kind, "spec/selector/matchLabels")),
    ...inGroup("apps", specs("StatefulSet", "spec/selector/matchLabels")),
  ]),
  ...inGroup("apps", [...specs("Deployment", ...schedulingSelectors), ...specs("StatefulSet", ...schedulingSelectors)]),
  ...inGroup("batch", [
    ...specs("Job", "spec/selector/matchLabels"),
    ...specs("CronJob", "spec/jobTemplate/spec/selector/matchLabels"),
  ]),
  ...inGroup("policy", specs("PodDisruptionBudget", "spec/selector/matchLabels")),
  ...inGroup(
    "networking.k8s.io",
    specs(
      "NetworkPolicy",
      ...["spec", "spec/ingress/from", "spec/egress/to"].map((path) => `${path}/podSelector/matchLabels`),
    ),
  ),
]

const scalableKinds = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"]
const resourceNames = [...specs("Role", "rules/resourceNames"), ...specs("ClusterRole", "rules/resourceNames")]
const ingressAnnotations = (...names: readonly string[]): FieldSpec[] =>
  specs("Ingress", ...names.map((name) => `metadata/annotations/${name.replace("/", "\\/")}`))
const rbac = "rbac.authorization.k8s.io"
const admission = "admissionregistration.k8s.io"
const inBindings = (path: string): FieldSpec[] =>
  inGroup(rbac, [...specs("RoleBinding", path), ...specs("ClusterRoleBinding", path)])
const core = (kind: string, ...lists: readonly (readonly FieldSpec[])[]): NameReference => ({
  kind,
  version: "v1",
  fieldSpecs: lists.flat(),
})

const nameReference: readonly NameReference[] = [
  ...scalableKinds.map((kind) => ({ kind, fieldSpecs: specs("HorizontalPodAutoscaler", "spec/scaleTargetRef/name") })),
  core(
    "ConfigMap",
    inPodSpecs(
      ["ReplicationController"],
      "volumes/configMap/name",
      "volumes/projected/sources/configMap/name",
      ...inContainers("env/valueFrom/configMapKeyRef/name", "envFrom/configMapRef/name"),
    ),
    resourceNames,
    ingressAnnotations("nginx.ingress.kubernetes.io/fastcgi-params-configmap"),
  ),
  core(
    "Secret",
    inPodSpecs(
      ["ReplicationController"],
      "volumes/secret/secretName",
      "volumes/projected/sources/secret/name",
      "imagePullSecrets/name",
      ...inContainers("env/valueFrom/secretKeyRef/name", "envFrom/secretRef/name"),
    ),
    resourceNames,
    specs("Ingress", "spec/tls/secretName"),
    ingressAnnotations(
      "ingress.kubernetes.io/auth-secret",
      "nginx.ingress.kubernetes.io/auth-secret",
      "nginx.ingress.kubernetes.io/auth-tls-secret",
    ),
    specs("ServiceAccount", "imagePullSecrets/name"),
    specs(
      "StorageClass",
      ...["secretName", "adminSecretName", "userSecretName", "secretRef"].map((name) => `parameters/${name}`),
    ),
    specs("PersistentVolume", "spec/azureFile/secretName"),
    inGroup("serving.knative.dev", specs("Service", "spec/template/spec/containers/env/valueFrom/secretKeyRef/name")),
  ),
  core(
    "Service",
    inGroup("apps", specs("StatefulSet", "spec/serviceName")),
    specs("Ingress", "spec/rules/http/paths/backend/service/name", "spec/defaultBackend/service/name"),
    specs("Ingress", "spec/rules/http/paths/backend/serviceName", "spec/backend/serviceName"),
    specs("APIService", "spec/service/name"),
    specs("MutatingWebhookConfiguration", "webhooks/clientConfig/service"),
    specs("ValidatingWebhookConfiguration", "webhooks/clientConfig/service"),
  ),
  { group: rbac, kind: "Role", fieldSpecs: inGroup(rbac, specs("RoleBinding", "roleRef/name")) },
  { group: rbac, kind: "ClusterRole", fieldSpecs: inBindings("roleRef/name") },
  core("ServiceAccount", inBindings("subjects"), inPodSpecs(["PodTemplate", "ReplicaSet"], "serviceAccountName")),
  core("PersistentVolumeClaim", inPodSpecs(["PodTemplate", "ReplicaSet"], "volumes/persistentVolumeClaim/claimName")),
  core(
    "PersistentVolume",
    specs("PersistentVolumeClaim", "spec/volumeName"),
    specs("ClusterRole", "rules/resourceNames"),
  ),
  core(
    "StorageClass",
    specs("PersistentVolume", "spec/storageClassName"),
    specs("PersistentVolumeClaim", "spec/storageClassName"),
    specs("StatefulSet", "spec/volumeClaimTemplates/spec/storageClassName"),
  ),
  core("PriorityClass", inPodSpecs(["PodTemplate", "ReplicaSet"], "priorityClassName")),
  {
    group: admission,
    kind: "ValidatingAdmissionPolicy",
    fieldSpecs: specs("ValidatingAdmissionPolicyBinding", "spec/policyName"),
  },
]

const withoutVars = ["PodTemplate", "ReplicationController"]

export const defaultConfiguration: FullConfiguration = {
  namePrefix: [{ path: "metadata/name" }],
  nameSuffix: [{ path: "metadata/name" }],
  namespace: [
    { kind: "Namespace", path: "metadata/name", create: true },
    { kind: "APIService", path: "spec/service/namespace", create: true },
    { kind: "CustomResourceDefinition", path: "spec/conversion/webhook/clientConfig/service/namespace" },
  ],
  commonLabels: [...templateLabels, ...selectors],
  labels: [],
  templateLabels,
  commonAnnotations: templateMetadata("annotations"),
  nameReference,
  varReference: [
    ...inPodSpecs(withoutVars, ...inContainers("args", "command", "env/value", "volumeMounts/mountPath")),
    ...inPodSpecs([...withoutVars, "CronJob", "StatefulSet"], "volumes/nfs/server"),
    ...specs("StatefulSet", "spec/volumeClaimTemplates/spec/nfs/server"),
    ...specs("CronJob", "spec/jobTemplate/spec/template/volumes/nfs/server"),
    ...specs("PersistentVolume", "spec/nfs/server"),
    ...specs("Deployment", "spec/template/metadata/annotations"),
    ...specs("Ingress", "spec/rules/host", "spec/tls/hosts", "spec/tls/secretName"),
    ...specs("Service", "spec/ports/port", "spec/ports/targetPort"),
    { path: "metadata/labels" },
    { path: "metadata/annotations" },
  ],
  images: ["spec", "spec/template/spec"].flatMap((spec) =>
    ["containers[]/image", "initContainers[]/image", "volumes[]/image/reference"].map((path) => ({
      path: `${spec}/${path}`,
    })),
  ),
  replicas: created(scalableKinds.flatMap((kind) => specs(kind, "spec/replicas"))),
}

export const noConfiguration = Object.fromEntries(
  Object.keys(defaultConfiguration).map((name) => [name, []]),
) as unknown as FullConfiguration

export function mergeConfigurations(known: FullConfiguration, more: Configuration): FullConfiguration {
  if (more === known || more === noConfiguration) return known
  if (known === noConfiguration && more === defaultConfiguration) return defaultConfiguration
  const references = [...known.nameReference]
  for (const reference of more.nameReference ?? []) {
    const index = references.findIndex((other) =>
      (["group", "version", "kind"] as const).every((field) => (other[field] ?? "") === (reference[field] ?? "")),
    )
    const fieldSpecs = mergeSpecs(references[index]?.fieldSpecs ?? [], reference.fieldSpecs)
    references[index < 0 ? references.length : index] = { ...reference, fieldSpecs }
  }
  const lists = fieldSpecLists.map((name) => [name, mergeSpecs(known[name], more[name])] as const)
  return { ...known, ...Object.fromEntries(lists), nameReference: references }
}

/** The configuration in a file of `crds`: OpenAPI definitions by Go type name, whose extensions mark the fields. */
export function configurationOfDefinitions(definitions: Fields): Configuration {
  const marked: { readonly spec: FieldSpec; readonly property: Fields }[] = []
  const propertiesOf = (type: string): Fields => {
    const properties = valueAt(definitions, type, "Schema", "properties")
    return isFields(properties) ? properties : {}
  }
  const collect = (kind: string, types: readonly string[], prefix: string): void => {
    for (const [name, property] of Object.entries(propertiesOf(types.at(-1) ?? ""))) {
      if (!isFields(property)) continue
      marked.push({ spec: { kind, path: prefix + name }, property })
      const type = stringAt(property, "$ref")
      if (type !== "" && !types.includes(type)) collect(kind, [...types, type], `${prefix}${name}/`)
    }
  }
  for (const type of Object.keys(definitions))
    if (["kind", "apiVersion", "metadata"].every((field) => field in propertiesOf(type)))
      collect(type.split(".").at(-1) ?? "", [type], "")
  const having = (extension: string): typeof marked =>
    marked.filter(({ property }) => `x-kubernetes-${extension}` in property)
  return {
    commonAnnotations: having("annotation").map(({ spec }) => spec),
    commonLabels: having("label-selector").map(({ spec }) => spec),
    namePrefix: having("identity").map(({ spec }) => spec),
    nameReference: having("object-ref-kind").map(({ spec, property }) => ({
      kind: stringAt(property, "x-kubernetes-object-ref-kind"),
      version: stringAt(property, "x-kubernetes-object-ref-api-version"),
      fieldSpecs: [
        { ...spec, path: `${spec.path}/${stringAt(property, "x-kubernetes-object-ref-name-key") || "name"}` },
      ],
    })),
  }
}
