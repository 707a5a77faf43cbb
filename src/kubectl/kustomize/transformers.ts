// The fields of a kustomization that change every resource. The paths are Kustomize's default field specs.
import { commandError } from "../../command-kit/errors.ts"
import { childOf, isFields, own, put, stringAt } from "../../command-kit/mutable.ts"
import { podTemplatePaths, visitPath } from "./field-paths.ts"
import type { Image, Labels, Pairs } from "./kustomization.ts"
import { allIds, idOf, isClusterScoped, setMetadata, type Resource } from "./resource.ts"

export function setNamespace(resource: Resource, namespace: string): void {
  const id = idOf(resource)
  const set = (path: string, create: boolean): void =>
    visitPath(resource.object, path, create, (parent, key) => put(parent, key, namespace))
  if (id.kind === "Namespace" && id.group === "") setMetadata(resource, "name", namespace)
  else if (isClusterScoped(id)) resource.previousIds.push(id)
  else setMetadata(resource, "namespace", namespace)
  if (id.kind === "APIService") set("spec/service/namespace", true)
  if (id.kind === "CustomResourceDefinition") set("spec/conversion/webhook/clientConfig/service/namespace", false)
  if (id.kind === "RoleBinding" || id.kind === "ClusterRoleBinding")
    visitPath(resource.object, "subjects/name", false, (subject) => {
      if (subject["name"] === "default") subject["namespace"] = namespace
    })
}

const kindsWithFixedNames = ["CustomResourceDefinition", "APIService", "Namespace"]

export function addAffixes(resource: Resource, prefix: string, suffix: string): void {
  if (kindsWithFixedNames.includes(idOf(resource).kind)) return
  if (prefix !== "") {
    resource.prefixes.push(prefix)
    setMetadata(resource, "name", prefix + idOf(resource).name)
  }
  if (suffix !== "") {
    resource.suffixes.push(suffix)
    setMetadata(resource, "name", idOf(resource).name + suffix)
  }
}

function addPairs({ object }: Resource, paths: readonly string[], create: boolean, pairs: Pairs): void {
  for (const path of paths)
    for (const [name, value] of Object.entries(pairs))
      visitPath(object, path, create, (parent, key) => put(childOf(parent, key), name, value))
}

function templateMetadataPaths(kind: string): string[] {
  const template = own(podTemplatePaths, kind)
  return [...(template ? [`${template}/metadata`] : []), ...(kind === "CronJob" ? ["spec/jobTemplate/metadata"] : [])]
}

export function addAnnotations(resource: Resource, pairs: Pairs): void {
  const paths = ["metadata", ...templateMetadataPaths(idOf(resource).kind)].map((path) => `${path}/annotations`)
  addPairs(resource, paths, true, pairs)
}

/** Selectors that are created if they are missing. */
const requiredSelectors: Readonly<Record<string, string>> = {
  Service: "spec/selector",
  ReplicationController: "spec/selector",
  Deployment: "spec/selector/matchLabels",
  ReplicaSet: "spec/selector/matchLabels",
  DaemonSet: "spec/selector/matchLabels",
  StatefulSet: "spec/selector/matchLabels",
}

const schedulingSelectors = [
  ...["podAffinity", "podAntiAffinity"].flatMap((affinity) => [
    `affinity/${affinity}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm`,
    `affinity/${affinity}/requiredDuringSchedulingIgnoredDuringExecution`,
  ]),
  "topologySpreadConstraints",
].map((path) => `spec/template/spec/${path}/labelSelector`)

const optionalSelectors: Readonly<Record<string, readonly string[]>> = {
  Deployment: schedulingSelectors,
  StatefulSet: schedulingSelectors,
  Job: ["spec/selector"],
  CronJob: ["spec/jobTemplate/spec/selector"],
  PodDisruptionBudget: ["spec/selector"],
  NetworkPolicy: ["spec/podSelector", "spec/ingress/from/podSelector", "spec/egress/to/podSelector"],
}

export function addLabels(resource: Resource, { pairs = {}, includeSelectors, includeTemplates }: Labels): void {
  const { kind, version } = idOf(resource)
  const claims = kind === "StatefulSet" ? ["spec/volumeClaimTemplates[]/metadata"] : []
  const templates = includeSelectors || includeTemplates ? [...templateMetadataPaths(kind), ...claims] : []
  const labelPaths = ["metadata", ...templates].map((path) => `${path}/labels`)
  addPairs(resource, labelPaths, true, pairs)
  if (!includeSelectors) return
  const required = kind === "Service" && version !== "v1" ? undefined : own(requiredSelectors, kind)
  if (required) addPairs(resource, [required], true, pairs)
  const optional = (own(optionalSelectors, kind) ?? []).map((path) => `${path}/matchLabels`)
  addPairs(resource, optional, false, pairs)
}

const scalableKinds = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"]

export function setReplicas(resources: readonly Resource[], name: string, count: number): void {
  const found = resources.filter((resource) =>
    allIds(resource).some((id) => id.name === name && scalableKinds.includes(id.kind)),
  )
  const kinds = scalableKinds.map((kind) => `${kind}.[noVer].[noGrp]`).join(" ")
  if (found.length === 0)
    throw commandError(`resource with name ${name} does not match a config with the following GVK [${kinds}]`)
  for (const { object } of found) childOf(object, "spec")["replicas"] = count
}

export function splitImage(reference: string): { name: string; tag: string; digest: string } {
  const [, name = "", tag = "", digest = ""] = /^([^@]*?)(?::([^:/@]*))?(?:@(.*))?$/s.exec(reference) ?? []
  return { name, tag, digest }
}

function changedImage(reference: string, change: Image): string {
  const current = splitImage(reference)
  if (current.name !== change.name && reference !== change.name) return reference
  const replacesVersion = Boolean(change.newTag || change.digest)
  const tag = replacesVersion ? change.newTag : current.tag + (change.tagSuffix ?? "")
  const digest = replacesVersion || change.tagSuffix ? change.digest : current.digest
  return `${change.newName || current.name}${tag ? `:${tag}` : ""}${digest ? `@${digest}` : ""}`
}

/** Changes images in every list of containers, wherever it is, so that custom resources are covered too. */
export function setImage(resource: Resource, change: Image): void {
  const update = (root: unknown, path: string): void =>
    visitPath(root, path, false, (parent, key) => put(parent, key, changedImage(stringAt(parent, key), change)))
  const search = (value: unknown): void => {
    if (Array.isArray(value)) value.forEach(search)
    if (!isFields(value)) return
    for (const path of ["containers/image", "initContainers/image", "volumes/image/reference"]) update(value, path)
    Object.values(value).forEach(search)
  }
  if (idOf(resource).kind !== "CustomResourceDefinition") search(resource.object)
}
