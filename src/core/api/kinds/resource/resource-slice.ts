import type { IResourceSlice } from "kubernetes-models/resource.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { ageColumn, nameColumn } from "../columns.ts"

export const resourceSlice = defineKind<Served<IResourceSlice>>({
  kind: "ResourceSlice",
  group: "resource.k8s.io",
  version: "v1",
  plural: "resourceslices",
  namespaced: false,
  generationFrom: ["spec"],
  simulated: false,
  selectable: { "spec.nodeName": ({ spec }) => spec.nodeName ?? "", "spec.driver": ({ spec }) => spec.driver },
  columns: [
    nameColumn,
    { name: "Node", of: ({ spec }) => spec.nodeName ?? "" },
    { name: "Driver", of: ({ spec }) => spec.driver },
    { name: "Pool", of: ({ spec }) => spec.pool.name },
    ageColumn,
  ],
})
