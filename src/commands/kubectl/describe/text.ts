import { ageOf } from "../../../core/api/kinds/columns.ts"
import { formatRfc1123, parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { controllerOf } from "../../../core/api/meta.ts"
import { fromObject, selectorText, type SelectorObject } from "../../../core/api/selectors.ts"
import { byText } from "../../../core/api/go-json.ts"

/**
 * The lines of `kubectl describe` output. Tabs separate the cells that are later aligned in columns, and each level of
 * nesting is indented by two spaces.
 */
export type Lines = readonly string[]

type Texts = Readonly<Record<string, string>> | undefined

/** `Title:` followed by the values, one per line and aligned. "<none>" if there are none. */
export const listLines = (title: string, values: readonly string[]): Lines =>
  values.length === 0 ? [`${title}:\t<none>`] : values.map((value, i) => `${i === 0 ? `${title}:` : ""}\t${value}`)

export const labelLines = (title: string, labels: Texts): Lines =>
  listLines(
    title,
    Object.entries(labels ?? {})
      .toSorted(([a], [b]) => byText(a, b))
      .map(([key, value]) => `${key}=${value}`),
  )

/** Annotations that `kubectl describe` does not show. */
const hiddenAnnotations = ["kubectl.kubernetes.io/last-applied-configuration"]
const annotationMax = 140

export function annotationLines(title: string, annotations: Texts): Lines {
  const keys = Object.keys(annotations ?? {})
    .filter((key) => !hiddenAnnotations.includes(key))
    .toSorted(byText)
  return listLines(
    title,
    keys.flatMap((key) => annotationTexts(key, (annotations?.[key] ?? "").replace(/\n$/, ""))),
  )
}

function annotationTexts(key: string, value: string): string[] {
  if (value.length + key.length + 2 <= annotationMax && !value.includes("\n")) return [`${key}: ${value}`]
  return [
    `${key}:`,
    ...value
      .split("\n")
      .map((line) => `  ${line.length > annotationMax - 2 ? `${line.slice(0, annotationMax - 2)}...` : line}`),
  ]
}

/** A human-readable time. A missing time is printed as Go's zero time. */
export function dateText(time: string | undefined | null): string {
  const at = time ? parseInstant(time) : undefined
  return at === undefined ? "Mon, 01 Jan 0001 00:00:00 +0000" : formatRfc1123(at)
}

export const sinceText = (time: string | undefined | null, now: Instant): string => ageOf(time, now)

export function selectorOf(selector: SelectorObject | undefined): string {
  const read = fromObject(selector ?? {})
  return read.ok ? selectorText(read.value) || "<none>" : "<error>"
}

/** Formats a map as "a=b,c=d". */
export const mapText = (map: Texts): string =>
  Object.keys(map ?? {})
    .toSorted(byText)
    .map((key) => `${key}=${map?.[key]}`)
    .join(",") || "<none>"

export function controllerLines(object: ApiObject): Lines {
  const owner = controllerOf(object)
  return owner ? [`Controlled By:\t${owner.kind}/${owner.name}`] : []
}

export const orNone = (text: string | undefined | null): string =>
  text === undefined || text === null || text === "" ? "<none>" : text

/** The "Name:" line, and the "Namespace:" line if the object has one. */
export const headLines = ({ metadata }: ApiObject): Lines => [
  `Name:\t${metadata.name}`,
  ...(metadata.namespace ? [`Namespace:\t${metadata.namespace}`] : []),
]

export const metaLines = (object: ApiObject): Lines => [
  ...labelLines("Labels", object.metadata.labels),
  ...annotationLines("Annotations", object.metadata.annotations),
]

/** Formats a list as Go's %v does. */
export const goList = (values: readonly string[] | undefined): string => `[${(values ?? []).join(" ")}]`

type Condition = {
  readonly type: string
  readonly status: string
  readonly lastTransitionTime?: string | undefined
  readonly reason?: string | undefined
  readonly message?: string | undefined
}

export const conditionLines = (conditions: readonly Condition[]): Lines => [
  "  Type\tStatus\tLastTransitionTime\tReason\tMessage",
  "  ----\t------\t------------------\t------\t-------",
  ...conditions.map(
    ({ type, status, lastTransitionTime, reason = "", message = "" }) =>
      `  ${type}\t${status}\t${dateText(lastTransitionTime)}\t${reason}\t${message}`,
  ),
]
