import type {
  IMatchCondition,
  IMatchResources,
  INamedRuleWithOperations,
  IRuleWithOperations,
} from "kubernetes-models/admissionregistration.k8s.io/v1"
import type { FieldError } from "../../field-error.ts"
import { duplicate, invalid, malformed, oneOf, required, requiredFormat, tooMany } from "../../field-error.ts"
import { isPathSegment, isQualifiedName } from "../../names.ts"
import { validateSelector } from "../../rules/selector-rules.ts"
import { checkExpression, type Names } from "../../cel/check-expression.ts"

// Defaulting and validation of the fields that select API requests. Admission webhooks and admission policies share
// them.

export const failurePolicies = ["Fail", "Ignore"]
export const matchPolicies = ["Equivalent", "Exact"]
export const reinvocationPolicies = ["IfNeeded", "Never"]
const operations = ["*", "CONNECT", "CREATE", "DELETE", "UPDATE"]

/** A "Duplicate value" error for each item that occurs earlier in the list. */
export const repeated = (list: readonly (string | undefined)[], at: (i: number) => string): FieldError[] =>
  list.flatMap((item, i) => (item && list.indexOf(item) < i ? [duplicate(at(i), item)] : []))

/** Applies the defaults of a MatchResources. */
export function matchDefaults(match: IMatchResources | undefined): void {
  if (!match) return
  match.matchPolicy ??= "Equivalent"
  match.namespaceSelector ??= {}
  match.objectSelector ??= {}
  for (const rule of [...(match.resourceRules ?? []), ...(match.excludeResourceRules ?? [])]) rule.scope ??= "*"
}

/** Validates a MatchResources: its match policy, selectors and resource rules. Upstream: validateMatchResources. */
export function matchErrors(
  { matchPolicy, namespaceSelector, objectSelector, resourceRules = [], excludeResourceRules = [] }: IMatchResources,
  at: string,
): FieldError[] {
  return [
    ...oneOf(`${at}.matchPolicy`, matchPolicy, matchPolicies),
    ...validateSelector(namespaceSelector, `${at}.namespaceSelector`),
    ...validateSelector(objectSelector, `${at}.objectSelector`),
    ...resourceRules.flatMap((rule, i) => namedRuleErrors(rule, `${at}.resourceRules[${i}]`)),
    ...excludeResourceRules.flatMap((rule, i) => namedRuleErrors(rule, `${at}.excludeResourceRules[${i}]`)),
  ]
}

function namedRuleErrors(rule: INamedRuleWithOperations, at: string): FieldError[] {
  const { resourceNames: names = [] } = rule
  return [
    ...names.flatMap((name, i) => malformed(`${at}.resourceNames[${i}]`, name, isPathSegment)),
    ...repeated(names, (i) => `${at}.resourceNames[${i}]`),
    ...ruleErrors(rule, at),
  ]
}

/**
 * Validates the operations, API groups, versions, resources and scope of a rule. Upstream: validateRuleWithOperations.
 */
export function ruleErrors(
  { operations: expected = [], apiGroups = [], apiVersions = [], resources = [], scope }: IRuleWithOperations,
  at: string,
): FieldError[] {
  const alone = (field: string, list: readonly string[], others: string): FieldError[] => [
    ...(list.length ? [] : [required(`${at}.${field}`)]),
    ...(list.length > 1 && list.includes("*")
      ? [invalid(`${at}.${field}`, list, `if '*' is present, must not specify other ${others}`)]
      : []),
  ]
  return [
    ...alone("operations", expected, "operations"),
    ...expected.flatMap((operation, i) => oneOf(`${at}.operations[${i}]`, operation, operations)),
    ...alone("apiGroups", apiGroups, "API groups"),
    ...alone("apiVersions", apiVersions, "API versions"),
    ...apiVersions.flatMap((version, i) => (version ? [] : [required(`${at}.apiVersions[${i}]`)])),
    ...resourcesErrors(resources, `${at}.resources`),
    ...(scope === undefined ? [] : oneOf(`${at}.scope`, scope, ["*", "Cluster", "Namespaced"])),
  ]
}

/** Rejects overlapping entries: "pods/*" already covers "pods/log". Upstream: validateResources. */
function resourcesErrors(resources: readonly string[], at: string): FieldError[] {
  const errors = resources.length ? [] : [required(at)]
  resources.forEach((name, i) => {
    if (!name) errors.push(required(`${at}[${i}]`))
    const slash = name.indexOf("/")
    if (slash < 0) return
    for (const wider of [`${name.slice(0, slash)}/*`, `*/${name.slice(slash + 1)}`]) {
      if (resources.slice(0, i).includes(wider))
        errors.push(invalid(`${at}[${i}]`, name, `if '${wider}' is present, must not specify ${name}`))
    }
  })
  const last = resources.findLast((name) => name && !name.includes("/"))
  if (resources.length > 1 && resources.includes("*/*"))
    errors.push(invalid(at, resources, "if '*/*' is present, must not specify other resources"))
  if (resources.includes("*") && last !== "*")
    errors.push(invalid(at, resources, "if '*' is present, must not specify other resources without subresources"))
  return errors
}

const conditionsMax = 64

/** The request variables available to expressions. */
export const requestVariables: Names = { object: "dyn", oldObject: "dyn", request: "dyn", namespaceObject: "dyn" }
export const authorizer: Names = { authorizer: "dyn" }

/** Checks that an expression compiles and has one of the `expected` types, named as in the server's messages. */
export function expressionErrors(
  field: string,
  text: string,
  names: Names,
  expected: readonly string[],
  printed = text,
): FieldError[] {
  const found = checkExpression(text, names)
  if ("error" in found) return [invalid(field, printed, `compilation failed: ${found.error}`)]
  if (found.type === "dyn" || expected.includes(found.type.replace(/^list\(.*/, "list"))) return []
  return [
    invalid(
      field,
      printed,
      `must evaluate to ${expected.length > 1 ? `one of [${expected.join(" ")}]` : expected[0]} but got ${found.type}`,
    ),
  ]
}

/** Validates a required expression. */
export const requiredExpression = (
  field: string,
  text: string | undefined,
  names: Names,
  expected: readonly string[],
  detail = "",
): FieldError[] => (text?.trim() ? expressionErrors(field, text, names, expected) : [required(field, detail)])

/** Validates the names and CEL expressions of `matchConditions`. Upstream: validateMatchConditions. */
export function conditionErrors(conditions: readonly IMatchCondition[], at: string, names: Names = {}): FieldError[] {
  return [
    ...(conditions.length > conditionsMax ? [tooMany(at, conditions.length, conditionsMax)] : []),
    ...conditions.flatMap(({ name, expression }, i) => [
      ...requiredExpression(
        `${at}[${i}].expression`,
        expression?.trim(),
        { ...requestVariables, ...authorizer, ...names },
        ["bool"],
      ),
      ...requiredFormat(`${at}[${i}].name`, name, isQualifiedName),
      ...(name && conditions.findIndex((other) => other.name === name) < i
        ? [duplicate(`${at}[${i}].name`, name)]
        : []),
    ]),
  ]
}
