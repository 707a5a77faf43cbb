import type { Pod } from "../api/kinds/core/pod/types.ts"
import { objectPath } from "../api/path.ts"
import type { JsonObject } from "../base/json.ts"
import { seconds, type Micros } from "../base/time.ts"
import { goQuote } from "../api/go-text.ts"
import { parseInstant } from "../base/instant.ts"
import { complain, instantNow, print, type Run } from "../command-kit/asks.ts"
import { isMissing } from "./client.ts"
import type { Call } from "./command.ts"
import { compiledIn } from "./discovery.ts"
import { listedText, type Trouble } from "../command-kit/errors.ts"
import { dryRunOf } from "./output.ts"
import { pause } from "./waiting.ts"

const kind = compiledIn("v1", "Pod")

/** The intervals for retrying a refused eviction, and for polling a Pod until it is gone. */
const againEvery = seconds(5)
const lookEvery = seconds(1)

/** A Pod that is being removed, with its next step and when that is due. */
interface Leaving {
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
  const troubles: string[] = []
  let leaving: readonly Leaving[] = pods.map((pod) => ({ pod, next: deletes ? "look" : "evict", at: start }))
  for (let late = false; leaving.length > 0;) {
    const now = yield* instantNow()
    late ||= now >= end
    const rest: Leaving[] = []
    for (const each of leaving) {
      if (each.at > now && !late) rest.push(each)
      else {
        const step =
          each.next === "evict" ? yield* evict(call, each.pod, late, timeout) : yield* look(call, each.pod, late)
        if (typeof step === "string") troubles.push(step)
        else if (step) rest.push({ ...step, at: now + step.after })
      }
    }
    leaving = rest
    const left = Math.min(end, ...rest.map(({ at }) => at)) - (yield* instantNow())
    if (rest.length > 0 && left > 0) late ||= !(yield* pause(left as Micros))
  }
  return troubles
}

/** A Pod's next step and the delay before it. */
type Step = Omit<Leaving, "at"> & { readonly after: number }

function* evict(call: Call, pod: Pod, late: boolean, timeout: Micros): Run<Step | string | undefined> {
  const { name, namespace = "" } = pod.metadata
  const dry = dryRunOf(call) === "server"
  yield* print(`evicting pod ${namespace}/${name}${dry ? " (server dry run)" : ""}\n`)
  const failed = (why: string): string => `error when evicting pods/${goQuote(name)} -n ${goQuote(namespace)}: ${why}`
  if (late) return failed(`global timeout reached: ${timeout / 1_000_000}s`)
  const eviction: JsonObject = {
    kind: "Eviction",
    apiVersion: "policy/v1",
    metadata: { name, namespace },
    deleteOptions: deleteOptions(call),
  }
  const answer = yield* call.client.attempt("POST", objectPath(kind, namespace, name, "eviction"), eviction)
  if (answer.ok) return dry ? undefined : { pod, next: "look", after: 0 }
  if (isMissing(answer.trouble)) return undefined
  const why = textOf(answer.trouble)
  if (isTerminating(answer.trouble)) {
    if (pod.metadata.deletionTimestamp) return { pod, next: "look", after: 0 }
    yield* complain(
      `error when evicting pod ${goQuote(name)} from terminating namespace ${goQuote(namespace)} (will retry after 5s): ${why}\n`,
    )
  } else if (answer.trouble.type === "status" && answer.trouble.status.code === 429)
    yield* complain(
      `error when evicting pods/${goQuote(name)} -n ${goQuote(namespace)} (will retry after 5s): ${why}\n`,
    )
  else return failed(why)
  const fresh = yield* call.client.attempt("GET", objectPath(kind, namespace, name))
  return { pod: fresh.ok ? (fresh.body as unknown as Pod) : pod, next: "evict", after: againEvery }
}

const textOf = (trouble: Trouble): string =>
  trouble.type === "status" ? (trouble.status.message ?? "") : listedText(trouble)

const isTerminating = (trouble: Trouble): boolean =>
  trouble.type === "status" &&
  trouble.status.reason === "Forbidden" &&
  (trouble.status.details?.causes ?? []).some(({ reason }) => reason === "NamespaceTerminating")

function deleteOptions(call: Call): JsonObject {
  const period = call.flags.whole("grace-period", -1)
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
    const answer = yield* call.client.attempt("DELETE", objectPath(kind, namespace, name), {
      kind: "DeleteOptions",
      apiVersion: "v1",
      ...deleteOptions(call),
    })
    if (!answer.ok && !isMissing(answer.trouble)) return textOf(answer.trouble)
  }
  return undefined
}

function* look(call: Call, pod: Pod, late: boolean): Run<Step | string | undefined> {
  const { name, namespace = "", uid } = pod.metadata
  const deletes = call.flags.bool("disable-eviction")
  const failed = (why: string): string =>
    deletes
      ? why
      : `error when waiting for pod ${goQuote(name)} in namespace ${goQuote(namespace)} to terminate: ${why}`
  if (late)
    return failed(deletes ? `global timeout reached: ${call.flags.text("timeout")}` : "context deadline exceeded")
  const answer = yield* call.client.attempt("GET", objectPath(kind, namespace, name))
  const found = answer.ok ? (answer.body as unknown as Pod) : undefined
  if (!answer.ok && !isMissing(answer.trouble)) {
    yield* print(`pod/${name} ${deletes ? "deletion" : "eviction"} failed\n`)
    return failed(textOf(answer.trouble))
  }
  if (!found || found.metadata.uid !== uid) {
    yield* print(`pod/${name} ${deletes ? "deleted" : "evicted"}\n`)
    return undefined
  }
  const skipAfter = call.flags.whole("skip-wait-for-delete-timeout", 0)
  if (isLongGone(found, skipAfter, yield* instantNow())) {
    yield* print(`pod ${goQuote(name)} has DeletionTimestamp older than ${skipAfter} seconds, skipping\n`)
    return undefined
  }
  return { pod, next: "look", after: lookEvery }
}

/** Whether a Pod's deletionTimestamp is more than `seconds` in the past, so that drain skips waiting for it. */
export function isLongGone({ metadata }: Pod, seconds: number, now: number): boolean {
  const deleted = parseInstant(metadata.deletionTimestamp ?? "")
  return seconds > 0 && deleted !== undefined && (now - deleted) / 1_000_000 >= seconds + 1
}
