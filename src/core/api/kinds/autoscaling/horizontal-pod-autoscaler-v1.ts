import type { IHorizontalPodAutoscaler } from "kubernetes-models/autoscaling/v1"
import { deepFreeze } from "../../../base/freeze.ts"
import { defineKind, type Kind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { horizontalPodAutoscaler } from "./horizontal-pod-autoscaler.ts"
import { toV1, toV2 } from "./v1-conversion.ts"

type Autoscaler = Served<IHorizontalPodAutoscaler>

const stored: Kind = horizontalPodAutoscaler

/** The first version of the HorizontalPodAutoscaler. Its objects are stored, validated and printed as autoscaling/v2. */
export const horizontalPodAutoscalerV1 = defineKind<Autoscaler>({
  kind: stored.kind,
  group: stored.group,
  version: "v1",
  plural: stored.plural,
  shortNames: stored.shortNames,
  categories: stored.categories,
  subresources: stored.subresources,
  columns: stored.columns.map((column) => ({ ...column, of: (object, now) => column.of(toV2(object), now) })),
  view: {
    of: { group: stored.group, version: stored.version, kind: stored.kind },
    toStored(object) {
      const converted = toV2(object)
      stored.defaults(converted)
      return converted
    },
    fromStored: (object) => deepFreeze(toV1(object) as Autoscaler),
  },
  defaults({ spec }) {
    if (spec) spec.minReplicas ??= 1
  },
  validate: (object, old, context) => stored.validate(toV2(object), old && toV2(old), context),
})
