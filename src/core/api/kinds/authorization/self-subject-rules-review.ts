import type { ISelfSubjectRulesReview } from "kubernetes-models/authorization.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { plainColumns } from "../columns.ts"

export const selfSubjectRulesReview = defineKind<Served<ISelfSubjectRulesReview>>({
  kind: "SelfSubjectRulesReview",
  group: "authorization.k8s.io",
  version: "v1",
  plural: "selfsubjectrulesreviews",
  namespaced: false,
  verbs: ["create"],
  columns: plainColumns,
})
