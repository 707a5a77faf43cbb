import type { IMutatingAdmissionPolicyBinding } from "kubernetes-models/admissionregistration.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { policyBindingColumns, policyBindingRules } from "./policy-bindings.ts"

export const mutatingAdmissionPolicyBinding = defineKind<Served<IMutatingAdmissionPolicyBinding>>({
  kind: "MutatingAdmissionPolicyBinding",
  group: "admissionregistration.k8s.io",
  version: "v1",
  plural: "mutatingadmissionpolicybindings",
  categories: ["api-extensions"],
  namespaced: false,
  generationFrom: ["spec"],
  columns: policyBindingColumns,
  ...policyBindingRules(true),
})
