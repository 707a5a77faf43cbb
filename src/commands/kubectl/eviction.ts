import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { objectPath } from "../../core/api/path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { goQuote } from "../../core/api/go-text.ts"
import { parseInstant } from "../../core/base/instant.ts"
import { printError, instantNow, print, type Run } from "../../machine/command-kit/effects.ts"
import { isNotFound } from "./client.ts"
import type { Call } from "./command.ts"
import { compiledIn } from "./discovery.ts"
import { messageForError, type Failure } from "../../machine/command-kit/errors.ts"
import { dryRunOf } from "./output.ts"
import { pause } from "./waiting.ts"

const kind = compiledIn("v1", "Pod")

/**
 * `retryInterval` is the delay before a refused eviction is retried. `pollInterval` is the delay between checks of
 * whether a Pod is gone.
 */
const retryInterval = seconds(5)
const pollInterval = seconds(1)

/**
 * A Pod that is being removed. `next` is its next step, which is due at the time `at`: request the eviction ("evict"),
 * or check whether the Pod is gone ("look").
 */
interface PendingPod {
  readonly pod: Pod
  readonly next: "evict" | "look"
  readonly at: number
}

/**
 * Evicts Pods concurrently, or deletes them with `--disable-eviction`, and waits until each is gone. Returns the error
 * messages. Upstream: kubectl's drain helper, which has a goroutine per Pod.
 */
export function* removePods(call: Call, pods: readonly Pod[], timeout: Micros): Run<readonly string[]> {
  const start = yield* instantNow()
  const end = timeout === 0 ? Number.POSITIVE_INFINITY : start + timeout
  const deletes = call.flags.bool("disable-eviction")
  if (deletes) {
    const why = yield* deleteAll(call, pods)
    if (why !== undefined) return [why]
    if (dryRunOf(call) === "server") return []
  }
  const failures: string[] = []
  let pending: readonly PendingPod[] = pods.map((pod) => ({ pod, next: deletes ? "look" : "evict", at: start }))
  for (let timedOut = false; pending.length > 0;) {
    const now = yield* instantNow()
    timedOut ||= now >= end
    const rest: PendingPod[] = []
    for (const each of pending) {
      if (each.at > now && !timedOut) rest.push(each)
      else {
        const step =
          each.next === "evict"
            ? yield* evict(call, each.pod, timedOut, timeout)
            : yield* checkDeleted(call, each.pod, timedOut)
        if (typeof step === "string") failures.push(step)
        else if (step) rest.push({ ...step, at: now + step.after })
      }
    }
    pending = rest
    const left = Math.min(end, ...rest.map(({ at }) => at)) - (yield* instantNow())
    if (rest.length > 0 && left > 0) timedOut ||= !(yield* pause(left as Micros))
  }
  return failures
}

/** A Pod's next step and the delay before it. */
type Step = Omit<PendingPod, "at"> & { readonly after: number }

function* evict(call: Call, pod: Pod, timedOut: boolean, timeout: Micros): Run<Step | string | undefined> {
  const { name, namespace = "" } = pod.metadata
  const dry = dryRunOf(call) === "server"
  yield* print(`evicting pod ${namespace}/${name}${dry ? " (server dry run)" : ""}\n`)
  const failed = (why: string): string => `error when evicting pods/${goQuote(name)} -n ${goQuote(namespace)}: ${why}`
  if (timedOut) return failed(`global timeout reached: ${timeout / 1_000_000}s`)
  const eviction: JsonObject = {
    kind: "Eviction",
    apiVersion: "policy/v1",
    metadata: { name, namespace },
    deleteOptions: deleteOptions(call),
  }
  const response = yield* call.client.raw("POST", objectPath(kind, namespace, name, "eviction"), eviction)
  if (response.ok) return dry ? undefined : { pod, next: "look", after: 0 }
  if (isNotFound(response.failure)) return undefined
  const why = textOf(response.failure)
  if (isTerminating(response.failure)) {
    if (pod.metadata.deletionTimestamp) return { pod, next: "look", after: 0 }
    yield* printError(
      `error when evicting pod ${goQuote(name)} from terminating namespace ${goQuote(namespace)} (will retry after 5s): ${why}\n`,
    )
  } else if (response.failure.type === "status" && response.failure.status.code === 429)
    yield* printError(
      `error when evicting pods/${goQuote(name)} -n ${goQuote(namespace)} (will retry after 5s): ${why}\n`,
    )
  else return failed(why)
  const fresh = yield* call.client.attempt("GET", objectPath(kind, namespace, name))
  return { pod: fresh.ok ? (fresh.body as Pod) : pod, next: "evict", after: retryInterval }
}

const textOf = (failure: Failure): string =>
  failure.type === "status" ? (failure.status.message ?? "") : messageForError(failure)

const isTerminating = (failure: Failure): boolean =>
  failure.type === "status" &&
  failure.status.reason === "Forbidden" &&
  (failure.status.details?.causes ?? []).some(({ reason }) => reason === "NamespaceTerminating")

function deleteOptions(call: Call): JsonObject {
  const period = call.flags.int("grace-period", -1)
  return {
    ...(period >= 0 ? { gracePeriodSeconds: period } : {}),
    ...(dryRunOf(call) === "server" ? { dryRun: ["All"] } : {}),
  }
}

/** Deletes the Pods in order. Stops at the first error and returns its message. */
function* deleteAll(call: Call, pods: readonly Pod[]): Run<string | undefined> {
  for (const {
    metadata: { name, namespace = "" },
  } of pods) {
    const response = yield* call.client.raw("DELETE", objectPath(kind, namespace, name), {
      kind: "DeleteOptions",
      apiVersion: "v1",
      ...deleteOptions(call),
    })
    if (!response.ok && !isNotFound(response.failure)) return textOf(response.failure)
  }
  return undefined
}

function* checkDeleted(call: Call, pod: Pod, timedOut: boolean): Run<Step | string | undefined> {
  const { name, namespace = "", uid } = pod.metadata
  const deletes = call.flags.bool("disable-eviction")
  const failed = (why: string): string =>
    deletes
      ? why
      : `error when waiting for pod ${goQuote(name)} in namespace ${goQuote(namespace)} to terminate: ${why}`
  if (timedOut)
    return failed(deletes ? `global timeout reached: ${call.flags.text("timeout")}` : "context deadline exceeded")
  const response = yield* call.client.attempt("GET", objectPath(kind, namespace, name))
  const found = response.ok ? (response.body as Pod) : undefined
  if (!response.ok && !isNotFound(response.failure)) {
    yield* print(`pod/${name} ${deletes ? "deletion" : "eviction"} failed\n`)
    return failed(textOf(response.failure))
  }
  if (!found || found.metadata.uid !== uid) {
    yield* print(`pod/${name} ${deletes ? "deleted" : "evicted"}\n`)
    return undefined
  }
  const skipAfter = call.flags.int("skip-wait-for-delete-timeout", 0)
  if (shouldSkipWait(found, skipAfter, yield* instantNow())) {
    yield* print(`pod ${goQuote(name)} has DeletionTimestamp older than ${skipAfter} seconds, skipping\n`)
    return undefined
  }
  return { pod, next: "look", after: pollInterval }
}

/**
 * Whether a Pod's deletionTimestamp is more than `seconds` whole seconds in the past, so that drain skips waiting for
 * it. Always false if `seconds` is not positive.
 */
export function shouldSkipWait({ metadata }: Pod, seconds: number, now: number): boolean {
  const deleted = parseInstant(metadata.deletionTimestamp ?? "")
  return seconds > 0 && deleted !== undefined && (now - deleted) / 1_000_000 >= seconds + 1
}
