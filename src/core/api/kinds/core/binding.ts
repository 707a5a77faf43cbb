import type { IBinding } from "kubernetes-models/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { plainColumns } from "../columns.ts"

export const binding = defineKind<Served<IBinding>>({
  kind: "Binding",
  version: "v1",
  plural: "bindings",
  verbs: ["create"],
  columns: plainColumns,
})
