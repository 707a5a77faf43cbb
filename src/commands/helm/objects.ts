// Creates, updates and deletes the objects of a release. Upstream: Helm's pkg/kube.
import { goQuote } from "../../core/api/go-text.ts"
import { diffMerge } from "../../core/api/patch/json-merge.ts"
import { PatchError } from "../../core/api/patch/patch-schema.ts"
import { mergeThreeWay } from "../../core/api/patch/strategic-diff.ts"
import { collectionPath, objectPath, queryText } from "../../core/api/path.ts"
import type { ResourceType } from "../../core/api/resource-type.ts"
import { definitionOf, patchSchemaOf } from "../../core/api/schema/definition.ts"
import { formatYamlError } from "../../core/api/yaml-errors.ts"
import { readToolDocuments } from "../../core/api/yaml.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { patchType } from "../kubectl/apply-patch.ts"
import type { Run } from "../../machine/command-kit/effects.ts"
import { isConflict } from "../kubectl/client.ts"
import { builtIn } from "../kubectl/discovery.ts"
import { failureOf, withContext } from "../../machine/command-kit/error-context.ts"
import { reasonText, commandError } from "../../machine/command-kit/errors.ts"
import { childOf, deepCopy, stringAt, valueAt } from "../../machine/command-kit/mutable.ts"
import { unlessMissing, type Cluster } from "./cluster.ts"
import type { Release } from "./release.ts"

export interface Target {
  readonly type: ResourceType
  readonly namespace: string
  readonly name: string
  readonly object: JsonObject
}

export interface ApplyOptions {
  readonly serverSide: boolean
  readonly forceConflicts: boolean
  readonly forceReplace: boolean
}

/** The objects of a manifest. Those that name no namespace get the release's. */
export function* targetsOf({ discovery, namespace }: Cluster, manifest: string): Run<Target[]> {
  const { documents, problem } = readToolDocuments(manifest)
  if (problem) throw commandError(`error parsing : error converting YAML to JSON: ${formatYamlError(problem)}`)
  const objects = documents.flatMap(({ value }) => {
    const items = valueAt(value, "items")
    return stringAt(value, "kind").endsWith("List") && Array.isArray(items) ? (items as Json[]) : [value]
  })
  const targets: Target[] = []
  for (const object of objects) {
    const missing = ["apiVersion", "kind"]
      .filter((field) => stringAt(object, field) === "")
      .map((field) => `${field} not set`)
    if (!isObject(object) || missing.length > 0)
      throw commandError(
        `error validating "": error validating data: ${missing.length > 1 ? `[${missing.join(", ")}]` : missing.join("")}`,
      )
    const [apiVersion, kind] = [stringAt(object, "apiVersion"), stringAt(object, "kind")]
    const [name, ownNamespace] = [stringAt(object, "metadata", "name"), stringAt(object, "metadata", "namespace")]
    const type = yield* discovery.find((types) => types.byKind(apiVersion, kind))
    if (!type)
      throw commandError(
        `resource mapping not found for name: ${goQuote(name)} namespace: ${goQuote(ownNamespace)} from "": no matches for kind ${goQuote(kind)} in version ${goQuote(apiVersion)}\nensure CRDs are installed first`,
      )
    const home = type.namespaced ? ownNamespace || namespace : ""
    const placed = deepCopy(object)
    if (home !== "") childOf(placed, "metadata")["namespace"] = home
    targets.push({ type, namespace: home, name, object: placed })
  }
  return targets
}

/** The metadata that marks an object as part of a release. */
const ownership = ({ name, namespace }: Release) =>
  [
    ["label", "app.kubernetes.io/managed-by", "Helm"],
    ["annotation", "meta.helm.sh/release-name", name],
    ["annotation", "meta.helm.sh/release-namespace", namespace],
  ] as const

/** The objects of a release's manifest, marked as its own. */
export function* ownedTargets(cluster: Cluster, release: Release, context: string): Run<Target[]> {
  const targets = yield* withContext(
    `unable to build kubernetes objects from ${context}`,
    targetsOf(cluster, release.manifest ?? ""),
  )
  return targets.map((target) => {
    const object = deepCopy(target.object)
    for (const [what, key, value] of ownership(release)) childOf(childOf(object, "metadata"), `${what}s`)[key] = value
    return { ...target, object }
  })
}

const pathOf = ({ type, namespace, name }: Target): string => objectPath(type, namespace, name)

export const isSameObject = (a: Target, b: Target): boolean =>
  a.name === b.name && a.namespace === b.namespace && a.type.kind === b.type.kind && a.type.group === b.type.group

export function* liveObject({ client }: Cluster, target: Target): Run<JsonObject | undefined> {
  if (target.name === "") throw commandError("resource name may not be empty")
  return unlessMissing(yield* client.attempt("GET", pathOf(target)))
}

/** Refuses objects that exist already and are not marked as the release's. */
export function* checkOwnership(cluster: Cluster, release: Release, targets: readonly Target[]): Run<void> {
  for (const target of targets) {
    const what = `${target.type.kind} ${goQuote(target.name)} in namespace ${goQuote(target.namespace)}`
    const live = yield* withContext(`could not get information about the resource ${what}`, liveObject(cluster, target))
    if (!live) continue
    const problems = ownership(release).flatMap(([field, key, desired]) => {
      const actual = valueAt(live, "metadata", `${field}s`, key) as string | undefined
      if (actual === desired) return []
      const reason =
        actual === undefined
          ? `missing key "${key}": must be set to ${goQuote(desired)}`
          : `key "${key}" must equal ${goQuote(desired)}: current value is ${goQuote(actual)}`
      return [`${field} validation error: ${reason}`]
    })
    if (problems.length > 0)
      throw commandError(
        `${what} exists and cannot be imported into the current release: invalid ownership metadata; ${problems.join("; ")}`,
      )
  }
}

const fieldManager = "helm"

function* applyOnServer({ client }: Cluster, target: Target, force: boolean): Run<void> {
  const { type, namespace, name, object } = target
  const path = pathOf(target) + queryText({ fieldManager, fieldValidation: "Strict", force })
  const response = yield* client.attempt("PATCH", path, object, "application/apply-patch+yaml")
  if (response.ok) return
  const what = `object ${namespace}/${name} ${type.group}/${type.version}, Kind=${type.kind}`
  const prefix = isConflict(response.failure)
    ? `conflict occurred while applying ${what}`
    : `server-side apply failed for ${what}`
  throw commandError(`${prefix}: ${reasonText(response.failure)}`)
}

export function* createObject(cluster: Cluster, target: Target, serverSide: boolean): Run<void> {
  if (serverSide && target.name !== "") return yield* applyOnServer(cluster, target, false)
  yield* cluster.client.send(
    "POST",
    collectionPath(target.type, target.namespace) + queryText({ fieldManager }),
    target.object,
  )
}

/** Client-side apply: a three-way merge of the previous manifest, the new one and the live object. */
function* patchObject({ client }: Cluster, previous: Target, target: Target, live: JsonObject): Run<void> {
  const schema = builtIn(target.type)?.schema
  let patch: JsonObject
  try {
    patch = schema
      ? (mergeThreeWay(previous.object, target.object, live, patchSchemaOf(definitionOf(schema))) as JsonObject)
      : diffMerge(previous.object, target.object)
  } catch (error) {
    throw error instanceof PatchError ? commandError(`failed to create patch: ${error.message}`) : error
  }
  if (Object.keys(patch).length === 0) return
  yield* withContext(
    `cannot patch ${goQuote(target.name)} with kind ${target.type.kind}`,
    client.send("PATCH", pathOf(target) + queryText({ fieldManager }), patch, patchType(target.type)),
  )
}

function* replaceObject({ client }: Cluster, target: Target, live: JsonObject): Run<void> {
  const object = deepCopy(target.object)
  childOf(object, "metadata")["resourceVersion"] = stringAt(live, "metadata", "resourceVersion")
  yield* withContext(
    "failed to replace object",
    client.send("PUT", pathOf(target) + queryText({ fieldManager }), object),
  )
}

export const isKept = (object: JsonObject): boolean =>
  stringAt(object, "metadata", "annotations", "helm.sh/resource-policy").trim().toLowerCase() === "keep"

export function* deleteObject({ client }: Cluster, target: Target, propagationPolicy = "Background"): Run<void> {
  if (target.name === "") return
  unlessMissing(
    yield* client.raw("DELETE", pathOf(target), { apiVersion: "v1", kind: "DeleteOptions", propagationPolicy }),
  )
}

/** Brings the cluster from one manifest to the next. Objects that left the manifest are deleted only if all else succeeds. */
export function* reconcileObjects(
  cluster: Cluster,
  previous: readonly Target[],
  targets: readonly Target[],
  options: ApplyOptions,
): Run<void> {
  if (options.forceReplace && (options.forceConflicts || options.serverSide))
    throw commandError(
      `invalid operation: cannot use ${options.forceConflicts ? "force conflicts" : "server-side apply"} and force replace together`,
    )
  function* write(target: Target): Run<void> {
    if (options.serverSide) return yield* applyOnServer(cluster, target, options.forceConflicts)
    const live = yield* liveObject(cluster, target)
    if (live && options.forceReplace) return yield* replaceObject(cluster, target, live)
    const before = previous.find((each) => isSameObject(each, target)) ?? target
    yield* live ? patchObject(cluster, before, target, live) : createObject(cluster, target, false)
  }
  const failures: string[] = []
  for (const target of targets) {
    const failure = yield* failureOf(write(target))
    if (failure !== undefined) failures.push(failure)
  }
  if (failures.length > 0) throw commandError(failures.join(" && "))
  for (const old of previous.filter((each) => !targets.some((target) => isSameObject(each, target)))) {
    const live = yield* liveObject(cluster, old)
    if (live && !isKept(live)) yield* deleteObject(cluster, old)
  }
}
