import type { Terminal } from "@xterm/xterm"

/** Lets a finger scroll the scrollback, which xterm 6 does not. */
export function scrollByTouch(terminal: Terminal, element: HTMLElement): void {
  let lastY = 0
  element.style.touchAction = "pan-x pinch-zoom"
  element.addEventListener("touchstart", ({ touches }) => (lastY = touches[0]?.clientY ?? 0), { passive: true })
  const onMove = ({ touches }: TouchEvent): void => {
    const rowHeight = element.clientHeight / terminal.rows
    const rows = touches.length === 1 ? Math.trunc((lastY - (touches[0]?.clientY ?? 0)) / rowHeight) : 0
    lastY -= rows * rowHeight
    if (rows !== 0) terminal.scrollLines(rows)
  }
  element.addEventListener("touchmove", onMove, { passive: true })
}
