import type { Kind } from "../../core/api/kind.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { controllerOf, type ApiObject } from "../../core/api/meta.ts"
import { groupBy } from "../../core/base/group.ts"
import { parseInstant } from "../../core/base/instant.ts"
import { nameOf, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { derived } from "../../core/base/memo.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { defineCause, type Reason } from "./cause.ts"
import type { ClusterSnapshot } from "./facts/snapshot.ts"

const moreReasons = defineCause("not/more", {
  text: {
    one: "{{count}} more.",
    other: "{{count}} more.",
  },
  role: "effect",
})

/** The object to diagnose. */
export interface Subject {
  readonly key: string
  readonly kind: Kind
  readonly object: JsonObject
  readonly name: string
  readonly namespace: string
}

/** A cluster snapshot that can also diagnose other objects, without looping on cycles. */
export interface DiagnosisContext extends ClusterSnapshot {
  /** What the rules find about the object with this key. */
  blockersOf(key: string): readonly Reason[]
}

/** A pure check for one way in which objects of these kinds can miss their desired state. `rules/index.ts` lists them. */
export interface Rule {
  readonly kinds: readonly string[] | "all"
  reasons(subject: Subject, ctx: DiagnosisContext): readonly Reason[]
}

/** The most reasons of one kind that are listed. A final reason counts the rest. */
const listedMax = 25

/** Applies `each` to the first `listedMax` items. If there are more, a final reason gives their number. */
export function bounded<T>(all: readonly T[], each: (item: T) => readonly Reason[]): readonly Reason[] {
  const shown = all.slice(0, listedMax).flatMap(each)
  return all.length > listedMax ? [...shown, moreReasons({ count: all.length - listedMax }, "")] : shown
}

/** Converts the first valid timestamp to simulated time. */
export function sinceOf({ epochMicros }: ClusterSnapshot, ...texts: readonly string[]): Micros | undefined {
  for (const text of texts) {
    const at = parseInstant(text)
    if (at !== undefined) return Math.max(0, at - epochMicros) as Micros
  }
  return undefined
}

/** The time of day of a timestamp, such as "12:00:43". `clockAt` does the same for a simulated time. */
export const clockOf = (text: string): string => text.slice(11, 19)
export function clockAt({ epochMicros }: ClusterSnapshot, at: Micros): string {
  const whole = Math.floor((epochMicros + at) / seconds(1))
  return [Math.floor(whole / 3600) % 24, Math.floor(whole / 60) % 60, whole % 60]
    .map((part) => String(part).padStart(2, "0"))
    .join(":")
}

/** The key of an API object: "pods/default/web". */
export function keyOf(object: JsonObject): string {
  const kind = builtinRegistry.byKind(textAt(object, "apiVersion"), textAt(object, "kind"))
  const namespace = textAt(object, "metadata", "namespace")
  return `${kind?.plural ?? textAt(object, "kind").toLowerCase()}/${namespace === "" ? "" : `${namespace}/`}${nameOf(object)}`
}

const byController = derived((objects: readonly JsonObject[]) =>
  groupBy(objects, (object) => controllerOf(object as ApiObject)?.uid ?? ""),
)

/** The objects of a kind that the subject controls. */
export const controlledBy = (
  ctx: ClusterSnapshot,
  plural: string,
  { namespace, object }: Pick<Subject, "namespace" | "object">,
): readonly JsonObject[] => byController(ctx.list(plural, namespace)).get(textAt(object, "metadata", "uid")) ?? []

const byInvolvedObject = derived((events: readonly JsonObject[]) =>
  groupBy(events, (event) => textAt(event, "involvedObject", "uid")),
)

export interface EventSummary {
  readonly reason: string
  readonly message: string
  readonly count: number
  readonly first: string
  readonly last: string
  /** The container that it is about; "" if it is about the whole object. */
  readonly container: string
}

/** An object's Events, oldest first. */
export function eventsOf(
  ctx: ClusterSnapshot,
  { object, namespace }: Pick<Subject, "object" | "namespace">,
): readonly EventSummary[] {
  const events = byInvolvedObject(ctx.list("events", namespace === "" ? "default" : namespace))
  return (events.get(textAt(object, "metadata", "uid")) ?? [])
    .map((event) => ({
      reason: textAt(event, "reason"),
      message: textAt(event, "message"),
      count: Number(event["count"] ?? 1),
      first: textAt(event, "firstTimestamp") || textAt(event, "eventTime"),
      last: textAt(event, "lastTimestamp") || textAt(event, "eventTime"),
      container: /\{(.*)\}/.exec(textAt(event, "involvedObject", "fieldPath"))?.[1] ?? "",
    }))
    .toSorted((a, b) => (a.last < b.last ? -1 : a.last > b.last ? 1 : 0))
}

export const isDeleting = ({ object }: Pick<Subject, "object">): boolean =>
  textAt(object, "metadata", "deletionTimestamp") !== ""
