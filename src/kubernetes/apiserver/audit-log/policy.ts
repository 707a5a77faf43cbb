// An audit policy: its file, and the rule that applies to a request.
// https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/
import {
  aggregateText,
  invalid,
  malformed,
  notSupported,
  required,
  type FieldError,
} from "../../../core/api/field-error.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import type { Identity } from "../../../core/api/rbac/policy.ts"
import { resourcePath, type Action } from "../../../core/api/rbac/rules.ts"
import { decodeStructure, type Structure } from "../../../machine/config/config-structure.ts"
import { fail, requireFile, StartupError, type Startup } from "../../../machine/config/startup.ts"
import { isSubdomain } from "../../../core/api/names.ts"

const levels = ["None", "Metadata", "Request", "RequestResponse"] as const
const stages = ["RequestReceived", "ResponseStarted", "ResponseComplete", "Panic"] as const

type AuditLevel = (typeof levels)[number]
export type AuditStage = (typeof stages)[number]

interface Omissions {
  readonly omitStages?: readonly AuditStage[]
  readonly omitManagedFields?: boolean
}

interface GroupResources {
  readonly group?: string
  readonly resources?: readonly string[]
  readonly resourceNames?: readonly string[]
}

export interface AuditRule extends Omissions {
  readonly level: AuditLevel
  readonly users?: readonly string[]
  readonly userGroups?: readonly string[]
  readonly verbs?: readonly string[]
  readonly resources?: readonly GroupResources[]
  readonly namespaces?: readonly string[]
  readonly nonResourceURLs?: readonly string[]
}

const names: Structure = ["string"]
const omissions = { omitStages: names, omitManagedFields: "boolean" } as const
const ruleStructure: Structure = {
  ...omissions,
  level: "string",
  users: names,
  userGroups: names,
  verbs: names,
  resources: [{ group: "string", resources: names, resourceNames: names }],
  namespaces: names,
  nonResourceURLs: names,
}
const structure: Structure = { ...omissions, metadata: "any", rules: [ruleStructure] }

/** The rules in `--audit-policy-file`, each with the omissions of the whole policy. */
export function loadPolicy(startup: Startup, path: string): readonly AuditRule[] {
  const prefix = "loading audit policy file"
  const text = requireFile(startup, path, `${prefix}: failed to read file path ${goQuote(path)}`)
  try {
    return rulesIn(startup, text)
  } catch (error) {
    if (!(error instanceof StartupError)) throw error
    return fail(`${error.message}: from file ${path}`, prefix)
  }
}

function rulesIn(startup: Startup, text: string): readonly AuditRule[] {
  const type = { apiVersion: "audit.k8s.io/v1", kind: "Policy", structure }
  const { values, strictError } = decodeStructure(text, type, "failed decoding")
  if (strictError)
    startup.log("W", `reader.go:77] Audit policy contains errors, falling back to lenient decoding: ${strictError}`)
  const {
    rules = [],
    omitStages = [],
    omitManagedFields = false,
  } = values as Omissions & { rules?: readonly AuditRule[] }
  const errors = [
    ...stageErrors(omitStages, "omitStages"),
    ...rules.flatMap((rule, i) => ruleErrors(rule, `rules[${i}]`)),
  ]
  if (errors.length > 0) fail(aggregateText(errors))
  if (rules.length === 0) fail("loaded illegal policy with 0 rules")
  return rules.map((rule) => ({ omitManagedFields, ...rule, omitStages: [...omitStages, ...(rule.omitStages ?? [])] }))
}

const stageErrors = (given: readonly AuditStage[], field: string): readonly FieldError[] =>
  given.flatMap((stage, i) =>
    stages.includes(stage) ? [] : invalid(`${field}[${i}]`, stage, `allowed stages are ${stages.join(",")}`),
  )

function ruleErrors(rule: AuditRule, path: string): readonly FieldError[] {
  const { level, resources = [], namespaces = [], nonResourceURLs: urls = [], omitStages = [] } = rule
  const urlsField = `${path}.nonResourceURLs`
  return [
    !level && required(`${path}.level`),
    level && !levels.includes(level) && notSupported(`${path}.level`, level, levels),
    ...urls.flatMap((url, i) => [
      url !== "*" &&
        !url.startsWith("/") &&
        invalid(`${urlsField}[${i}]`, url, "non-resource URL rules must begin with a '/' character"),
      url.slice(0, -1).includes("*") &&
        invalid(`${urlsField}[${i}]`, url, "non-resource URL wildcards '*' must be the final character of the rule"),
    ]),
    ...resources.flatMap(({ group = "", resources: plurals = [], resourceNames = [] }) => [
      group !== "" && group !== "*" && malformed(`${path}.resources.group`, group, isSubdomain)[0],
      resourceNames.length > 0 &&
        plurals.length === 0 &&
        invalid(`${path}.resources.resourceNames`, resourceNames, "using resourceNames requires at least one resource"),
    ]),
    ...stageErrors(omitStages, `${path}.omitStages`),
    urls.length > 0 &&
      resources.length + namespaces.length > 0 &&
      invalid(urlsField, urls, "rules cannot apply to both regular resources and non-resource URLs"),
  ].filter((error) => typeof error === "object")
}

/** An empty list matches everything. */
const matches = <T>(list: readonly T[] | undefined, test: (item: T) => boolean): boolean =>
  !list?.length || list.some(test)

/** Whether a rule applies to a request. Only the first rule that applies counts. */
export function appliesTo(rule: AuditRule, user: Identity, action: Action): boolean {
  const { users, userGroups, verbs, resources, namespaces, nonResourceURLs } = rule
  const isCaller =
    matches(users, (name) => name === user.name) && matches(userGroups, (group) => user.groups.includes(group))
  if (!isCaller || !matches(verbs, (verb) => verb === action.verb)) return false
  if (!action.isResourceRequest)
    return (
      !resources?.length &&
      !namespaces?.length &&
      matches(nonResourceURLs, (url) =>
        url.endsWith("*") ? action.path.startsWith(url.slice(0, -1)) : url === action.path,
      )
    )
  return (
    !nonResourceURLs?.length &&
    matches(namespaces, (namespace) => namespace === action.namespace) &&
    matches(resources, (each) => includesResource(each, action))
  )
}

function includesResource({ group = "", resources, resourceNames }: GroupResources, action: Action): boolean {
  const { apiGroup, resource, subresource, name } = action
  const patterns = ["*", resourcePath(action), `${resource}/*`, ...(subresource ? [`*/${subresource}`] : [])]
  return (
    (group === apiGroup || group === "*") &&
    matches(resourceNames, (each) => each === name) &&
    matches(resources, (each) => patterns.includes(each))
  )
}
