import { FitAddon } from "@xterm/addon-fit"
import { SearchAddon } from "@xterm/addon-search"
import { WebLinksAddon } from "@xterm/addon-web-links"
import { Terminal, type ILink } from "@xterm/xterm"
import "@xterm/xterm/css/xterm.css"
import { translateMessage } from "../../../messages/format.ts"
import { onColoursChange } from "../../view-state/theme.ts"
import { visit } from "../../cluster/engine/visit.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { adoptBlockedStyles } from "./blocked-styles.ts"
import { scrollByTouch } from "./touch-scroll.ts"
import { WideOutput } from "./wide-output.ts"
import { manualUrl } from "../../platform/site-url.ts"
import { addressesIn, gapLinksIn, linksIn, type Link, type Names } from "./links.ts"
import { terminalTheme } from "./theme.ts"
import { pasteMax, type Session } from "./session.ts"
import { textWidth } from "./width.ts"
import { widths } from "./width-of-screen.ts"
import { tryCopy } from "../../cluster/engine/try-copy.ts"

/** The callbacks that a screen needs from the page. */
export interface Page {
  names(): Names
  choose(key: string): void
  /** Opens an address in the Browser pane. */
  openUrl(url: string): void
  openSearch(): void
  /**
   * Called when the user tabs out of the terminal. Moves focus back to where the user came from, and returns false if
   * there is no such place.
   */
  leave(): boolean
}

const font = '"JetBrains Mono Variable", ui-monospace, monospace'
/** The number of lines of scrollback. The session's transcript keeps output up to its own, separate limit. */
const scrollback = 5_000
/** The most objects that `recentObjects` offers. */
const namedMax = 40
/** Only HTTPS URLs under common public top-level domains open in the user's real browser. */
const webAddress =
  /https:\/\/[a-z0-9-]+(?:\.[a-z0-9-]+)*\.(?:com|org|io|dev|net)(?::\d+)?(?:\/[^\s"'<>]*[^\s"'<>.,;:)])?/

/**
 * Shows a terminal session in xterm.js. The DOM element is kept while the page shows something else, so that it can be
 * mounted again.
 */
export class XtermScreen {
  readonly element: HTMLElement
  readonly search = new SearchAddon()
  readonly #terminal: Terminal
  readonly #fit = new FitAddon()
  readonly #session: Session
  readonly #page: Page
  readonly #endColours: () => void
  readonly #endStyles: () => void
  readonly #unsubscribe: () => void
  /** An embed is too narrow for most tables. */
  readonly #wideOutput: WideOutput | undefined
  readonly #sizes = new ResizeObserver(() => this.#resize())
  readonly #visibility: IntersectionObserver
  #isInView = false
  /** Whether the last key was Escape, after which Tab moves focus out. */
  #leaving = false

  constructor(session: Session, page: Page, document: Document, screenReader: boolean, label: string) {
    this.#session = session
    this.#page = page
    this.element = document.createElement("div")
    this.element.className = "size-full"
    document.body.append(this.element)
    this.#terminal = new Terminal({
      allowProposedApi: true,
      convertEol: true,
      fontFamily: font,
      fontSize: 12,
      lineHeight: 1.125,
      scrollback,
      macOptionIsMeta: true,
      minimumContrastRatio: 4.5,
      screenReaderMode: screenReader,
      theme: terminalTheme(),
    })
    this.#terminal.unicode.register(widths)
    this.#terminal.unicode.activeVersion = widths.version
    for (const addon of [
      this.#fit,
      this.search,
      new WebLinksAddon((_event, address) => visit(address), { urlRegex: webAddress }),
    ])
      this.#terminal.loadAddon(addon)
    this.#terminal.open(this.element)
    this.#endStyles = adoptBlockedStyles(this.element)
    this.#wideOutput = isEmbedded ? new WideOutput(this.#terminal, this.element, () => this.#resize()) : undefined
    scrollByTouch(this.#terminal, this.element)
    this.#terminal.textarea?.setAttribute("aria-label", label)
    this.#terminal.textarea?.setAttribute("aria-description", translateMessage("terminal>hint"))
    this.#terminal.registerLinkProvider({ provideLinks: (row, callback) => callback(this.#linksAt(row - 1)) })
    this.#terminal.attachCustomKeyEventHandler((event) => this.#handlesKey(event))
    this.element.addEventListener("paste", (event) => this.#onPaste(event), { capture: true })
    this.#terminal.onData((data) => session.press(data))
    // xterm returns to the prompt for its own keys, but not for a phone's input field or an inserted command.
    this.#unsubscribe = session.status.subscribe(({ text }, before) => {
      if (text !== before.text) this.#terminal.scrollToBottom()
    })
    this.#sizes.observe(this.element)
    this.#visibility = new IntersectionObserver((entries) => {
      this.#isInView = entries.at(-1)?.isIntersecting ?? false
      this.#resize()
    })
    this.#visibility.observe(this.element)
    this.#endColours = onColoursChange(() => (this.#terminal.options.theme = terminalTheme()))
    this.redraw()
    // xterm needed the document to measure its font. A screen whose tab closes meanwhile is never mounted.
    this.element.remove()
  }

  /** Attaches the screen to a parent element. */
  mount(parent: HTMLElement): void {
    parent.append(this.element)
    // Screen reader mode takes the session while it is on.
    if (!this.#session.isAttached) this.redraw()
    this.#resize()
  }

  focus(): void {
    this.#terminal.focus()
  }

  setFontSize(pixels: number): void {
    this.#terminal.options.fontSize = pixels
    this.#resize()
  }

  /** Writes the session's text again. After a change of font size or visibility, xterm does not follow the output. */
  redraw(): void {
    this.#session.attach({
      columns: this.#terminal.cols,
      rows: this.#terminal.rows,
      write: (data) => this.#terminal.write(data),
    })
  }

  close(): void {
    this.#sizes.disconnect()
    this.#visibility.disconnect()
    this.#endColours()
    this.#endStyles()
    this.#unsubscribe()
    this.#session.detach()
    this.#terminal.dispose()
    this.element.remove()
  }

  /** The text of the whole scrollback, for tests and copying. */
  text(): string {
    const { length } = this.#terminal.buffer.active
    return Array.from({ length }, (_, row) => this.#lineAt(row))
      .filter((line) => line !== undefined)
      .join("\n")
      .trimEnd()
  }

  /** The objects named in recent output, newest first, for selecting them without a pointer. */
  recentObjects(): readonly { readonly name: string; readonly key: string }[] {
    const found = new Map<string, string>()
    const names = this.#page.names()
    for (let row = this.#terminal.buffer.active.length - 1; row >= 0 && found.size < namedMax; row--) {
      const line = this.#lineAt(row)
      if (line === undefined) continue
      for (const { start, end, key } of linksIn((at) => this.#lineAt(at), row, names))
        if (!found.has(key)) found.set(key, line.slice(start, end))
    }
    return Array.from(found, ([key, name]) => ({ key, name }))
  }

  /**
   * Fits the terminal to its element. The line being edited is erased first and redrawn afterwards, because its
   * wrapping depends on the size.
   */
  #resize(): void {
    const size = this.element.isConnected && this.element.clientWidth > 0 ? this.#fit.proposeDimensions() : undefined
    if (!size || Number.isNaN(size.cols)) return
    const columns = this.#wideOutput?.columnsFor(size.cols) ?? size.cols
    // If its height changes before it knows that it is in view, xterm stops following the output.
    const { rows } = this.#isInView ? size : this.#terminal
    if (columns === this.#terminal.cols && rows === this.#terminal.rows) return
    this.#session.resized.before()
    this.#terminal.write("", () => {
      this.#terminal.resize(columns, rows)
      this.#session.resized.after(columns, rows)
      // The element may have returned to its earlier size in the meantime.
      this.#resize()
    })
  }

  /**
   * Handles pastes directly. xterm would also lay the text out in its hidden textarea, which takes seconds for a
   * megabyte.
   */
  #onPaste(event: ClipboardEvent): void {
    event.preventDefault()
    event.stopPropagation()
    this.#terminal.paste((event.clipboardData?.getData("text/plain") ?? "").slice(0, pasteMax.characters + 1))
  }

  /** Whether xterm should handle a key. Otherwise it is left to the browser. */
  #handlesKey(event: KeyboardEvent): boolean {
    if (event.type !== "keydown") return true
    const control = event.ctrlKey || event.metaKey
    const key = event.key.toLowerCase()
    const leaves = this.#leaving
    this.#leaving = key === "escape" || (leaves && key === "shift")
    if (key === "tab" && (leaves || event.shiftKey)) {
      if (!event.shiftKey && this.#page.leave()) event.preventDefault()
      return false
    }
    if (control && key === "f" && !event.altKey) {
      event.preventDefault()
      this.#page.openSearch()
      return false
    }
    if (event.ctrlKey && key === "c" && (event.shiftKey || this.#terminal.hasSelection())) {
      event.preventDefault()
      void tryCopy(this.#terminal.getSelection())
      this.#terminal.clearSelection()
      return false
    }
    // Let the browser paste, which needs no clipboard permission.
    return !(event.ctrlKey && key === "v")
  }

  /** The line that starts in this row, including its wrapped rows; undefined for a continuation row. */
  #lineAt(row: number): string | undefined {
    const { active } = this.#terminal.buffer
    const line = active.getLine(row)
    if (!line || line.isWrapped) return undefined
    let text = line.translateToString(!active.getLine(row + 1)?.isWrapped)
    for (let next = row + 1; active.getLine(next)?.isWrapped; next++)
      text += active.getLine(next)?.translateToString(!active.getLine(next + 1)?.isWrapped) ?? ""
    return text
  }

  #linksAt(row: number): ILink[] {
    const { active } = this.#terminal.buffer
    let first = row
    while (first > 0 && active.getLine(first)?.isWrapped) first--
    const line = this.#lineAt(first) ?? ""
    const lineAt = (at: number): string | undefined => this.#lineAt(at)
    return [
      ...addressesIn(line).map((link) => this.#linkOf(link, first, line, () => this.#page.openUrl(link.key))),
      ...linksIn(lineAt, first, this.#page.names()).map((link) =>
        this.#linkOf(link, first, line, () => this.#page.choose(link.key)),
      ),
      ...gapLinksIn(lineAt, first).map((link) => this.#linkOf(link, first, line, () => visit(manualUrl(link.key)))),
    ]
  }

  #linkOf({ start, end }: Link, first: number, line: string, activate: () => void): ILink {
    const columns = this.#terminal.cols
    const place = (at: number): { readonly x: number; readonly y: number } => {
      const cell = textWidth(line.slice(0, at))
      return { x: (cell % columns) + 1, y: first + 1 + Math.floor(cell / columns) }
    }
    return {
      range: { start: place(start), end: place(end - 1) },
      text: line.slice(start, end),
      activate,
    }
  }
}
