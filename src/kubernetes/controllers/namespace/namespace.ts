import { unreachable } from "../../../core/base/assert.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import type { Namespace } from "../../../core/api/kinds/core/namespace.ts"
import { collectionPath, objectPath } from "../../../core/api/path.ts"
import {
  readOf,
  settled,
  sources,
  type Controller,
  type Plan,
  type Reply,
  type View,
  type Write,
} from "../runtime/contract.ts"
import { problemConditions, updatedConditions, type DeletionResult } from "./conditions.ts"
import {
  customTypes,
  customVersions,
  isPods,
  remainingOf,
  sumRemaining,
  types,
  type Deleted,
  type NamespacedType,
  type Remaining,
} from "./content.ts"

/**
 * The delay before deleting a namespace's content, because other components may not have seen the namespace's deletion
 * yet.
 */
const initialDelay = seconds(5)
const retryFirst = millis(5)
const retryMax = seconds(60)
const retryTypes = seconds(1)

/**
 * The progress of deleting a namespace's content. An attempt goes through these steps: "pods" deletes the Pods, "types"
 * discovers custom resource types, "rest" deletes all other objects, and "empty" removes the finalizer. Between
 * attempts the step is "idle".
 */
interface Progress {
  readonly uid: string
  /** The last resourceVersion of the namespace that was processed. */
  readonly seen: string
  /**
   * When the next attempt is due. It is cleared when an attempt starts, and set again if the namespace changes
   * meanwhile.
   */
  readonly due: Micros | undefined
  readonly step: "idle" | "pods" | "types" | "rest" | "empty"
  readonly failures: number
  /** The custom resource types that discovery found. */
  readonly custom: readonly NamespacedType[]
  readonly undiscovered?: readonly string[]
}

/**
 * The namespace controller: deletes the content of terminating namespaces, Pods first, and removes the `kubernetes`
 * finalizer once nothing is left. It runs 5 s after each change of a terminating namespace. Instead of watching the
 * content, it retries: soon if an object should already be gone, and later if a grace period or finalizer is holding
 * one.
 */
export const namespace: Controller = {
  name: "namespace",
  account: "namespace-controller",
  // These are 20 times the default QPS and 100 times the default burst, because the controller sends a request for
  // every resource type.
  qps: 400,
  burst: 3_000,
  workers: 10,
  watches: ["namespaces"],
  wakes: ({ key, object }) => (!object || object.metadata.deletionTimestamp !== undefined ? [key] : []),
  reconcile(key, view) {
    const found = view.get<Namespace>("namespaces", key)
    if (!found || found.metadata.deletionTimestamp === undefined) return { ...settled, remember: clearedMemory(key) }
    const progress = progressOf(found, view)
    switch (progress.step) {
      case "idle":
        return idle(found, progress, view)
      case "pods":
        return afterPods(found, progress, view)
      case "types":
        return discover(found, progress, view)
      case "rest":
        return afterRest(found, progress, view)
      case "empty":
        return finalize(found, progress)
      default:
        return unreachable(progress.step)
    }
  },
}

const responseKey = (name: string, kind: NamespacedType): string => `${name}|${kind.plural}.${kind.group}`
const clearedMemory = (name: string, custom: readonly NamespacedType[] = []): Readonly<Record<string, null>> =>
  Object.fromEntries([name, ...[...types, ...custom].map((kind) => responseKey(name, kind))].map((key) => [key, null]))

/** The stored progress, with an attempt scheduled if the namespace has changed. */
function progressOf({ metadata: { name, uid = "", resourceVersion = "" } }: Namespace, view: View): Progress {
  const known = view.memory<Progress>(name)
  if (known?.uid === uid && known.seen === resourceVersion) return known
  const base: Progress =
    known?.uid === uid ? known : { uid, seen: "", due: undefined, step: "idle", failures: 0, custom: [] }
  return { ...base, seen: resourceVersion, due: sooner(base.due, (view.now + initialDelay) as Micros) }
}

const sooner = (a: Micros | undefined, b: Micros): Micros => Math.min(a ?? b, b) as Micros

/** Waits for the next attempt, which starts with the Pods. */
function idle(found: Namespace, progress: Progress, view: View): Plan {
  const { name } = found.metadata
  if (progress.due !== undefined && progress.due > view.now)
    return {
      type: "wait",
      until: progress.due,
      why: "namespace/next-attempt",
      about: { until: progress.due },
      read: [readOf(found)],
      remember: { [name]: progress },
    }
  if (!found.spec?.finalizers?.length) return { ...settled, remember: { [name]: { ...progress, due: undefined } } }
  return {
    ...write(
      found,
      "namespace/pods-first",
      types.filter(isPods).map((kind) => deleteCollection(found, kind)),
    ),
    remember: { [name]: { ...progress, due: undefined, step: "pods" } },
  }
}

/** Deletes all objects of a type, and stores the response. */
const deleteCollection = ({ metadata: { name } }: Namespace, kind: NamespacedType): Write => ({
  method: "DELETE",
  path: collectionPath(kind, name),
  body: { kind: "DeleteOptions", apiVersion: "v1", propagationPolicy: "Background" },
  keep: responseKey(name, kind),
})

/** The remaining objects of these types, or the requests to resend if some got no response. */
function remainingIn(
  found: Namespace,
  kinds: readonly NamespacedType[],
  view: View,
): Remaining | { readonly unanswered: readonly Write[] } {
  const retries: Write[] = []
  const parts = kinds.flatMap((kind) => {
    const response = view.memory<Deleted>(responseKey(found.metadata.name, kind))
    if (!response) retries.push(deleteCollection(found, kind))
    return response ? [remainingOf(kind, response, found, view.instant)] : []
  })
  return retries.length > 0 ? { unanswered: retries } : sumRemaining(parts)
}

/**
 * Handles the response to deleting the Pods. If any remain, the attempt ends here. Otherwise it goes on to discover the
 * other types.
 */
function afterPods(found: Namespace, progress: Progress, view: View): Plan {
  const left = remainingIn(found, types.filter(isPods), view)
  if ("unanswered" in left) return write(found, "namespace/pods-first", left.unanswered)
  // While Pods remain, the conditions report only errors.
  if (Object.keys(left.remaining).length > 0)
    return report(found, { ...left, remaining: {}, finalizers: {} }, left.estimate, progress, view)
  return discover(found, { ...progress, step: "types" }, view)
}

/**
 * Discovers the API groups that are not built in, and their types. Once all are known, deletes the objects of every
 * type other than Pods.
 */
function discover(found: Namespace, progress: Progress, view: View): Plan {
  const { name } = found.metadata
  const key = (path: string): string => `${name}|${path}`
  const replyTo = (path: string): Reply | undefined => view.memory<Reply>(key(path))
  const paths = ["/apis", ...customVersions(replyTo("/apis"))]
  const failedPaths = paths.filter((path) => replyTo(path)?.status === 0)
  if (failedPaths.length > 0)
    return {
      type: "wait",
      until: (view.now + retryTypes) as Micros,
      why: "namespace/next-attempt",
      about: { until: view.now + retryTypes },
      read: [readOf(found)],
      remember: { [name]: progress, ...clearKeys(failedPaths.map(key)) },
    }
  const open = paths.filter((path) => !replyTo(path))
  if (open.length > 0)
    return {
      ...write(
        found,
        "namespace/types",
        open.map((path) => ({ method: "GET", path, keep: key(path) })),
      ),
      remember: { [name]: progress },
    }
  const custom = customTypes(paths.slice(1).map(replyTo))
  const undiscovered = paths.filter((path) => replyTo(path)?.status === 503).map((path) => path.slice("/apis/".length))
  const rest = [...types.filter((kind) => !isPods(kind)), ...custom].filter(
    (kind) => !view.memory(responseKey(name, kind)),
  )
  return {
    ...writeSequentially(
      found,
      rest.map((kind) => deleteCollection(found, kind)),
    ),
    remember: { ...clearKeys(paths.map(key)), [name]: { ...progress, step: "rest", custom, undiscovered } },
  }
}

const clearKeys = (keys: readonly string[]): Readonly<Record<string, null>> =>
  Object.fromEntries(keys.map((key) => [key, null]))

function afterRest(found: Namespace, progress: Progress, view: View): Plan {
  const left = remainingIn(found, [...types, ...progress.custom], view)
  // A request may have failed because its CustomResourceDefinition was deleted meanwhile, so run discovery again if
  // there are custom types.
  if ("unanswered" in left)
    return progress.custom.length > 0
      ? discover(found, { ...progress, step: "types" }, view)
      : writeSequentially(found, left.unanswered)
  return report(found, { ...left, undiscovered: progress.undiscovered ?? [] }, left.estimate, progress, view)
}

/** Updates the conditions if they changed, and schedules the next attempt unless nothing is left. */
function report(found: Namespace, result: DeletionResult, estimate: number, progress: Progress, view: View): Plan {
  const { name } = found.metadata
  const hasFailed = result.errors.length > 0 || (result.undiscovered?.length ?? 0) > 0
  const isEmpty = !hasFailed && estimate === 0
  const failures = hasFailed ? progress.failures + 1 : 0
  const wait = hasFailed
    ? Math.min(retryMax, retryFirst * (1 << Math.min(progress.failures, 20)))
    : (Math.floor(estimate / 2) + 1) * 1_000_000
  const next: Progress = {
    ...progress,
    failures,
    step: isEmpty ? "empty" : "idle",
    due: isEmpty ? progress.due : sooner(progress.due, (view.now + wait) as Micros),
  }
  const remember = { ...clearedMemory(name, progress.custom), [name]: next }
  const conditions = updatedConditions(
    (found.status?.conditions ?? []) as never,
    problemConditions(result),
    view.instant,
  )
  if (conditions) {
    const status = { ...found.status, conditions: [...conditions] }
    return {
      ...write(
        found,
        isEmpty ? "namespace/emptied" : "namespace/conditions",
        [
          {
            method: "PUT",
            path: objectPath(sources.namespaces, undefined, name, "status"),
            body: { ...found, status },
            sees: { source: "namespaces" },
          },
        ],
        aboutLeft(result),
      ),
      remember,
    }
  }
  if (isEmpty) return { ...finalize(found, next), remember }
  return {
    type: "wait",
    until: next.due ?? view.now,
    why: result.undiscovered?.length
      ? "namespace/undiscovered"
      : hasFailed
        ? "namespace/should-be-gone"
        : "namespace/held",
    about: { ...aboutLeft(result), versions: result.undiscovered?.join(", ") ?? "", until: next.due ?? view.now },
    read: [readOf(found)],
    remember,
  }
}

/**
 * Lists the remaining objects and their finalizers, for the message that explains the controller's decision to the
 * user.
 */
function aboutLeft({ remaining, finalizers, errors }: DeletionResult): JsonObject {
  const listed = (counts: Readonly<Record<string, number>>): string =>
    Object.entries(counts)
      .map(([name, count]) => `${name.replace(/\.$/, "")} (${count})`)
      .join(", ")
  return {
    remaining: listed(remaining),
    finalizers: listed(finalizers),
    errors: errors.length,
    ...(Object.keys(finalizers).length > 0 ? { context: "finalizers" } : {}),
  }
}

/** Removes the `kubernetes` finalizer from an empty namespace. Other finalizers may still hold it. */
function finalize(found: Namespace, progress: Progress): Plan {
  const { name } = found.metadata
  if (!found.spec?.finalizers?.includes("kubernetes"))
    return { ...settled, remember: { [name]: { ...progress, step: "idle", due: undefined } } }
  const { finalizers: _finalizers, ...spec } = found.spec ?? {}
  const left = (found.spec?.finalizers ?? []).filter((finalizer) => finalizer !== "kubernetes")
  const body = {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: found.metadata,
    spec: { ...spec, finalizers: left },
  }
  const last: Write = {
    method: "PUT",
    path: objectPath(sources.namespaces, undefined, name, "finalize"),
    body,
    sees: { source: "namespaces", key: name },
  }
  return { ...write(found, "namespace/empty", [last]), remember: { [name]: progress } }
}

/** A plan that sends the deletions one type at a time. Upstream does the same, in an unspecified order. */
const writeSequentially = (found: Namespace, writes: readonly Write[]): Plan & { type: "write" } => ({
  ...write(found, "namespace/no-pods-left", writes),
  inTurn: true,
})

const write = (
  found: Namespace,
  say: string,
  writes: readonly Write[],
  about: JsonObject = {},
): Plan & { type: "write" } => ({
  type: "write",
  writes,
  because: { say, about: { name: found.metadata.name, ...about }, read: [readOf(found)] },
})
