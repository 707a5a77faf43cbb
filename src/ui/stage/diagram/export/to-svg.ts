// Screenshot libraries wrap HTML in a <foreignObject>, which slide and drawing programs do not render.
// The views use only boxes, text and inline SVG, so they are redrawn here with plain SVG elements.
import { markupOf } from "./markup.ts"

type Attributes = Readonly<Record<string, string | number>>

function append(parent: Element, tag: string, attributes: Attributes = {}): SVGElement {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag)
  for (const [name, value] of Object.entries(attributes))
    element.setAttribute(name, String(typeof value === "number" ? Number(value.toFixed(2)) : value))
  return parent.appendChild(element)
}

const boundsOf = ({ x, y, width, height }: DOMRect) => ({ x, y, width, height })

/** A standalone SVG document of an element as it is laid out now. Elements with `data-no-export` are left out. */
export function toSvg(root: HTMLElement, title: string, css: string): Promise<string> {
  // A sticky heading is in its own place only at the top.
  const scrollTop = root.parentElement?.scrollTop ?? 0
  root.parentElement?.scrollTo({ top: 0 })
  // A view on its own is exported whole. Two side by side are each cut off at their pane.
  const contents = [...root.querySelectorAll("[data-export-bounds]")]
  const isWhole = contents.length === 1 && root.querySelector("table") === null
  const bounds = ((isWhole && contents[0]) || root).getBoundingClientRect()
  const svg = drawDocument(root, title, css, { clips: 0, isWhole, isScreen: false, bounds })
  root.parentElement?.scrollTo({ top: scrollTop })
  return markupOf(svg)
}

/** Like `toSvg`, but as the screen shows it: cut off at each pane, with the selection and the messages in flight. */
export const screenToSvg = (root: HTMLElement, title: string, css: string): Promise<string> =>
  markupOf(
    drawDocument(root, title, css, { clips: 0, isWhole: false, isScreen: true, bounds: root.getBoundingClientRect() }),
  )

function drawDocument(root: HTMLElement, title: string, css: string, drawing: Drawing): SVGElement {
  const { x, y, width, height } = drawing.bounds
  const svg = append(document.createElement("div"), "svg", {
    width,
    height,
    viewBox: `${x} ${y} ${width} ${height}`,
    "font-family": '"Inter Variable", Inter, Arial, sans-serif',
  })
  append(svg, "title").textContent = title
  append(svg, "style").textContent = `${css}text{font-variant-ligatures:no-contextual}`
  append(svg, "rect", { x, y, width, height, ...paint("fill", getComputedStyle(document.body).backgroundColor) })
  drawElement(root, svg, 1, drawing)
  return svg
}

interface Drawing {
  /** How many clip paths it has. */
  clips: number
  readonly isWhole: boolean
  readonly isScreen: boolean
  readonly bounds: DOMRect
}

/** Leaving out what has been scrolled away keeps a long list quick to draw. xterm's scrolling layers are not wanted. */
function isUnseen(element: Element, style: CSSStyleDeclaration, box: DOMRect, bounds: DOMRect): boolean {
  const isScrolledAway = (box.top > bounds.bottom || box.bottom < bounds.top) && !element.closest(".react-flow")
  return style.visibility === "hidden" || isScrolledAway || element.matches(".xterm-viewport, .xterm .scrollbar")
}

function drawElement(element: Element, parent: Element, outerScale: number, drawing: Drawing): void {
  const style = getComputedStyle(element)
  const box = element.getBoundingClientRect()
  const clips = style.overflowX !== "visible" && !(drawing.isWhole && element.matches(".react-flow"))
  if (
    (element.hasAttribute("data-no-export") && !(drawing.isScreen && element instanceof HTMLCanvasElement)) ||
    style.display === "none" ||
    (drawing.isScreen && isUnseen(element, style, box, drawing.bounds)) ||
    style.opacity === "0" ||
    (clips && box.width <= outerScale)
  )
    return
  const scale = outerScale * new DOMMatrix(style.transform).a * (Number(style.zoom) || 1)
  if (element instanceof SVGSVGElement) return drawSvg(element, parent, box, scale)
  if (element instanceof HTMLCanvasElement)
    return void append(parent, "image", { ...boundsOf(box), href: element.toDataURL() })
  let group = style.opacity === "1" ? parent : append(parent, "g", { opacity: style.opacity })
  drawBox(group, box, style, scale)
  if (element instanceof HTMLSelectElement) return drawChoice(element, group, box, style, scale)
  if (drawing.isScreen && !element.matches(":focus, .xterm *")) drawOutline(group, box, style, scale)
  const overflows = element.scrollWidth > element.clientWidth || element.scrollHeight > element.clientHeight
  // Content that has been panned up or to the left does not count as overflow.
  if (clips && (overflows || (drawing.isScreen && element.matches(".react-flow")))) {
    const id = `clip-${drawing.clips++}`
    append(append(group, "clipPath", { id }), "rect", boundsOf(box))
    group = append(group, "g", { "clip-path": `url(#${id})` })
  }
  // React Flow has its edges first, and lifts them over the nodes with a z-index.
  const isOnTop = (node: Node): boolean => node instanceof Element && node.matches(".react-flow__edges")
  for (const child of [...element.childNodes].toSorted((a, b) => Number(isOnTop(a)) - Number(isOnTop(b)))) {
    if (child instanceof Element) drawElement(child, group, scale, drawing)
    else if (child instanceof Text) drawText(child, group, style, scale)
  }
}

function drawBox(parent: Element, box: DOMRect, style: CSSStyleDeclaration, scale: number): void {
  const pixels = (length: string): number => Number.parseFloat(length) * scale
  const [top, right, bottom, left] = [
    pixels(style.borderTopWidth),
    pixels(style.borderRightWidth),
    pixels(style.borderBottomWidth),
    pixels(style.borderLeftWidth),
  ]
  const rx = Math.min(pixels(style.borderTopLeftRadius), box.height / 2)
  const fill = paint("fill", style.backgroundColor)
  const isFramed = top > 0 && right > 0
  const frame = isFramed && {
    ...paint("stroke", style.borderTopColor),
    "stroke-width": top,
    "stroke-dasharray": style.borderTopStyle === "dashed" ? "3 3" : "none",
  }
  if (isFramed || fill["fill"] !== "none") append(parent, "rect", { ...boundsOf(box), rx, ...fill, ...frame })
  if (top > 0 && !isFramed)
    append(parent, "rect", { ...boundsOf(box), height: top, ...paint("fill", style.borderTopColor) })
  if (bottom > 0 && !isFramed)
    append(parent, "rect", {
      ...boundsOf(box),
      y: box.bottom - bottom,
      height: bottom,
      ...paint("fill", style.borderBottomColor),
    })
  if (left > top || (left > 0 && !isFramed))
    append(parent, "rect", { ...boundsOf(box), width: left, rx: left / 2, ...paint("fill", style.borderLeftColor) })
}

function drawOutline(parent: Element, box: DOMRect, style: CSSStyleDeclaration, scale: number): void {
  const width = Number.parseFloat(style.outlineWidth) * scale
  if (style.outlineStyle === "none" || !width) return
  const rx = Number.parseFloat(style.borderTopLeftRadius) * scale
  append(parent, "rect", {
    ...boundsOf(box),
    rx,
    fill: "none",
    ...paint("stroke", style.outlineColor),
    "stroke-width": width,
  })
}

const monospace = {
  "font-family": '"JetBrains Mono Variable", "JetBrains Mono", monospace',
  style: "white-space:pre;font-variant-ligatures:none",
}

/** Where the baseline lies in a line of Inter, as a share of its height. */
const baseline = 0.8

/** One <text> per rendered line. `textLength` keeps its width where the font is missing. */
function drawText(node: Text, parent: Element, style: CSSStyleDeclaration, scale: number): void {
  const range = document.createRange()
  const lines: { start: number; end: number; first: DOMRect; right: number }[] = []
  for (const { index, 0: character } of node.data.matchAll(/\S/gu)) {
    const end = index + character.length
    range.setStart(node, index)
    range.setEnd(node, end)
    const box = range.getBoundingClientRect()
    const line = lines.at(-1)
    if (line && Math.abs(line.first.y - box.y) < box.height / 2) Object.assign(line, { end, right: box.right })
    else lines.push({ start: index, end, first: box, right: box.right })
  }
  const font = {
    "font-size": Number.parseFloat(style.fontSize) * scale,
    "font-weight": style.fontWeight,
    ...paint("fill", style.color),
    ...(style.fontFamily.includes("monospace") && monospace),
  }
  for (const { start, end, first, right } of lines)
    append(parent, "text", {
      x: first.x,
      y: first.y + first.height * baseline,
      textLength: right - first.x,
      ...font,
    }).textContent = node.data.slice(start, end).replaceAll(/\p{Cc}/gu, " ")
}

/** The options of a closed list have no place on the screen. */
function drawChoice(
  list: HTMLSelectElement,
  parent: Element,
  box: DOMRect,
  style: CSSStyleDeclaration,
  scale: number,
): void {
  const size = Number.parseFloat(style.fontSize) * scale
  const place = { x: box.x + size / 2, y: box.y + (box.height + size * 0.7) / 2 }
  append(parent, "text", { ...place, "font-size": size, ...paint("fill", style.color) }).textContent =
    list.selectedOptions[0]?.text ?? ""
}

/** What style sheets set in a drawing. Without `paint-order`, the outline of a chart's text would cover it. */
const shapeProperties = ["fill", "stroke", "stroke-width", "stroke-dasharray", "opacity"]
const textProperties = [...shapeProperties, "font-size", "paint-order", "stroke-linejoin"]

/** Copies an icon, a chart or the wires, with CSS variables and `currentColor` resolved. */
function drawSvg(source: SVGSVGElement, parent: Element, box: DOMRect, scale: number): void {
  const copy = source.cloneNode(true) as SVGSVGElement
  const copies = [copy, ...copy.querySelectorAll("*")]
  for (const [i, element] of [source, ...source.querySelectorAll("*")].entries()) {
    const style = getComputedStyle(element)
    for (const name of element instanceof SVGTextElement ? textProperties : shapeProperties)
      copies[i]?.setAttribute(name, style.getPropertyValue(name))
    copies[i]?.removeAttribute("class")
    copies[i]?.removeAttribute("style")
  }
  const viewBox = source.getAttribute("viewBox") ?? `0 0 ${box.width / scale} ${box.height / scale}`
  for (const [name, value] of Object.entries({ ...boundsOf(box), viewBox, overflow: "visible" }))
    copy.setAttribute(name, String(value))
  parent.append(copy)
}

let probe: OffscreenCanvasRenderingContext2D | null

/** Any CSS colour as rgb() and an opacity, which every SVG reader understands. */
function paint(property: "fill" | "stroke", colour: string): Attributes {
  probe ??= new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true })
  if (!probe) return { [property]: colour }
  probe.clearRect(0, 0, 1, 1)
  probe.fillStyle = colour
  probe.fillRect(0, 0, 1, 1)
  const [red, green, blue, alpha = 0] = probe.getImageData(0, 0, 1, 1).data
  if (alpha === 0) return { [property]: "none" }
  return { [property]: `rgb(${red},${green},${blue})`, ...(alpha < 255 && { [`${property}-opacity`]: alpha / 255 }) }
}
