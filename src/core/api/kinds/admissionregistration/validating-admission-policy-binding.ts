import type { IValidatingAdmissionPolicyBinding } from "kubernetes-models/admissionregistration.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { policyBindingColumns, policyBindingRules } from "./policy-bindings.ts"

export const validatingAdmissionPolicyBinding = defineKind<Served<IValidatingAdmissionPolicyBinding>>({
  kind: "ValidatingAdmissionPolicyBinding",
  group: "admissionregistration.k8s.io",
  version: "v1",
  plural: "validatingadmissionpolicybindings",
  categories: ["api-extensions"],
  namespaced: false,
  generationFrom: ["spec"],
  columns: policyBindingColumns,
  ...policyBindingRules(false),
})
