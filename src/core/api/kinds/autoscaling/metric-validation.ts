import type { IMetricSpec, IMetricTarget } from "kubernetes-models/autoscaling/v2"
import { compareQuantity } from "../../../base/quantity.ts"
import type { FieldError } from "../../field-error.ts"
import { forbidden, invalid, malformed, notSupported, required, requiredFormat } from "../../field-error.ts"
import { parseApiVersion } from "../../meta.ts"
import { isLabel, isPathSegment } from "../../names.ts"
import { containerResourceName } from "../../rules/resources.ts"

interface Reference {
  readonly kind?: string
  readonly name?: string
  readonly apiVersion?: string
}

/**
 * Validates a reference to a scaled or measured object. `group` says whether its apiVersion must include a group.
 * Upstream: ValidateCrossVersionObjectReference.
 */
export function referenceErrors(
  { kind, name, apiVersion = "" }: Reference,
  at: string,
  group: "needed" | "may be empty" | "any",
): FieldError[] {
  const why = group === "any" ? undefined : versionError(apiVersion, group === "needed")
  return [
    ...requiredFormat(`${at}.kind`, kind, isPathSegment),
    ...requiredFormat(`${at}.name`, name, isPathSegment),
    ...(why ? [invalid(`${at}.apiVersion`, apiVersion, why)] : []),
  ]
}

function versionError(apiVersion: string, needsGroup: boolean): string | undefined {
  if (apiVersion.split("/").length > 2) return `unexpected GroupVersion string: ${apiVersion}`
  return needsGroup && !parseApiVersion(apiVersion).group ? "apiVersion must specify API group" : undefined
}

/**
 * For each metric source: the target fields that it accepts (`wants`), the error message if none is set (`needs`), and
 * the field and message of the error if two are set (`both`).
 */
const sources = {
  object: {
    type: "Object",
    wants: ["value", "averageValue"],
    needs: "must set either a target value or averageValue",
    both: undefined,
  },
  external: {
    type: "External",
    wants: ["value", "averageValue"],
    needs: "must set either a target value for metric or a per-pod target",
    both: ["value", "may not set both a target value for metric and a per-pod target"],
  },
  pods: {
    type: "Pods",
    wants: ["averageValue"],
    needs: "must specify a positive target averageValue",
    both: undefined,
  },
  resource: {
    type: "Resource",
    wants: ["averageUtilization", "averageValue"],
    needs: "must set either a target raw value or a target utilization",
    both: ["averageValue", "may not set both a target raw value and a target utilization"],
  },
  containerResource: {
    type: "ContainerResource",
    wants: ["averageUtilization", "averageValue"],
    needs: "must set either a target raw value or a target utilization",
    both: ["averageValue", "may not set both a target raw value and a target utilization"],
  },
} as const

type SourceName = keyof typeof sources
const sourceNames = Object.keys(sources) as SourceName[]
const types = sourceNames.map((name) => sources[name].type).toSorted()

/** Validates one entry of `spec.metrics`. Upstream: validateMetricSpec. */
export function metricErrors(metric: IMetricSpec, at: string): FieldError[] {
  const present = sourceNames.filter((name) => metric[name] !== undefined)
  const expected = sourceNames.find((name) => sources[name].type === metric.type)
  const errors = metric.type ? [] : [required(`${at}.type`, "must specify a metric source type")]
  // An unsupported type is reported twice, here and below, as upstream does.
  if (!expected) errors.push(notSupported(`${at}.type`, metric.type ?? "", types))
  if (present[0]) errors.push(...sourceErrors(present[0], metric, `${at}.${present[0]}`))
  if (!expected) errors.push(notSupported(`${at}.type`, metric.type ?? "", types))
  else if (!metric[expected])
    errors.push(required(`${at}.${expected}`, "must populate information for the given metric source"))
  if (present.length < 2) return errors
  return [
    ...errors,
    ...present
      .filter((name) => name !== expected)
      .map((name) => forbidden(`${at}.${name}`, "must populate the given metric source only")),
  ]
}

function sourceErrors(name: SourceName, metric: IMetricSpec, at: string): FieldError[] {
  const { wants, needs, both } = sources[name]
  const target: Partial<IMetricTarget> = metric[name]?.target ?? {}
  const errors = [...subjectErrors(name, metric, at), ...targetErrors(target, `${at}.target`)]
  const set = wants.filter((field) => target[field] !== undefined)
  if (!set.length)
    errors.push(
      required(
        `${at}.target.${name === "resource" || name === "containerResource" ? "averageUtilization" : "averageValue"}`,
        needs,
      ),
    )
  if (set.length > 1 && both) errors.push(forbidden(`${at}.target.${both[0]}`, both[1]))
  return errors
}

/** Validates the resource, object or metric name that a source measures. */
function subjectErrors(name: SourceName, metric: IMetricSpec, at: string): FieldError[] {
  if (name === "resource") return metric.resource?.name ? [] : [required(`${at}.name`, "must specify a resource name")]
  if (name === "containerResource") {
    const { name: resource, container } = metric.containerResource ?? {}
    return [
      ...(resource
        ? containerResourceName(resource, `${at}.name`)
        : [required(`${at}.name`, "must specify a resource name")]),
      ...(container
        ? malformed(`${at}.container`, container, isLabel)
        : [required(`${at}.container`, "must specify a container")]),
    ]
  }
  const described =
    name === "object"
      ? referenceErrors(metric.object?.describedObject ?? {}, `${at}.describedObject`, "may be empty")
      : []
  return [
    ...described,
    ...requiredFormat(`${at}.metric.name`, metric[name]?.metric?.name, isPathSegment, "must specify a metric name"),
  ]
}

function targetErrors(
  { type, value, averageValue, averageUtilization }: Partial<IMetricTarget>,
  at: string,
): FieldError[] {
  const amount = (field: string, quantity: string | number | undefined): FieldError[] =>
    quantity !== undefined && compareQuantity(quantity, 0) <= 0
      ? [invalid(`${at}.${field}`, quantity, "must be positive")]
      : []
  return [
    ...(type ? [] : [required(`${at}.type`, "must specify a metric target type")]),
    ...(["Utilization", "Value", "AverageValue"].includes(type ?? "")
      ? []
      : [invalid(`${at}.type`, type ?? "", "must be either Utilization, Value, or AverageValue")]),
    ...amount("value", value),
    ...amount("averageValue", averageValue),
    ...((averageUtilization ?? 1) < 1
      ? [invalid(`${at}.averageUtilization`, averageUtilization, "must be greater than 0")]
      : []),
  ]
}
