import type { ISelfSubjectReview } from "kubernetes-models/authentication.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { plainColumns } from "../columns.ts"

export const selfSubjectReview = defineKind<Served<ISelfSubjectReview>>({
  kind: "SelfSubjectReview",
  group: "authentication.k8s.io",
  version: "v1",
  plural: "selfsubjectreviews",
  namespaced: false,
  verbs: ["create"],
  columns: plainColumns,
})
