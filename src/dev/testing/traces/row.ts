import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { asText, fieldsChanged } from "./fields.ts"
import type { Names } from "./names.ts"

/**
 * One API write request, successful or not, in the form in which recorded and simulated runs are compared. Generated
 * names are replaced by numbered placeholders.
 */
export interface Row {
  /** Milliseconds from the scenario's start to the response. */
  readonly t: number
  readonly who: string
  readonly verb: string
  readonly resource: string
  readonly subresource: string
  /** The namespace and name. For an Event, its involved object and its reason. */
  readonly object: string
  readonly fields: readonly string[]
  /** For an Event, its text. */
  readonly text: string
  /** For a renewed Lease, the milliseconds since the previous renewal. */
  readonly gap: number | undefined
}

/** A timestamped note in a trace: a step that the test scenario performed, or a state that it observed. */
export interface Mark {
  readonly t: number
  readonly text: string
}

/** The marks and writes of one run of a scenario. */
export interface Trace {
  readonly marks: readonly Mark[]
  readonly rows: readonly Row[]
}

/** A write request, with the object before and after it. */
export interface ObservedWrite {
  readonly t: number
  readonly who: string
  readonly verb: string
  readonly resource: string
  readonly subresource: string
  readonly object: string
  readonly code: number
  /** The first revision that it wrote; undefined if it wrote nothing. */
  readonly revision: number | undefined
  readonly before: JsonObject | undefined
  readonly after: JsonObject | undefined
}

/**
 * Converts writes to rows, sorted by etcd revision. A write without a revision sorts after the highest revision written
 * before it. Conflicts (409) are omitted.
 */
export function rowsOf(writes: readonly ObservedWrite[], names: Names): readonly Row[] {
  let revision = 0
  const ordered = writes
    .filter(({ code }) => code !== 409)
    .toSorted((a, b) => a.t - b.t)
    .map((each) => ({
      each,
      order: each.revision ?? revision,
      seen: (revision = Math.max(revision, each.revision ?? 0)),
    }))
    .toSorted((a, b) => a.order - b.order)
  return ordered.map(({ each }) => rowOf(each, names))
}

function rowOf({ t, who, verb, resource, subresource, object, code, before, after }: ObservedWrite, names: Names): Row {
  names.learn(before)
  names.learn(after)
  const fields = code >= 400 ? [`(refused: ${code})`] : fieldsChanged(before, after).map((field) => names.mask(field))
  const common = { t, who, verb, resource, subresource, fields, gap: gapBetween(before, after) }
  const event = resource === "events" ? (after ?? before) : undefined
  if (!event) return { ...common, object: names.mask(object), text: "" }
  const involved = event["involvedObject"] as JsonObject
  const source = event["source"] as JsonObject | undefined
  const about = names.mask(`${asText(involved["kind"])}/${asText(involved["name"])}`)
  const component = `[${asText(source?.["component"] ?? event["reportingComponent"])}]`
  const text = names.mask(
    `${asText(event["type"])} x${asText(event["count"])} ${component} ${asText(event["message"])}`,
  )
  return { ...common, object: `${about} ${asText(event["reason"])}`, text }
}

function gapBetween(before: JsonObject | undefined, after: JsonObject | undefined): number | undefined {
  const [from, to] = [before, after]
    .map((lease) => (isObject(lease?.["spec"]) ? lease["spec"]["renewTime"] : undefined))
    .map((time) => (typeof time === "string" ? milliseconds(time) : undefined))
  return from === undefined || to === undefined ? undefined : to - from
}

/** Parses a recording's "T+12.345" or an API timestamp. */
const milliseconds = (time: string): number => (time.startsWith("T") ? Number(time.slice(1)) * 1000 : Date.parse(time))

export const lineOf = ({ t, who, verb, resource, subresource, object, fields, text }: Row): string =>
  `${t.toFixed(1).padStart(9)}  ${who}  ${verb} ${resource}${subresource ? `/${subresource}` : ""} ${object}  ${text || fields.join("; ") || "(nothing new)"}`
