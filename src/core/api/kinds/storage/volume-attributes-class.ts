import type { IVolumeAttributesClass } from "kubernetes-models/storage.k8s.io/v1"
import { equalJson } from "../../../base/json.ts"
import { forbidden, required } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { parameterErrors, provisionerErrors } from "./class-validation.ts"

export const volumeAttributesClass = defineKind<Served<IVolumeAttributesClass>>({
  kind: "VolumeAttributesClass",
  group: "storage.k8s.io",
  version: "v1",
  plural: "volumeattributesclasses",
  shortNames: ["vac"],
  namespaced: false,
  simulated: false,
  columns: [nameColumn, { name: "DriverName", of: ({ driverName }) => driverName }, ageColumn],
  validate({ driverName, parameters = {} }, old) {
    return [
      ...(old && driverName !== old.driverName
        ? [forbidden("driverName", "updates to driverName are forbidden.")]
        : []),
      ...(old && !equalJson(parameters, old.parameters ?? {})
        ? [forbidden("parameters", "updates to parameters are forbidden.")]
        : []),
      ...provisionerErrors(driverName, "driverName"),
      ...parameterErrors(parameters),
      ...(Object.keys(parameters).length ? [] : [required("parameters", "must contain at least one key/value pair")]),
    ]
  },
})
