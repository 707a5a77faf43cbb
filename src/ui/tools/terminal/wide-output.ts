import type { IBuffer, Terminal } from "@xterm/xterm"

/** A longer line still wraps, because every row of the scrollback is as wide as the terminal. */
const columnsMax = 400
/** The terminal grows in steps, because each resize reflows the scrollback. */
const columnStep = 20
/** Room for the horizontal scrollbar, in pixels. */
const scrollbarSize = 10
/** The width that the fit addon leaves for xterm's vertical scrollbar. */
const verticalScrollbarSize = 14

/** The columns that the longest wrapped row of a table would need, or 0. Other text reads better wrapped. */
function columnsNeeded(buffer: IBuffer, columns: number): number {
  let longest = 0
  let length = 0
  let isTable = false
  for (let row = 1; row < buffer.length; row++) {
    const line = buffer.getLine(row)
    if (line?.isWrapped && length === 0) isTable = /\S {3,}\S/.test(buffer.getLine(row - 1)?.translateToString() ?? "")
    length = line?.isWrapped ? length + columns : 0
    if (line?.isWrapped && isTable) longest = Math.max(longest, length + line.translateToString(true).length)
  }
  return longest === 0 ? 0 : Math.min(columnsMax, (Math.floor(longest / columnStep) + 1) * columnStep)
}

/** Makes a terminal as wide as its tables, within an element that scrolls sideways. */
export class WideOutput {
  readonly #terminal: Terminal
  readonly #scroller: HTMLElement
  #columns = 0

  /** `resize` is called when {@link columns} has grown. */
  constructor(terminal: Terminal, scroller: HTMLElement, resize: () => void) {
    this.#terminal = terminal
    this.#scroller = scroller
    scroller.classList.add("terminal-wide")
    if (terminal.element) terminal.element.style.paddingBottom = `${scrollbarSize}px`
    terminal.onWriteParsed(() => {
      const needed = terminal.cols < columnsMax ? columnsNeeded(terminal.buffer.active, terminal.cols) : 0
      if (needed <= Math.max(this.#columns, terminal.cols)) return
      this.#columns = needed
      resize()
    })
    terminal.onCursorMove(() => this.#showCursor())
    terminal.onRender(() => this.#layOut())
    scroller.addEventListener("scroll", () => this.#layOut())
    scroller.addEventListener("wheel", keepSidewaysWheel, { capture: true, passive: true })
  }

  /** The fewest columns in which no table wraps. */
  get columns(): number {
    return this.#columns
  }

  get #screenWidth(): number {
    return this.#scroller.querySelector<HTMLElement>(".xterm-screen")?.offsetWidth ?? 0
  }

  /** Keeps xterm's vertical scrollbar at the visible edge. */
  #layOut(): void {
    const { style, scrollLeft, clientWidth } = this.#scroller
    const width = Math.max(clientWidth, this.#screenWidth + verticalScrollbarSize)
    style.setProperty("--terminal-width", `${width}px`)
    style.setProperty("--terminal-hidden", `${Math.max(0, width - clientWidth - scrollLeft)}px`)
  }

  #showCursor(): void {
    const scroller = this.#scroller
    // Only typing scrolls to the right.
    const column = scroller.matches(":focus-within") ? this.#terminal.buffer.active.cursorX : 0
    const x = (column * this.#screenWidth) / this.#terminal.cols
    const least = Math.max(0, x + 2 * verticalScrollbarSize - scroller.clientWidth)
    this.#layOut()
    if (scroller.scrollLeft < least || scroller.scrollLeft > x - verticalScrollbarSize) scroller.scrollLeft = least
  }
}

/** xterm would consume the event, although it cannot scroll sideways. */
function keepSidewaysWheel(event: WheelEvent): void {
  if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) event.stopPropagation()
}
