// Notices about results that depend on a stand-in: a Pod's health, its usage and an autoscaler's reading. Tables and
// metrics do not show images, and a further request would change the command's timing. So the machine remembers the
// workloads that it has written with a stand-in, and recognizes their Pods by name.
import { listAt, nameOf, textAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { minutes } from "../../../core/base/time.ts"
import { instantNow, type Outcome, type Request } from "../../../machine/terminal/effects.ts"
import type { ListedItem, Listing } from "../../../machine/terminal/listings.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { firstFew, shortImage } from "./stand-ins.ts"
import { podSpecOf } from "./written.ts"

type Workload = {
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** Those of its images for which a stand-in runs. */
  readonly images: readonly string[]
  /** When a table last got a notice about it. */
  readonly toldAt?: { readonly health?: number; readonly reading?: number }
}

const workloadsKey = "stand-in workloads"
const workloadsMax = 200
/** People repeat `kubectl get` while they wait, and need the notice only once. */
const quietTime = minutes(10)

function* recallWorkloads(): NetworkRun<readonly Workload[]> {
  return ((yield { type: "recall", key: workloadsKey }) as readonly Workload[] | null) ?? []
}

const namespaceOf = (object: JsonObject): string => textAt(object, "metadata", "namespace")

const isNamed = (workload: Workload, kind: string, namespace: string, name: string): boolean =>
  workload.kind === kind && workload.namespace === namespace && workload.name === name

/** `found` has the stand-in images that this write has set. Those of earlier writes count while the object has them. */
export function* rememberStandIns(object: JsonObject, found: readonly string[], isNew: boolean): NetworkRun<void> {
  const spec = podSpecOf(object)
  if (!spec) return
  const [kind, namespace, name] = [textAt(object, "kind"), namespaceOf(object), nameOf(object)]
  const all = yield* recallWorkloads()
  const before = all.find((each) => isNamed(each, kind, namespace, name))
  const known = [...found, ...(isNew ? [] : (before?.images ?? []))]
  const used = [...(spec.initContainers ?? []), ...spec.containers].map(({ image = "" }) => image)
  const images = [...new Set(used)].filter((image) => known.includes(image))
  if (!isNew && images.join() === before?.images.join()) return
  if (!before && images.length === 0) return
  const others = all.filter((each) => each !== before)
  const value = images.length === 0 ? others : [...others, { kind, namespace, name, images }].slice(-workloadsMax)
  yield { type: "remember", key: workloadsKey, value }
}

/** What each kind's controllers append to its name to name a Pod. */
const podSuffixes: Readonly<Record<string, RegExp>> = {
  Pod: /^$/,
  Deployment: /^-[a-z\d]+-[a-z\d]{5}$/,
  CronJob: /^-\d+-[a-z\d]{5}$/,
  StatefulSet: /^-\d+$/,
  Job: /^(-\d+)?-[a-z\d]{5}$/,
}
const generatedSuffix = /^-[a-z\d]{5}$/

function ownsPod({ kind, namespace, name }: Workload, pod: JsonObject): boolean {
  const suffix = podSuffixes[kind] ?? generatedSuffix
  return namespaceOf(pod) === namespace && nameOf(pod).startsWith(name) && suffix.test(nameOf(pod).slice(name.length))
}

function looksHealthy(workload: Workload, kind: string, { object, columns = {} }: ListedItem): boolean {
  const isReady = /^[1-9]/.test(columns["READY"] ?? "")
  if (kind === "Pod") return (isReady || columns["STATUS"] === "Completed") && ownsPod(workload, object)
  return (isReady || columns["STATUS"] === "Complete") && isNamed(workload, kind, namespaceOf(object), nameOf(object))
}

function isMeasuredBy(workload: Workload, { object, columns = {} }: ListedItem): boolean {
  const target = ["kind", "name"].map((field) => textAt(object, "spec", "scaleTargetRef", field)).join("/")
  const hasReading = /\d\w*%?\//.test(columns["TARGETS"] ?? "") || listAt(object, "status", "currentMetrics").length > 0
  const [kind = "", name = ""] = (columns["REFERENCE"] ?? target).split("/")
  return hasReading && isNamed(workload, kind, namespaceOf(object), name)
}

/** "a:1 is not simulated", or "a:1, b:1, c:1 and 2 more are not simulated". */
function notSimulated(workloads: readonly Workload[]): string {
  const images = [...new Set(workloads.flatMap((each) => each.images))]
  return images.length === 1 ? `${images[0]} is not simulated` : `${firstFew(images.map(shortImage))} are not simulated`
}

/** For the objects that a command has printed. */
export function* listingNotices({ kind, items }: Listing): NetworkRun<readonly string[]> {
  const all = yield* recallWorkloads()
  if (all.length === 0) return []
  const topic = kind === "HorizontalPodAutoscaler" ? "reading" : "health"
  const now = yield* instantNow()
  const due = all.filter(
    (workload) =>
      now - (workload.toldAt?.[topic] ?? -Infinity) >= quietTime &&
      items.some((item) => (topic === "reading" ? isMeasuredBy(workload, item) : looksHealthy(workload, kind, item))),
  )
  if (due.length === 0) return []
  const value = all.map((each) => (due.includes(each) ? { ...each, toldAt: { ...each.toldAt, [topic]: now } } : each))
  yield { type: "remember", key: workloadsKey, value }
  return [
    topic === "reading"
      ? `${notSimulated(due)}, so the usage that the autoscaler reads is invented`
      : `${notSimulated(due)}, so this status is assumed. A real Pod could fail to pull, start or stay up`,
  ]
}

/** For a response of the Metrics API, as `kubectl top` gets it. A Node's metrics do not say which Pods they include. */
export function* usageNotices({ path }: Request, outcome: Outcome): NetworkRun<readonly string[]> {
  const [, plural] = /^\/apis\/metrics\.k8s\.io\/[^/]+\/(?:namespaces\/[^/]+\/)?(pods|nodes)\b/.exec(path) ?? []
  if (plural === undefined || "error" in outcome || !isObject(outcome.body)) return []
  const all = yield* recallWorkloads()
  if (plural === "nodes")
    return all.length === 0 ? [] : [`${notSimulated(all)}, so the usage that such Pods add to a Node is invented`]
  const pods = [outcome.body, ...listAt(outcome.body, "items")]
  const measured = all.filter((workload) => pods.some((pod) => ownsPod(workload, pod)))
  if (measured.length === 0) return []
  return [`${notSimulated(measured)}, so this usage is invented. Do not base requests or limits on it`]
}
