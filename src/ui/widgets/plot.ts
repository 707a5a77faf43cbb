// What the charts share: uPlot in the theme's colours, at the size of its element.
import uPlot from "uplot"
import "uplot/dist/uPlot.min.css"
import { onColoursChange } from "../view-state/theme.ts"

export type PlotOptions = Omit<uPlot.Options, "width" | "height">

/** The current value of a CSS variable. A canvas cannot refer to it by name. */
export const themeColour = (name: string): string =>
  getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim()

export const plotFont = (pixels: number): string => `${pixels}px "Inter Variable", system-ui, sans-serif`

export const themedAxis = (fontPixels: number): uPlot.Axis => ({
  stroke: () => themeColour("muted"),
  font: plotFont(fontPixels),
  grid: { stroke: () => themeColour("grid"), width: 1 },
  ticks: { show: false },
})

const heightMin = 56

/** Creates a chart that follows its element's size and the theme until it is destroyed. */
export function createPlot(element: HTMLElement, options: PlotOptions, data: uPlot.AlignedData): uPlot {
  const size = (): { width: number; height: number } => ({
    width: element.clientWidth,
    height: Math.max(heightMin, element.clientHeight),
  })
  const sizes = new ResizeObserver(() => plot.setSize(size()))
  const destroy = [() => sizes.disconnect(), onColoursChange(() => plot.redraw(false))]
  const plot = new uPlot({ ...options, ...size(), hooks: { ...options.hooks, destroy } }, data, element)
  sizes.observe(element)
  return plot
}
