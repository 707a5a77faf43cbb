import type {
  IFlowSchema,
  INonResourcePolicyRule,
  IPolicyRulesWithSubjects,
  IResourcePolicyRule,
  ISubject,
} from "kubernetes-models/flowcontrol.apiserver.k8s.io/v1"
import { equalJson } from "../../../base/json.ts"
import { forbidden, invalid, notSupported, required, requiredFormat, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isLabel, isSubdomain } from "../../names.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { internalForm } from "../internal-form.ts"
import { conditionErrors } from "./condition-validation.ts"

type FlowSchema = Served<IFlowSchema>

const precedenceMax = 10_000

export const flowSchema = defineKind<FlowSchema>({
  kind: "FlowSchema",
  group: "flowcontrol.apiserver.k8s.io",
  version: "v1",
  plural: "flowschemas",
  missingBuiltIns: "not simulated: there is no priority and fairness, so the default FlowSchemas do not exist",
  namespaced: false,
  subresources: ["status"],
  generationFrom: ["spec"],
  simulated: false,
  columns: [
    nameColumn,
    { name: "PriorityLevel", of: ({ spec }) => spec?.priorityLevelConfiguration.name ?? "" },
    { name: "MatchingPrecedence", of: ({ spec }) => spec?.matchingPrecedence ?? 0 },
    { name: "DistinguisherMethod", of: ({ spec }) => spec?.distinguisherMethod?.type ?? "<none>" },
    ageColumn,
    {
      name: "MissingPL",
      description: "references a broken or non-existent PriorityLevelConfiguration",
      of: ({ status }) => status?.conditions?.find(({ type }) => type === "Dangling")?.status ?? "?",
    },
  ],
  defaults({ spec }) {
    if (spec) spec.matchingPrecedence ||= 1_000
  },
  validate({ metadata, spec, status }, _old, { subresource }) {
    if (subresource === "status") return conditionErrors(status?.conditions ?? [])
    const {
      matchingPrecedence = 0,
      distinguisherMethod: method,
      priorityLevelConfiguration: level,
      rules = [],
    } = spec ?? {}
    const wrong = (why: string): FieldError => invalid("spec.matchingPrecedence", matchingPrecedence, why)
    return [
      ...(matchingPrecedence <= 0 ? [wrong("must be a positive value")] : []),
      ...(matchingPrecedence > precedenceMax ? [wrong(`must not be greater than ${precedenceMax}`)] : []),
      ...(matchingPrecedence === 1 && metadata.name !== "exempt"
        ? [wrong("only the schema named 'exempt' may have matchingPrecedence 1")]
        : []),
      ...(method && !["ByNamespace", "ByUser"].includes(method.type)
        ? [
            notSupported("spec.distinguisherMethod.type", internalForm("FlowDistinguisherMethod", method), [
              "ByNamespace",
              "ByUser",
            ]),
          ]
        : []),
      ...requiredFormat(
        "spec.priorityLevelConfiguration.name",
        level?.name,
        isSubdomain,
        "must reference a priority level",
      ),
      ...rules.flatMap((rule, i) => rulesErrors(rule, `spec.rules[${i}]`)),
      ...fixedErrors(metadata.name, spec),
    ]
  },
})

const ofGroups = (...groups: string[]): object[] => [
  {
    subjects: groups.map((name) => ({ kind: "Group", group: { name } })),
    resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], clusterScope: true, namespaces: ["*"] }],
    nonResourceRules: [{ verbs: ["*"], nonResourceURLs: ["*"] }],
  },
]

/**
 * The mandatory FlowSchemas, which ensure that every request has a priority level. Their specs are fixed. Upstream:
 * apiserver's bootstrap.MandatoryFlowSchemas.
 */
const fixed: Readonly<Record<string, object>> = {
  exempt: { priorityLevelConfiguration: { name: "exempt" }, matchingPrecedence: 1, rules: ofGroups("system:masters") },
  "catch-all": {
    priorityLevelConfiguration: { name: "catch-all" },
    matchingPrecedence: precedenceMax,
    distinguisherMethod: { type: "ByUser" },
    rules: ofGroups("system:unauthenticated", "system:authenticated"),
  },
}

function fixedErrors(name: string, spec: unknown): FieldError[] {
  const expected = Object.hasOwn(fixed, name) ? fixed[name] : undefined
  const [own, other] = [spec, expected].map((each) => internalForm("FlowSchemaSpec", each))
  return expected === undefined || equalJson(own, other)
    ? []
    : [invalid("spec", own, `spec of '${name}' must equal the fixed value`)]
}

function rulesErrors(
  { subjects = [], resourceRules = [], nonResourceRules = [] }: Partial<IPolicyRulesWithSubjects>,
  at: string,
): FieldError[] {
  return [
    ...(subjects.length
      ? subjects.flatMap((subject, i) => subjectErrors(subject, `${at}.subjects[${i}]`))
      : [required(`${at}.subjects`, "subjects must contain at least one value")]),
    ...(resourceRules.length + nonResourceRules.length
      ? []
      : [required(at, "at least one of resourceRules and nonResourceRules has to be non-empty")]),
    ...resourceRules.flatMap((rule, i) => resourceErrors(rule, `${at}.resourceRules[${i}]`)),
    ...nonResourceRules.flatMap((rule, i) => urlErrors(rule, `${at}.nonResourceRules[${i}]`)),
  ]
}

const subjectKinds = { ServiceAccount: "serviceAccount", User: "user", Group: "group" } as const

/** A subject must set the field that matches its kind, and no other. */
function subjectErrors(subject: ISubject, at: string): FieldError[] {
  const kinds = Object.entries(subjectKinds)
  if (!kinds.some(([kind]) => kind === subject.kind))
    return [notSupported(`${at}.kind`, subject.kind, ["Group", "ServiceAccount", "User"])]
  return kinds
    .toSorted(([a]) => (a === subject.kind ? -1 : 1))
    .flatMap(([kind, field]) => {
      const named = subject[field]
      if (kind !== subject.kind)
        return named ? [forbidden(`${at}.${field}`, `${field} is forbidden when subject kind is not '${kind}'`)] : []
      if (!named) return [required(`${at}.${field}`, `${field} is required when subject kind is '${kind}'`)]
      if (kind !== "ServiceAccount") return named.name ? [] : [required(`${at}.${field}.name`)]
      return [
        ...requiredFormat(`${at}.${field}.name`, named.name, named.name === "*" ? () => [] : isSubdomain),
        ...requiredFormat(
          `${at}.${field}.namespace`,
          subject.serviceAccount?.namespace,
          isLabel,
          "must specify namespace for service account",
        ),
      ]
    })
}

const verbs = ["create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch"]

function verbErrors(given: readonly string[], at: string): FieldError[] {
  const errors = wildcardErrors(given, `${at}.verbs`, "verbs must contain at least one value", "verbs")
  return errors.length || given.includes("*") || given.every((verb) => verbs.includes(verb))
    ? errors
    : [notSupported(`${at}.verbs`, given, verbs)]
}

/** Requires a non-empty list, in which "*" may appear only alone. */
function wildcardErrors(given: readonly string[], at: string, needed: string, what: string): FieldError[] {
  if (!given.length) return [required(at, needed)]
  return given.length > 1 && given.includes("*")
    ? [invalid(at, given, `if '*' is present, must not specify other ${what}`)]
    : []
}

function resourceErrors(
  { verbs: given = [], apiGroups = [], resources = [], namespaces = [], clusterScope }: Partial<IResourcePolicyRule>,
  at: string,
): FieldError[] {
  const inNamespaces =
    namespaces.length || !clusterScope
      ? wildcardErrors(
          namespaces,
          `${at}.namespaces`,
          "resource rules that are not cluster scoped must supply at least one namespace",
          "namespaces",
        )
      : []
  return [
    ...verbErrors(given, at),
    ...wildcardErrors(apiGroups, `${at}.apiGroups`, "resource rules must supply at least one api group", "api groups"),
    ...wildcardErrors(resources, `${at}.resources`, "resource rules must supply at least one resource", "resources"),
    ...inNamespaces,
    ...(namespaces.includes("*")
      ? []
      : namespaces.flatMap((name, i) =>
          isLabel(name).map((why) =>
            invalid(`${at}.namespaces[${i}]`, name, `each member of this list must be '*' or a DNS-1123 label; ${why}`),
          ),
        )),
  ]
}

function urlErrors(
  { verbs: given = [], nonResourceURLs: urls = [] }: Partial<INonResourcePolicyRule>,
  at: string,
): FieldError[] {
  return [
    ...verbErrors(given, at),
    ...wildcardErrors(
      urls,
      `${at}.nonResourceURLs`,
      "nonResourceURLs must contain at least one value",
      "non-resource URLs",
    ),
    ...(urls.includes("*")
      ? []
      : urls.flatMap((url, i) => {
          const why = urlError(url)
          return why ? [invalid(`${at}.nonResourceURLs[${i}]`, url, why)] : []
        })),
  ]
}

function urlError(url: string): string | undefined {
  if (!url) return "must not be empty"
  if (url === "/") return undefined
  if (!url.startsWith("/")) return "must start with slash"
  if (url.includes(" ")) return "must not contain white-space"
  if (url.includes("//")) return "must not contain double slash"
  return url.includes("*") && !/^[^*]*\/\*$/.test(url) ? "wildcard can only do suffix matching" : undefined
}
