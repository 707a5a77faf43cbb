// The lowest level of detail of the Cluster view: each node is a tile, and each Pod a square that is drawn on a canvas.
import { isHealthy, machineMarks } from "../cards/machine-cards.ts"
import { nodeFooter, nodeHeading, oneLineWidthMin, type Worker } from "../cards/node-cards.ts"
import type { ClusterFacts } from "../cluster/facts.ts"
import { workersOf } from "../cluster/node-grid.ts"
import type { Area } from "../layout/arrange.ts"
import { phrase, row, text } from "../layout/content.ts"
import type { Layout } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import { unscheduledId } from "../stable-slots.ts"
import type { Rect } from "../../../widgets/rect.ts"
import type { Grid } from "./grid.ts"

const gridId = (owner: string): string => `grid:${owner}`
const cellName = (owner: string): string => (owner === unscheduledId ? "tray cell" : "cell")

/** Where the Pods of a node, or the unscheduled ones, are drawn. */
export function gridOf({ rects, memory }: Layout, owner: string): Grid | undefined {
  const rect = rects.get(gridId(owner))
  return rect && { ...rect, cell: memory.get(cellName(owner)) ?? 1 }
}

/** With more workers than this, their tiles are drawn on the canvas too. */
const headingsMax = 60
/** The part of the pane's height that the tiles may take even if the view then overflows. */
const paneShareMin = 0.25
const headingWidthMin = 140
const namedCells = [20, 16, 14, 12, 10, 8, 7]
const bareCells = [14, 12, 10, 8, 7, 6, 5, 4, 3, 2]
/** The height of the bar that shows the status of a node without a heading. */
const barHeightOf = (cell: number): number => Math.max(2, Math.round(cell * 0.6))

interface Tiling {
  readonly cell: number
  readonly columns: number
  readonly width: number
  readonly height: number
  /** The height above the Pods. */
  readonly head: number
  readonly padding: number
  readonly gap: number
}

/** The most compact arrangement of tiles with cells of this size. */
function tilingOf(count: number, pods: number, areaWidth: number, cell: number, isNamed: boolean): Tiling {
  const [padding, gap] = isNamed ? [5, 6] : [1, 2]
  const widthMin = isNamed ? headingWidthMin : cell * Math.min(pods, 3) + 2 * padding
  const columnsMax = Math.max(1, Math.min(count, Math.floor((areaWidth + gap) / (widthMin + gap))))
  const tilings = Array.from({ length: columnsMax }, (_, i): Tiling => {
    const width = Math.floor((areaWidth + gap) / (i + 1) - gap)
    const head = isNamed ? (width - 2 * padding >= oneLineWidthMin ? 27 : 42) : barHeightOf(cell)
    const rows = Math.ceil(pods / Math.floor((width - 2 * padding) / cell))
    return { cell, columns: i + 1, width, height: head + rows * cell + 2 * padding, head, padding, gap }
  })
  return tilings.reduce((best, each) => (heightOf(each, count) <= heightOf(best, count) ? each : best))
}

const heightOf = ({ columns, height, gap }: Tiling, count: number): number =>
  Math.ceil(count / columns) * (height + gap) - gap

/** Places the workers with the largest cells that fit `area`. Returns the height. */
export function placeTiles(sheet: Sheet, facts: ClusterFacts, area: Rect): number {
  const workers = workersOf(facts).toSorted(
    (a, b) => Number(a.host.zone > b.host.zone) - Number(a.host.zone < b.host.zone),
  )
  const count = workers.length
  if (count === 0) return 0
  const needed = Math.max(1, facts.overview?.perNode ?? 0)
  const pods = sheet.hold("pods per node", needed, Math.ceil(needed / 8))
  const options = [
    ...(count <= headingsMax ? namedCells.map((cell) => ({ cell, isNamed: true })) : []),
    ...bareCells.map((cell) => ({ cell, isNamed: false })),
  ]
  const room = Math.max(area.height, sheet.pane.height * paneShareMin)
  const fits = ({ cell, isNamed }: (typeof options)[number]): boolean =>
    heightOf(tilingOf(count, pods, area.width, cell, isNamed), count) <= room
  const { cell, isNamed } = options.find(fits) ?? { cell: 2, isNamed: false }
  const tiling = tilingOf(count, pods, area.width, sheet.remember("cell", cell), isNamed)
  const { columns, width, head, padding, gap } = tiling
  sheet.remember("bar", head)
  const rows = Math.ceil(count / columns)
  const height = Math.max(
    tiling.height,
    Math.min(tiling.height * 1.5 + 20, Math.floor((area.height + gap) / rows - gap)),
  )
  for (const [i, worker] of workers.entries()) {
    const x = area.x + (i % columns) * (width + gap)
    const rect = {
      x,
      y: area.y + Math.floor(i / columns) * (Math.floor(height) + gap),
      width,
      height: Math.floor(height),
    }
    const grid = {
      x: x + padding,
      y: rect.y + padding + head,
      width: width - 2 * padding,
      height: tiling.height - head - 2 * padding,
    }
    sheet.rects.set(gridId(worker.host.name), grid)
    if (isNamed) placeNamedTile(sheet, worker, rect, grid)
    else sheet.rects.set(worker.host.name, rect)
  }
  return rows * (Math.floor(height) + gap) - gap
}

function placeNamedTile(sheet: Sheet, worker: Worker, rect: Rect, grid: Rect): void {
  const { host, node } = worker
  sheet.place(nodeHeading(sheet, worker, grid.width), { ...grid, y: rect.y + 4, height: 0 }, host.name)
  const footer = nodeFooter(sheet, worker)
  const y = rect.y + rect.height - 3 - sheet.heightOf(footer, grid.width)
  if (y >= grid.y + grid.height && footer.rows.flat().length > 0)
    sheet.place(footer, { ...grid, y, height: 0 }, host.name)
  const isBroken = !isHealthy(host) || (node !== undefined && node.status !== "ready")
  sheet.group(host.name, rect, { frame: "group", marks: machineMarks(isBroken) })
}

const trayHeight = 24
const trayTitleWidth = 190

/** The number of unscheduled Pods, and squares for as many as fit. Returns the height, which is 0 if there are none. */
export function placeOverviewTray(sheet: Sheet, count: number, area: Area): number {
  if (count === 0) return 0
  const description = sheet.t("tray>title", { count })
  const title = { x: area.x + 6, y: area.y, width: trayTitleWidth - 8, height: trayHeight }
  sheet.place(
    { id: "tray-title", frame: "none", rows: [row(phrase(text(description, "muted", sheet.density.small)))] },
    title,
    "tray",
  )
  sheet.remember(cellName(unscheduledId), 10)
  const grid = { x: area.x + trayTitleWidth, y: area.y + 2, width: area.width - trayTitleWidth - 4, height: 20 }
  sheet.rects.set(gridId(unscheduledId), grid)
  sheet.group("tray", { ...area, height: trayHeight }, { frame: "tray", description })
  return trayHeight
}
