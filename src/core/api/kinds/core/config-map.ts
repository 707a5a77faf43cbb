import type { IConfigMap } from "kubernetes-models/v1"
import { invalid, malformed, tooLong } from "../../field-error.ts"
import { byteLength } from "../../go-text.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isConfigMapKey } from "../../names.ts"
import { base64Length } from "../../schema/scalars.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { dataBytesMax, immutableDataErrors } from "./data-validation.ts"

export type ConfigMap = Served<IConfigMap>

export const configMap = defineKind<ConfigMap>({
  kind: "ConfigMap",
  version: "v1",
  plural: "configmaps",
  shortNames: ["cm"],
  columns: [
    nameColumn,
    {
      name: "Data",
      of: ({ data, binaryData }) => Object.keys({ ...data }).length + Object.keys({ ...binaryData }).length,
    },
    ageColumn,
  ],
  validate(object, old) {
    const { data = {}, binaryData = {} } = object
    const errors = old?.immutable ? immutableDataErrors(object, old, ["data", "binaryData"]) : []
    for (const key of Object.keys(data)) {
      errors.push(...malformed(`data[${key}]`, key, isConfigMapKey))
      if (Object.hasOwn(binaryData, key))
        errors.push(invalid(`data[${key}]`, key, "duplicate of key present in binaryData"))
    }
    for (const key of Object.keys(binaryData)) errors.push(...malformed(`binaryData[${key}]`, key, isConfigMapKey))
    const bytes =
      Object.values(data).reduce((sum, value) => sum + byteLength(value), 0) +
      Object.values(binaryData).reduce((sum, value) => sum + base64Length(value), 0)
    return bytes > dataBytesMax ? [...errors, tooLong("", dataBytesMax)] : errors
  },
})
