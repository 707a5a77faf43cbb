import type { IResourceClaimTemplate } from "kubernetes-models/resource.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { ageColumn, nameColumn } from "../columns.ts"

export const resourceClaimTemplate = defineKind<Served<IResourceClaimTemplate>>({
  kind: "ResourceClaimTemplate",
  group: "resource.k8s.io",
  version: "v1",
  plural: "resourceclaimtemplates",
  simulated: false,
  columns: [nameColumn, ageColumn],
})
