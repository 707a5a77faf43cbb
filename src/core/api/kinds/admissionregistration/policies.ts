import type {
  IMatchResources,
  IMutatingAdmissionPolicy,
  IParamKind,
  IValidatingAdmissionPolicy,
  IVariable,
} from "kubernetes-models/admissionregistration.k8s.io/v1"
import { equalJson } from "../../../base/json.ts"
import type { Names } from "../../cel/check-expression.ts"
import { invalid, malformed, oneOf, required, requiredFormat, type FieldError } from "../../field-error.ts"
import type { ColumnOptions } from "../../kind.ts"
import { parseApiVersion, type ApiObject, type Served } from "../../meta.ts"
import { isLabel1035, isSubdomain, type Format } from "../../names.ts"
import { joinReasons, isKindName } from "../string-formats.ts"
import {
  authorizer,
  conditionErrors,
  failurePolicies,
  matchDefaults,
  matchErrors,
  requestVariables,
} from "./match-validation.ts"

export type Validating = Served<IValidatingAdmissionPolicy>
export type Mutating = Served<IMutatingAdmissionPolicy>
type Spec = NonNullable<Validating["spec"]> & NonNullable<Mutating["spec"]>

const params: Names = { params: "dyn" }

/** The variables available to a policy's expressions, including its params and its own variables. */
export function namesOf({ paramKind, variables = [] }: Partial<Pick<Spec, "paramKind" | "variables">>): Names {
  const names = { ...requestVariables, ...authorizer, ...(paramKind ? params : {}) }
  const properties = Object.fromEntries(variables.map(({ name }) => [name, {}]))
  return variables.length ? { ...names, variables: { schema: { properties } } } : names
}

/** Applies the defaults that mutating and validating policies share. */
export function policyDefaults(spec: Pick<Spec, "failurePolicy" | "matchConstraints">): void {
  spec.failurePolicy ??= "Fail"
  matchDefaults(spec.matchConstraints)
}

/** Validates a policy's failure policy, paramKind and match constraints. */
export function requestErrors({ failurePolicy, paramKind, matchConstraints: match }: Partial<Spec>): FieldError[] {
  return [
    ...oneOf("spec.failurePolicy", failurePolicy, failurePolicies),
    ...(paramKind ? paramKindErrors(paramKind, "spec.paramKind") : []),
    ...(match ? matchErrors(match, "spec.matchConstraints") : [required("spec.matchConstraints")]),
    ...(match && !match.resourceRules?.length ? [required("spec.matchConstraints.resourceRules")] : []),
  ]
}

/**
 * Validates match conditions and variables. The conditions are not validated again if an update leaves both them and
 * `paramKind` unchanged.
 */
export function definitionErrors(
  { paramKind, matchConditions = [], variables = [] }: Partial<Spec>,
  old: Partial<Spec> | undefined,
): FieldError[] {
  const areUnchanged =
    old && equalJson([old.matchConditions ?? [], old.paramKind ?? null], [matchConditions, paramKind ?? null])
  return [
    ...(areUnchanged ? [] : conditionErrors(matchConditions, "spec.matchConditions", paramKind ? params : {})),
    ...variables.flatMap((variable, i) => variableErrors(variable, `spec.variables[${i}]`)),
  ]
}

/** Rejects the DELETE operation in resource rules, because a mutating policy cannot match it. */
export function deletionErrors(match: IMatchResources | undefined, at: string): FieldError[] {
  const operations = (match?.resourceRules ?? []).flatMap((rule) => rule.operations ?? [])
  return operations.flatMap((operation) =>
    oneOf(`${at}.resourceRules.operations`, operation, ["*", "CONNECT", "CREATE", "UPDATE"]),
  )
}

/** Validates the `apiVersion` and `kind` of `spec.paramKind`. Upstream: validateParamKind. */
const paramKindErrors = ({ apiVersion = "", kind }: IParamKind, at: string): FieldError[] => [
  ...paramVersionErrors(apiVersion, `${at}.apiVersion`),
  ...requiredFormat(`${at}.kind`, kind, isKindName),
]

function paramVersionErrors(apiVersion: string, at: string): FieldError[] {
  if (!apiVersion) return [required(at)]
  if (apiVersion !== "/" && apiVersion.split("/").length > 2)
    return [invalid(at, apiVersion, `unexpected GroupVersion string: ${apiVersion}`)]
  const { group, version } = parseApiVersion(apiVersion === "/" ? "" : apiVersion)
  return [
    ...(group ? malformed(at, group, joinReasons(isSubdomain)) : []),
    ...(version
      ? malformed(at, version, joinReasons(isLabel1035))
      : [invalid(at, apiVersion, "version must be specified")]),
  ]
}

const reserved = new Set(
  "true false null in as break const continue else for function if import let loop package namespace return var void while".split(
    " ",
  ),
)
const isIdentifier: Format = (name) =>
  /^[_a-zA-Z][_a-zA-Z0-9]*$/.test(name) && !reserved.has(name) ? [] : ["must be a valid CEL identifier"]

/** Validates one entry of `spec.variables`. Upstream: validateVariable. */
const variableErrors = ({ name, expression }: IVariable, at: string): FieldError[] => [
  ...(name?.trim() ? malformed(`${at}.name`, name, isIdentifier) : [required(`${at}.name`, "name is not specified")]),
  ...(expression?.trim() ? [] : [required(`${at}.expression`, "expression is not specified")]),
]

export type Policy = ApiObject & {
  readonly spec?: {
    readonly mutations?: readonly unknown[]
    readonly validations?: readonly unknown[]
    readonly paramKind?: NonNullable<IValidatingAdmissionPolicy["spec"]>["paramKind"]
  }
}

export const paramKindColumn: ColumnOptions<Policy> = {
  name: "ParamKind",
  description: "ParamKind specifies the kind of resources used to parameterize this policy",
  of: ({ spec }) => (spec?.paramKind ? `${spec.paramKind.apiVersion ?? ""}/${spec.paramKind.kind ?? ""}` : "<unset>"),
}
