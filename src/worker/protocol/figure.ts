export { chooseRows, rowIn } from "../../world/figures/choose-rows.ts"
export { drawHistory, drawWorkloads } from "../../world/figures/draw-history.ts"
export { TimeFrame } from "../../world/figures/frame.ts"
export type {
  BinItem,
  BinsRow,
  Drawing,
  FigureLane,
  FigureRow,
  FigureSpan,
  LanesRow,
  PlotLine,
  PlotRow,
  RequestsRow,
} from "../../world/figures/contract.ts"
export { versionIndexOf } from "../../world/figures/version-index.ts"
export { looksAlike } from "../../world/figures/look-alike.ts"
