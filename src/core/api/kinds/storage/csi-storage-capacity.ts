import type { ICSIStorageCapacity } from "kubernetes-models/storage.k8s.io/v1"
import { malformed } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { immutable } from "../../metadata.ts"
import { isSubdomain } from "../../names.ts"
import { amountNotNegative } from "../../rules/resources.ts"
import { validateSelector } from "../../rules/selector-rules.ts"
import { plainColumns } from "../columns.ts"
import { internalForm } from "../internal-form.ts"

export const csiStorageCapacity = defineKind<Served<ICSIStorageCapacity>>({
  kind: "CSIStorageCapacity",
  group: "storage.k8s.io",
  version: "v1",
  plural: "csistoragecapacities",
  simulated: false,
  columns: plainColumns,
  validate({ nodeTopology, storageClassName, capacity }, old) {
    const [topology, before] = [nodeTopology, old?.nodeTopology].map((selector) =>
      internalForm("LabelSelector", selector),
    )
    return [
      ...validateSelector(nodeTopology, "nodeTopology"),
      ...malformed("storageClassName", storageClassName || "", isSubdomain),
      ...(capacity === undefined ? [] : amountNotNegative(capacity, "capacity")),
      ...(old
        ? [
            ...immutable("nodeTopology", topology, before),
            ...immutable("storageClassName", storageClassName, old.storageClassName),
          ]
        : []),
    ]
  },
})
