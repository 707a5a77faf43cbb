import type { ITokenReview } from "kubernetes-models/authentication.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { plainColumns } from "../columns.ts"

export const tokenReview = defineKind<Served<ITokenReview>>({
  kind: "TokenReview",
  group: "authentication.k8s.io",
  version: "v1",
  plural: "tokenreviews",
  namespaced: false,
  verbs: ["create"],
  columns: plainColumns,
})
