import type { Kind } from "../../core/api/kind.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { parseInstant } from "../../core/base/instant.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import type { Reason } from "../why/contract.ts"
import type { Message } from "../why/message.ts"
import type { ClusterSnapshot } from "./facts/snapshot.ts"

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
  blockersOf(key: string): readonly Reason[]
}

/** A pure check for one way in which objects of these kinds can miss their desired state. */
export interface Diagnosis {
  readonly kinds: readonly string[] | "all"
  reasons(subject: Subject, ctx: DiagnosisContext): readonly Reason[]
}

/** The most reasons of one kind that are listed. A final reason counts the rest. */
const listedMax = 25

export function reason(
  say: string,
  about: Message["about"],
  subject: string,
  more: { readonly since?: Micros | undefined; readonly reasons?: readonly Reason[] } = {},
): Reason {
  return { say, about, subject, tone: "warning", interesting: false, since: more.since, reasons: more.reasons ?? [] }
}

/** Applies `each` to the first `listedMax` items. If there are more, a final reason gives their number. */
export function bounded<T>(all: readonly T[], each: (item: T) => readonly Reason[]): readonly Reason[] {
  const shown = all.slice(0, listedMax).flatMap(each)
  return all.length > listedMax ? [...shown, reason("not/more", { count: all.length - listedMax }, "")] : shown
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

/** The objects of a kind that the subject controls. */
export function controlledBy(
  ctx: ClusterSnapshot,
  plural: string,
  { namespace, object }: Pick<Subject, "namespace" | "object">,
): readonly JsonObject[] {
  const uid = textAt(object, "metadata", "uid")
  return ctx
    .list(plural, namespace)
    .filter((each) =>
      listAt(each, "metadata", "ownerReferences").some((owner) => owner["uid"] === uid && owner["controller"] === true),
    )
}

export interface EventSummary {
  readonly reason: string
  readonly message: string
  readonly count: number
  readonly last: string
  /** The container that it is about; "" if it is about the whole object. */
  readonly container: string
}

/** An object's Events, oldest first. */
export function eventsOf(
  ctx: ClusterSnapshot,
  { object, namespace }: Pick<Subject, "object" | "namespace">,
): readonly EventSummary[] {
  const uid = textAt(object, "metadata", "uid")
  return ctx
    .list("events", namespace === "" ? "default" : namespace)
    .filter((event) => textAt(event, "involvedObject", "uid") === uid)
    .map((event) => ({
      reason: textAt(event, "reason"),
      message: textAt(event, "message"),
      count: Number(event["count"] ?? 1),
      last: textAt(event, "lastTimestamp") || textAt(event, "eventTime"),
      container: /\{(.*)\}/.exec(textAt(event, "involvedObject", "fieldPath"))?.[1] ?? "",
    }))
    .toSorted((a, b) => (a.last < b.last ? -1 : a.last > b.last ? 1 : 0))
}

export const isDeleting = ({ object }: Pick<Subject, "object">): boolean =>
  textAt(object, "metadata", "deletionTimestamp") !== ""
