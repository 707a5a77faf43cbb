import type { ILocalSubjectAccessReview } from "kubernetes-models/authorization.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { plainColumns } from "../columns.ts"

export const localSubjectAccessReview = defineKind<Served<ILocalSubjectAccessReview>>({
  kind: "LocalSubjectAccessReview",
  group: "authorization.k8s.io",
  version: "v1",
  plural: "localsubjectaccessreviews",
  verbs: ["create"],
  columns: plainColumns,
})
