import type { IResourceQuota } from "kubernetes-models/v1"
import type { Served } from "../../../../core/api/meta.ts"
import { parseQuantity } from "../../../../core/base/quantity.ts"
import type { GraphKind } from "../contract.ts"

const gaugesMax = 4

const amountOf = (quantity: string | number): number => Number(parseQuantity(quantity)?.nanos ?? 0)

/** Its fullest limits are drawn as bars. */
export const resourceQuota: GraphKind<Served<IResourceQuota>> = {
  kind: "ResourceQuota",
  plural: "resourcequotas",
  role: "attachment",
  describe({ status }) {
    const gauges = Object.entries(status?.hard ?? {}).map(([name, hard]) => {
      const used = status?.used?.[name] ?? 0
      const percent = amountOf(used) < amountOf(hard) ? Math.floor((100 * amountOf(used)) / amountOf(hard)) : 100
      return { name, percent, text: `${used}/${hard}` }
    })
    return { status: "", gauges: gauges.toSorted((a, b) => b.percent - a.percent).slice(0, gaugesMax) }
  },
}
