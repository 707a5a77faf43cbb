import type { IMutation } from "kubernetes-models/admissionregistration.k8s.io/v1"
import type { Names } from "../../cel/check-expression.ts"
import { invalid, notSupported, oneOf, required, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import { ageColumn, integer, nameColumn } from "../columns.ts"
import { reinvocationPolicies, requiredExpression } from "./match-validation.ts"
import {
  definitionErrors,
  deletionErrors,
  namesOf,
  paramKindColumn,
  policyDefaults,
  requestErrors,
  type Mutating,
  type Policy,
} from "./policies.ts"

/** The MutatingAdmissionPolicy kind. Its validation follows upstream's validateMutatingAdmissionPolicySpec. */
export const mutatingAdmissionPolicy = defineKind<Mutating>({
  kind: "MutatingAdmissionPolicy",
  group: "admissionregistration.k8s.io",
  version: "v1",
  plural: "mutatingadmissionpolicies",
  categories: ["api-extensions"],
  namespaced: false,
  generationFrom: ["spec"],
  columns: [
    nameColumn,
    {
      ...integer<Policy>("Mutations", ({ spec }) => spec?.mutations?.length ?? 0),
      description: "Mutation indicates the number of mutations rules defined in this configuration",
    },
    paramKindColumn,
    ageColumn,
  ],
  defaults: ({ spec }) => spec && policyDefaults(spec),
  validate({ spec = {} }, old) {
    const { mutations = [], reinvocationPolicy } = spec
    return [
      ...requestErrors(spec),
      ...deletionErrors(spec.matchConstraints, "spec.matchConstraints"),
      ...definitionErrors(spec, old?.spec),
      ...(mutations.length ? [] : [required("spec.mutations", "mutations must contain at least one item")]),
      ...mutations.flatMap((mutation, i) =>
        mutationErrors(mutation, `spec.mutations[${i}]`, { ...namesOf(spec), jsonpatch: "dyn" }),
      ),
      ...(reinvocationPolicy
        ? oneOf("spec.reinvocationPolicy", reinvocationPolicy, reinvocationPolicies)
        : [required("spec.reinvocationPolicy")]),
    ]
  },
})

/**
 * For each `patchType`: the field that is required (`own`), the field that is forbidden (`other`), and the result
 * `type` of the CEL expression.
 */
const patches = {
  JSONPatch: { own: "jsonPatch", other: "applyConfiguration", type: "list" },
  ApplyConfiguration: { own: "applyConfiguration", other: "jsonPatch", type: "Object" },
} as const

/** Validates one entry of `spec.mutations`. Upstream: validateMutation. */
function mutationErrors(mutation: IMutation, at: string, names: Names): FieldError[] {
  const { patchType } = mutation
  if (!patchType) return [required(`${at}.patchType`)]
  if (patchType !== "JSONPatch" && patchType !== "ApplyConfiguration")
    return [notSupported(`${at}.patchType`, patchType, ["ApplyConfiguration", "JSONPatch"])]
  const { own, other, type } = patches[patchType]
  const patch = mutation[own]
  return [
    ...(patch
      ? requiredExpression(`${at}.${own}.expression`, patch.expression?.trim(), names, [type])
      : [required(`${at}.${own}`, `must be specified when patchType is ${patchType}`)]),
    ...(mutation[other]
      ? [invalid(`${at}.${other}`, `{${other}}`, `must not be specified when patchType is ${patchType}`)]
      : []),
  ]
}
