import type { IDeviceClass } from "kubernetes-models/resource.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { ageColumn, nameColumn } from "../columns.ts"

export const deviceClass = defineKind<Served<IDeviceClass>>({
  kind: "DeviceClass",
  group: "resource.k8s.io",
  version: "v1",
  plural: "deviceclasses",
  namespaced: false,
  generationFrom: ["spec"],
  simulated: false,
  columns: [nameColumn, ageColumn],
})
