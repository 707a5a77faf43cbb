import type { ApiObject } from "../../core/api/meta.ts"
import type { Registry } from "../../core/api/registry.ts"
import type { ResourceType } from "../../core/api/resource-type.ts"
import { readDocuments } from "../../core/api/yaml.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import { callsIn, callWith, type KubectlCall } from "./command-line.ts"
import type { ClusterFacts, Situation } from "./situation.ts"

/** An object that may or may not exist. `namespace` is "" for a cluster-scoped one. */
export interface Ref {
  readonly type: ResourceType
  readonly namespace: string
  readonly name: string
}

export function refTo(registry: Registry, typeName: string, name: string, namespace = "default"): Ref | undefined {
  const type = registry.byName(typeName.toLowerCase())
  return type && name !== "" ? { type, name, namespace: type.namespaced ? namespace : "" } : undefined
}

export const keyOf = ({ type, namespace, name }: Ref): string =>
  [type.plural, namespace, name].filter((part) => part !== "").join("/")

export const isSame = (a: Ref, b: Ref): boolean => keyOf(a) === keyOf(b)

/** "Deployment `web`" */
export const named = ({ type, name }: Ref): string => `${type.kind} \`${name}\``

export const namespaceOf = ({ metadata }: ApiObject): string => metadata.namespace ?? ""

export const objectsIn = (cluster: ClusterFacts, type: ResourceType, namespace: string): readonly ApiObject[] =>
  cluster.objects(type).filter((object) => !type.namespaced || namespaceOf(object) === namespace)

export const find = (cluster: ClusterFacts, { type, namespace, name }: Ref): ApiObject | undefined =>
  objectsIn(cluster, type, namespace).find(({ metadata }) => metadata.name === name)

/** The objects of a built-in type, in one namespace or in all. */
export function objectsNamed(
  { registry, cluster }: Situation,
  plural: string,
  namespace?: string,
): readonly ApiObject[] {
  const type = registry.byName(plural)
  if (!type) return []
  return namespace === undefined ? cluster.objects(type) : objectsIn(cluster, type, namespace)
}

export const namesOf = (objects: readonly ApiObject[]): readonly string[] =>
  objects.map(({ metadata }) => metadata.name)

export const namespaceOfCall = ({ cluster }: Situation, call: KubectlCall | undefined): string =>
  call?.flags.get("namespace") ?? cluster.namespace

/** The object that the API server did not find, if the command names it and it is still missing. */
export function missingObject(situation: Situation): Ref | undefined {
  const { output, calls, registry, cluster } = situation
  const [, typeName, name] = /([\w.]+) "([^"\n]+)" not found/.exec(output) ?? []
  if (typeName === undefined || name === undefined || calls.length === 0) return undefined
  const call = callWith(calls, name)
  if (!call && typeName !== "namespaces") return undefined
  const ref = refTo(registry, typeName, name, namespaceOfCall(situation, call))
  return ref && !find(cluster, ref) ? ref : undefined
}

export function objectsInManifest(text: string, registry: Registry, namespace?: string): readonly Ref[] {
  return readDocuments(text).documents.flatMap(({ value }) =>
    isObject(value)
      ? (refTo(registry, textAt(value, "kind"), nameOf(value), textAt(value, "metadata", "namespace") || namespace) ??
        [])
      : [],
  )
}

/** The objects that a command line creates, as far as its text tells. */
export function objectsCreatedBy(line: string, stdin: string | undefined, registry: Registry): readonly Ref[] {
  return callsIn(line).flatMap(({ verb, args, flags }) => {
    const namespace = flags.get("namespace")
    const [first = "", second = ""] = args.flatMap((arg) => arg.split("/"))
    if (flags.has("dry-run")) return []
    if (verb === "run") return refTo(registry, "pod", first, namespace) ?? []
    if (verb === "expose") return refTo(registry, "service", flags.get("name") ?? second, namespace) ?? []
    if (verb === "autoscale") return refTo(registry, "hpa", flags.get("name") ?? second, namespace) ?? []
    if (verb.startsWith("create ")) return refTo(registry, verb.split(" ")[1] ?? "", first, namespace) ?? []
    const manifest = stdin ?? /<<.*\n([^]*)\n.*$/.exec(line.trimEnd())?.[1]
    const applies = (verb === "apply" || verb === "create") && manifest !== undefined
    return applies ? objectsInManifest(manifest, registry, namespace) : []
  })
}

/** An object that a command has reported a change to. `how` is kubectl's word, such as "created" or "scaled". */
export interface Change extends Ref {
  readonly how: string
  readonly object: ApiObject
}

/** The existing objects that kubectl has reported, other than by listing them. */
export function changesOf(situation: Situation): readonly Change[] {
  const { output, registry, cluster, calls } = situation
  if (calls.length === 0) return []
  const manifests = manifestsOf(situation).map(({ text }) => text)
  return [...output.matchAll(/^([a-z][\w.]*)\/(\S+) ([a-z][a-z -]*[a-z])$/gm)].flatMap(([, typeName, name, word]) => {
    const how = word === "exposed" ? "created" : (word ?? "")
    const usual = namespaceOfCall(situation, callWith(calls, name ?? "") ?? calls[0])
    const reported = refTo(registry, typeName ?? "", name ?? "", usual)
    const declared = [
      ...manifests.flatMap((text) => objectsInManifest(text, registry, usual)),
      ...objectsCreatedBy(situation.line.includes("<<") ? situation.line : "", undefined, registry),
    ].find((each) => each.type === reported?.type && each.name === name)
    const ref = declared ?? reported
    const object = ref && find(cluster, ref)
    return ref && object ? [{ ...ref, how, object }] : []
  })
}

/** The manifests that the command reads from files or from the editor. */
export function manifestsOf({
  calls,
  stdin,
  machine,
}: Pick<Situation, "calls" | "stdin" | "machine">): readonly { readonly path?: string; readonly text: string }[] {
  if (stdin !== undefined) return [{ text: stdin }]
  return calls.flatMap(({ flags }) => {
    const path = flags.get("filename")
    const text = path === undefined ? undefined : machine.read(path)
    return path === undefined || text === undefined ? [] : [{ path, text }]
  })
}

/** The Pods of the objects that the command changed. Of a workload's Pods, those of the newest revision come first. */
export function podsChangedBy(situation: Situation): readonly ApiObject[] {
  const pods = changesOf(situation).flatMap(({ object, namespace }) => {
    const owners = [object, ...objectsNamed(situation, "replicasets", namespace).filter(ownedBy([object]))]
    return objectsNamed(situation, "pods", namespace).filter((pod) => pod === object || ownedBy(owners)(pod))
  })
  return pods
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .toSorted((a, b) => Number(createdAt(b) > createdAt(a)) - Number(createdAt(b) < createdAt(a)))
}

const createdAt = ({ metadata }: ApiObject): string => metadata.creationTimestamp ?? ""

const ownedBy =
  (owners: readonly ApiObject[]) =>
  ({ metadata }: ApiObject): boolean =>
    (metadata.ownerReferences ?? []).some(({ uid }) => owners.some((owner) => owner.metadata.uid === uid))

export const containerStatusesOf = (pod: ApiObject): readonly JsonObject[] =>
  ["initContainerStatuses", "containerStatuses"].flatMap((list) => listAt(pod, "status", list))

export const podKey = (pod: ApiObject): string => `pods/${namespaceOf(pod)}/${pod.metadata.name}`
