import type { Area } from "../layout/arrange.ts"
import type { Sheet } from "../layout/sheet.ts"
import { arrowLength } from "../layout/wire.ts"
import type { ColumnRole } from "./table.ts"

export interface Column extends Omit<Area, "y"> {
  /** From top to bottom. Only a narrow pane has several in one column. */
  readonly roles: readonly ColumnRole[]
}

const widthMax = 1400
/** Without the padding of the cards. */
const textWidthMin = { pod: 134, other: 94 }
const podColumnWeight = 1.35

/** The width that so many columns need, with their gaps and margins. */
const widthFor = (count: number): number => 60 + 128 * count

/** The order in which roles join the column at their left. A volume never does, because it is in no namespace. */
const foldingOrder: readonly ColumnRole[] = [
  "route",
  "permissions",
  "workload",
  "service",
  "attachment",
  "binding",
  "pod",
]

/** The roles of each column. It depends only on the pane's width, so the level of detail does not rearrange them. */
function foldRoles(roles: readonly ColumnRole[], width: number): readonly (readonly ColumnRole[])[] {
  const columns = roles.map((role) => [role])
  for (const role of foldingOrder) {
    if (widthFor(columns.length) <= width) break
    const index = columns.findIndex(([first]) => first === role)
    const left = columns[index - 1]
    // Owners stay to the right of their Pods.
    if (left && !left.includes("pod")) left.push(...columns.splice(index, 1).flat())
  }
  return columns
}

/** In a narrow pane the gaps give way before the cards do. `gutter` stays free at the right. */
export function columnsOf({ pane, density }: Sheet, all: readonly ColumnRole[], gutter: number): readonly Column[] {
  const folded = foldRoles(all, pane.width - gutter)
  const others = folded.length - 1
  const inset = density.margin + density.padX
  const left = (folded[0]?.length ?? 0) > 1 ? density.margin + arrowLength + 4 : inset
  const available = Math.min(pane.width, widthMax) - gutter - left - inset
  const widthMin = { pod: textWidthMin.pod + 2 * density.padX, other: textWidthMin.other + 2 * density.padX }
  const gapMax = folded.length < all.length ? 28 : Math.min(64, Math.max(40, available / 17))
  const spare = available - widthMin.pod - others * widthMin.other
  const gap = Math.floor(Math.min(gapMax, Math.max(18, spare / Math.max(1, others))))
  const room = available - gap * others
  const weight = folded.length < all.length ? 1.15 : podColumnWeight
  const share = Math.min(300, room / (others + weight), (room - widthMin.pod) / Math.max(1, others))
  const other = Math.floor(Math.max(widthMin.other, share))
  const pod = Math.floor(Math.min(460, Math.max(widthMin.pod, room - other * others)))
  const widths = folded.map((roles) => (roles.includes("pod") ? pod : other))
  return folded.map((roles, i) => ({
    roles,
    width: widths[i] ?? 0,
    x: widths.slice(0, i).reduce((x, width) => x + width + gap, left),
  }))
}
