import type { IParamRef, IValidatingAdmissionPolicyBinding } from "kubernetes-models/admissionregistration.k8s.io/v1"
import {
  duplicate,
  forbidden,
  invalid,
  malformed,
  oneOf,
  required,
  requiredFormat,
  type FieldError,
} from "../../field-error.ts"
import type { ColumnOptions } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isPathSegment, isSubdomain } from "../../names.ts"
import { validateSelector } from "../../rules/selector-rules.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import type { Rules } from "../rules.ts"
import { selectorCell } from "../workload-columns.ts"
import { matchDefaults, matchErrors } from "./match-validation.ts"
import { deletionErrors } from "./policies.ts"

/**
 * A ValidatingAdmissionPolicyBinding. The type is also used for bindings of mutating policies, which have a subset of
 * its fields.
 */
type Binding = Served<IValidatingAdmissionPolicyBinding>

export const policyBindingRules = (mutating: boolean): Rules<Binding> => ({
  defaults: ({ spec }) => matchDefaults(spec?.matchResources),
  validate({ spec }) {
    const { policyName, paramRef, matchResources: match, validationActions = [] } = spec as Partial<typeof spec>
    return [
      ...requiredFormat("spec.policyName", policyName, isSubdomain),
      ...(paramRef ? paramRefErrors(paramRef, "spec.paramRef") : []),
      ...(match ? matchErrors(match, "spec.matchResources") : []),
      ...(mutating
        ? deletionErrors(match, "spec.matchResources")
        : actionErrors(validationActions, "spec.validationActions")),
    ]
  },
})

/** Validates a binding's `paramRef`, which needs either a name or a selector. Upstream: validateParamRef. */
function paramRefErrors({ name, selector, parameterNotFoundAction: action }: IParamRef, at: string): FieldError[] {
  const exclusive = (field: string): FieldError[] =>
    name && selector ? [forbidden(`${at}.${field}`, "name and selector are mutually exclusive")] : []
  return [
    ...(name ? malformed(`${at}.name`, name, isPathSegment) : []),
    ...exclusive("name"),
    ...validateSelector(selector, `${at}.selector`),
    ...exclusive("selector"),
    ...(name || selector ? [] : [required(at, "one of name or selector must be specified")]),
    ...(action
      ? oneOf(`${at}.parameterNotFoundAction`, action, ["Deny", "Allow"])
      : [required(`${at}.parameterNotFoundAction`)]),
  ]
}

const denyAndWarnMessage =
  "must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)"

/** Validates `spec.validationActions`. Upstream: validateValidationActions. */
function actionErrors(actions: readonly string[], at: string): FieldError[] {
  if (!actions.length) return [required(at, "at least one validation action is required")]
  const errors = actions.flatMap((action, i) => [
    ...oneOf(`${at}[${i}]`, action, ["Audit", "Deny", "Warn"]),
    ...(actions.indexOf(action) < i ? [duplicate(`${at}[${i}]`, action)] : []),
  ])
  return actions.includes("Deny") && actions.includes("Warn")
    ? [...errors, invalid(at, actions, denyAndWarnMessage)]
    : errors
}

function paramRef({ spec }: Served<IValidatingAdmissionPolicyBinding>): string {
  const { namespace, name, selector } = spec?.paramRef ?? {}
  if (!spec?.paramRef) return "<unset>"
  const what = name || (selector ? selectorCell(selector) : "")
  return namespace ? `${namespace}/${what}` : what
}

export const policyBindingColumns: readonly ColumnOptions<Served<IValidatingAdmissionPolicyBinding>>[] = [
  nameColumn,
  {
    name: "PolicyName",
    description: "PolicyName indicates the policy definition which the policy binding binded to",
    of: ({ spec }) => spec?.policyName ?? "",
  },
  {
    name: "ParamRef",
    description: "ParamRef indicates the param resource which sets the configuration param",
    of: paramRef,
  },
  ageColumn,
]
