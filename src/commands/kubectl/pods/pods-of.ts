import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, List, WatchEvent } from "../../../core/api/meta.ts"
import { collectionPath, queryText } from "../../../core/api/path.ts"
import { fromMap, fromObject, selectorText, type LabelSelector } from "../../../core/api/selectors.ts"
import { success } from "../../../core/base/result.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { instantNow, nextOf, type Run, type StreamBatch } from "../../../machine/command-kit/effects.ts"
import type { Attempt } from "../client.ts"
import type { Call } from "../command.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import { parseResourceArgs, type Target } from "../targets.ts"
import { pause } from "../waiting.ts"
import { byActivity, type PodComparator } from "./order.ts"

/** How long a command waits for a Pod to exist. */
export const podRunningTimeoutFlag: Flag = { name: "pod-running-timeout", type: "duration" }

export function podRunningTimeout({ flags }: Call, defaultTimeout: Micros): Micros {
  const timeout = flags.duration("pod-running-timeout", defaultTimeout)
  if (timeout <= 0) throw commandError("--pod-running-timeout must be higher than zero")
  return timeout
}

/** Fetches the object named by `POD` or `TYPE/NAME`. */
export function* objectNamed(call: Call, word: string): Run<{ readonly target: Target; readonly attempt: Attempt }> {
  const what = yield* parseResourceArgs(call, word.includes("/") ? [word] : ["pods", word])
  const [target] = what.type === "objects" ? what.objects : []
  if (!target) throw commandError("expected a resource")
  return { target, attempt: yield* call.client.get(target.kind, target.namespace, target.name) }
}

/** Resolves `POD` to that Pod, or `TYPE/NAME` to the workload's Pod that `byActivity` ranks first. */
export function* resolvePod(call: Call, word: string): Run<Pod> {
  const timeout = podRunningTimeout(call, seconds(60))
  const { target, attempt } = yield* objectNamed(call, word)
  if (!attempt.ok) throw new CommandError([attempt.failure])
  if (target.kind.kind === "Pod") return attempt.body as Pod
  const [best] = yield* podsOf(call, target, attempt.body, "attach to", byActivity, timeout)
  return best as Pod
}

/**
 * The Pods that an object selects, sorted by `order`. If there are none, waits up to `timeout` for the first to appear.
 * Upstream: polymorphichelpers.GetPodList.
 */
export function* podsOf(
  call: Call,
  { kind, namespace }: Target,
  object: ApiObject,
  doing: string,
  order: PodComparator,
  timeout: Micros,
): Run<readonly Pod[]> {
  const selector = selectorOf(kind.kind, object)
  if (typeof selector === "string") throw commandError(`cannot ${doing} *${kind.version}.${kind.kind}: ${selector}`)
  const { items, version } = yield* podsWith(call, namespace, selectorText(selector))
  if (items.length > 0) return items.toSorted(order)
  const first = yield* firstPod(call, namespace, selectorText(selector), version, timeout)
  if (!first) throw commandError("timed out waiting for the condition")
  return [first]
}

const pods = { group: "", version: "v1", plural: "pods", namespaced: true } as const

/** Lists the Pods in a namespace that match a label selector. */
export function* podsWith(
  call: Call,
  namespace: string,
  labelSelector: string,
): Run<{ readonly items: readonly Pod[]; readonly version: string }> {
  const list = (yield* call.client.send(
    "GET",
    collectionPath(pods, namespace) + queryText({ labelSelector }),
  )) as List<ApiObject>
  return { items: list.items as Pod[], version: list.metadata.resourceVersion ?? "" }
}

function* firstPod(
  call: Call,
  namespace: string,
  labelSelector: string,
  resourceVersion: string,
  timeout: Micros,
): Run<Pod | undefined> {
  const until = (yield* instantNow()) + timeout
  const opened = yield* call.client.watch(
    collectionPath(pods, namespace) + queryText({ labelSelector, resourceVersion, watch: true }),
  )
  if (!opened.ok) {
    yield* pause(timeout)
    return undefined
  }
  for (let left = timeout; left > 0; left = (until - (yield* instantNow())) as Micros) {
    const events = (yield* nextOf(left)) as StreamBatch<WatchEvent>
    const found =
      events === "over" ? undefined : events.find(({ type }: WatchEvent) => type === "ADDED" || type === "MODIFIED")
    if (!found && events !== "over") continue
    yield { type: "unwatch" }
    return found?.object as Pod | undefined
  }
  yield { type: "unwatch" }
  return undefined
}

/** The selector for an object's Pods, or an error message. Upstream: polymorphichelpers.SelectorsForObject. */
function selectorOf(
  kind: string,
  { metadata, spec }: ApiObject & { readonly spec?: { readonly selector?: unknown } },
): LabelSelector | string {
  const selector = spec?.selector as Parameters<typeof fromObject>[0] & Parameters<typeof fromMap>[0]
  const isMap = kind === "Service" || kind === "ReplicationController"
  if (!isMap && !["ReplicaSet", "Deployment", "StatefulSet", "DaemonSet", "Job"].includes(kind))
    return `selector for *v1.${kind} not implemented`
  if (kind === "Service" && Object.keys(selector ?? {}).length === 0)
    return `invalid service '${metadata.name}': Service is defined without a selector`
  const read = isMap ? success(fromMap(selector ?? {})) : fromObject(selector)
  return read.ok ? read.value : `invalid label selector: ${read.error}`
}
