import type { IPodTemplate } from "kubernetes-models/v1"
import { defineKind, type ColumnOptions } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { nameColumn } from "../columns.ts"
import { labelsCell, templateColumns } from "../workload-columns.ts"

const shown = (column: (typeof templateColumns)[number]): ColumnOptions<Served<IPodTemplate>> => ({
  ...column,
  priority: 0,
  of: ({ template }, now) => column.of({ spec: { template } } as Parameters<typeof column.of>[0], now),
})

export const podTemplate = defineKind<Served<IPodTemplate>>({
  kind: "PodTemplate",
  version: "v1",
  plural: "podtemplates",
  generationFrom: ["template"],
  simulated: false,
  columns: [
    nameColumn,
    ...templateColumns.map(shown),
    {
      name: "Pod Labels",
      description: "The labels for the pod template.",
      of: ({ template }) => labelsCell(template?.metadata?.labels),
    },
  ],
})
