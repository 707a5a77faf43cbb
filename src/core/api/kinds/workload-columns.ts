import type { ColumnOptions } from "../kind.ts"
import { fromObject, selectorText } from "../selectors.ts"
import type { SelectorObject } from "../selectors.ts"
import { wide } from "./columns.ts"
import type { PodTemplate } from "./core/pod/types.ts"

interface Workload {
  spec?: { template?: PodTemplate; selector?: SelectorObject }
}

const joined = ({ spec }: Workload, field: "name" | "image"): string =>
  (spec?.template?.spec?.containers ?? []).map((container) => container[field] ?? "").join(",")

/** Formats a selector as "a=b", an empty one as "<none>" and an invalid one as "<error>". */
export function selectorCell(selector: SelectorObject | undefined): string {
  const parsed = fromObject(selector ?? {})
  return parsed.ok ? selectorText(parsed.value) || "<none>" : "<error>"
}

/** The `-o wide` columns of every kind with a Pod template. */
export const templateColumns: readonly ColumnOptions<Workload>[] = [
  wide("Containers", (object) => joined(object, "name")),
  wide("Images", (object) => joined(object, "image")),
]
export const workloadColumns: readonly ColumnOptions<Workload>[] = [
  ...templateColumns,
  wide("Selector", ({ spec }) => selectorCell(spec?.selector)),
]

/** Formats labels as "a=b,c=d", sorted by key, or "<none>". */
export const labelsCell = (labels: Readonly<Record<string, string>> | undefined): string =>
  Object.entries(labels ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}=${value}`)
    .join(",") || "<none>"
