import type { ISelfSubjectAccessReview } from "kubernetes-models/authorization.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { plainColumns } from "../columns.ts"

export const selfSubjectAccessReview = defineKind<Served<ISelfSubjectAccessReview>>({
  kind: "SelfSubjectAccessReview",
  group: "authorization.k8s.io",
  version: "v1",
  plural: "selfsubjectaccessreviews",
  namespaced: false,
  verbs: ["create"],
  columns: plainColumns,
})
