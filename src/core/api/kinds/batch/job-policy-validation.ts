import type { FieldError } from "../../field-error.ts"
import {
  duplicate,
  invalid,
  malformed,
  notNegative,
  notSupported,
  omitted,
  required,
  tooLong,
  tooMany,
} from "../../field-error.ts"
import { byteLength, goQuote } from "../../go-text.ts"
import { isQualifiedName } from "../../names.ts"
import type { Job } from "./job-types.ts"
import { internalForm } from "../internal-form.ts"
import { countIndexes } from "./job-indexes.ts"

type Spec = NonNullable<Job["spec"]>
type FailureRule = NonNullable<Spec["podFailurePolicy"]>["rules"][number]
type SuccessRule = NonNullable<Spec["successPolicy"]>["rules"][number]

const rulesMax = 20
const atMostMany = (field: string, list: readonly unknown[], max: number): FieldError[] =>
  list.length > max ? [tooMany(field, list.length, max)] : []

/** Validates a required enum value. */
function requiredEnum(field: string, value: string | undefined, known: readonly string[]): FieldError[] {
  if (!value) return [required(field, `valid values: [${known.map(goQuote).join(" ")}]`)]
  return known.includes(value) ? [] : [notSupported(field, value, known)]
}

/** Validates `spec.podFailurePolicy`. Upstream: validatePodFailurePolicy. */
export function failurePolicyErrors(
  { podFailurePolicy, backoffLimitPerIndex, template }: Spec,
  at: string,
): FieldError[] {
  if (!podFailurePolicy) return []
  const { rules = [] } = podFailurePolicy as Partial<typeof podFailurePolicy>
  const containers = [...(template.spec?.containers ?? []), ...(template.spec?.initContainers ?? [])].map(
    ({ name }) => name,
  )
  return [
    ...atMostMany(`${at}.rules`, rules, rulesMax),
    ...rules.flatMap((rule, i) =>
      failureRuleErrors(rule, `${at}.rules[${i}]`, containers, backoffLimitPerIndex !== undefined),
    ),
  ]
}

function failureRuleErrors(
  { action, onExitCodes, onPodConditions = [] }: FailureRule,
  at: string,
  containers: readonly string[],
  countsByIndex: boolean,
): FieldError[] {
  const errors = requiredEnum(`${at}.action`, action, ["Count", "FailIndex", "FailJob", "Ignore"])
  if (action === "FailIndex" && !countsByIndex)
    errors.push(invalid(`${at}.action`, action, "requires the backoffLimitPerIndex to be set"))
  if (onExitCodes) errors.push(...exitCodeErrors(onExitCodes, `${at}.onExitCodes`, containers))
  errors.push(...atMostMany(`${at}.onPodConditions`, onPodConditions, rulesMax))
  onPodConditions.forEach(({ type, status }, i) => {
    const pattern = `${at}.onPodConditions[${i}]`
    errors.push(
      ...malformed(`${pattern}.type`, type ?? "", isQualifiedName),
      ...requiredEnum(`${pattern}.status`, status, ["False", "True", "Unknown"]),
    )
  })
  if (onExitCodes && onPodConditions.length)
    errors.push(invalid(at, omitted, "specifying both OnExitCodes and OnPodConditions is not supported"))
  if (!onExitCodes && !onPodConditions.length)
    errors.push(invalid(at, omitted, "specifying one of OnExitCodes and OnPodConditions is required"))
  return errors
}

const exitCodesMax = 255

function exitCodeErrors(
  { operator, containerName, values = [] }: Partial<NonNullable<FailureRule["onExitCodes"]>>,
  at: string,
  containers: readonly string[],
): FieldError[] {
  const errors = requiredEnum(`${at}.operator`, operator, ["In", "NotIn"])
  if (containerName !== undefined && !containers.includes(containerName)) {
    errors.push(
      invalid(
        `${at}.containerName`,
        containerName,
        "must be one of the container or initContainer names in the pod template",
      ),
    )
  }
  if (!values.length) errors.push(invalid(`${at}.values`, values, "at least one value is required"))
  errors.push(...atMostMany(`${at}.values`, values, exitCodesMax))
  values.forEach((value, i) => {
    if (operator === "In" && value === 0)
      errors.push(invalid(`${at}.values[${i}]`, value, "must not be 0 for the In operator"))
    if (values.indexOf(value) < i) errors.push(duplicate(`${at}.values[${i}]`, value))
  })
  const isOrdered = values.every((value, i) => i === 0 || (values[i - 1] as number) <= value)
  return isOrdered ? errors : [...errors, invalid(`${at}.values`, values, "must be ordered")]
}

/** Validates `spec.successPolicy`. Upstream: validateSuccessPolicy. */
export function successPolicyErrors(
  { successPolicy, completionMode, completions = 0 }: Spec,
  at: string,
): FieldError[] {
  if (!successPolicy) return []
  if (completionMode !== "Indexed")
    return [invalid(at, internalForm("SuccessPolicy", successPolicy), "requires indexed completion mode")]
  const { rules = [] } = successPolicy as Partial<typeof successPolicy>
  return [
    ...(rules.length
      ? []
      : [required(`${at}.rules`, "at least one rules must be specified when the successPolicy is specified")]),
    ...atMostMany(`${at}.rules`, rules, rulesMax),
    ...rules.flatMap((rule, i) => successRuleErrors(rule, `${at}.rules[${i}]`, completions)),
  ]
}

const indexesBytesMax = 64 * 1024

function successRuleErrors(
  { succeededIndexes: indexes, succeededCount: count }: SuccessRule,
  at: string,
  completions: number,
): FieldError[] {
  const errors =
    count === undefined && indexes === undefined
      ? [required(at, "at least one of succeededCount or succeededIndexes must be specified")]
      : []
  const counted = countIndexes(indexes ?? "", completions)
  if (byteLength(indexes ?? "") > indexesBytesMax) errors.push(tooLong(`${at}.succeededIndexes`, indexesBytesMax))
  if (!counted.ok)
    errors.push(invalid(`${at}.succeededIndexes`, indexes, `error parsing succeededIndexes: ${counted.error}`))
  if (count === undefined) return errors
  const atMost = (max: number, what: string): FieldError[] =>
    count > max
      ? [invalid(`${at}.succeededCount`, count, `must be less than or equal to ${max} (the number of ${what})`)]
      : []
  return [
    ...errors,
    ...notNegative(`${at}.succeededCount`, count),
    ...atMost(completions, "specified completions"),
    ...(indexes === undefined
      ? []
      : atMost(counted.ok ? counted.value : 0, "indexes in the specified succeededIndexes field")),
  ]
}
