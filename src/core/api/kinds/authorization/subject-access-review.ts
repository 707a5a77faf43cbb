import type { ISubjectAccessReview } from "kubernetes-models/authorization.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { plainColumns } from "../columns.ts"

export const subjectAccessReview = defineKind<Served<ISubjectAccessReview>>({
  kind: "SubjectAccessReview",
  group: "authorization.k8s.io",
  version: "v1",
  plural: "subjectaccessreviews",
  namespaced: false,
  verbs: ["create"],
  columns: plainColumns,
})
