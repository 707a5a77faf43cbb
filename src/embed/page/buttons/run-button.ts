import { hostPage as words } from "../../../messages/embedded.ts"
import type { BlockOutcome } from "../../../worker/protocol/embed-private.ts"
import { hostTheme } from "../../host-theme.ts"
import { outcomeText } from "../outcome.ts"
import { boxOf } from "../reading/code-block.ts"
import type { Action } from "../reading/runnable.ts"
import { styleSheet } from "../styles.ts"
import { addOverlay } from "./overlay.ts"
import { badge, buttonHeight, placeOf } from "./placement.ts"

const sheet = styleSheet(`
:host{display:block;width:0;height:0}
div{--accent:#2f5bd7;--canvas:#fff;--line:#c5ced9;--muted:#4a5563;--failed:#b3261e}
div[data-theme=dark]{--accent:#9db9ff;--canvas:#1b2029;--line:#475262;--muted:#b8c1cd;--failed:#ff9c94}
div{position:absolute;z-index:1;display:flex;justify-content:end;gap:4px;direction:ltr;font:12px/${buttonHeight - 2}px system-ui,sans-serif;letter-spacing:0;text-indent:0;pointer-events:none;-webkit-user-select:none;user-select:none}
div[hidden]{display:none}
button,span:not(:empty){padding:0 8px;border:1px solid var(--line);border-radius:6px;background:var(--canvas);font:inherit;white-space:nowrap;pointer-events:auto}
button{position:relative;flex:none;display:flex;align-items:center;gap:5px;color:var(--accent);font-weight:600;cursor:pointer;scroll-margin-bottom:24px}
button::before{content:"";width:7px;height:8px;background:currentColor;clip-path:polygon(0 0,100% 50%,0 100%);forced-color-adjust:none}
button::after{content:"";position:absolute;inset:-10px -4px 0}
button:hover{border-color:var(--accent);background:var(--accent);color:var(--canvas)}
button:focus-visible{outline:2px solid var(--accent);outline-offset:1px}
span{min-width:0;overflow:hidden;text-overflow:ellipsis;color:var(--muted)}
span[data-outcome=error],:host([inline]) [data-outcome=error]+button{color:var(--failed)}
:host([inline]) button{box-sizing:border-box;width:${badge.width}px;height:${badge.height}px;padding:0 0 0 6px}
:host([inline]) button::before{width:5px;height:6px}
:host([inline]) button::after{inset:-8px -4px}
:host([inline]) span{position:absolute;width:1px;padding:0;opacity:0;pointer-events:none}
@media print{:host{display:none}}`)

/** The Run button of one piece of code, and what it says about the last run. */
export class RunButton {
  readonly #code: Element
  readonly #box: Element
  readonly #host: Element | undefined
  readonly #holder = document.createElement("orrery-run")
  readonly #row = document.createElement("div")
  readonly #status = document.createElement("span")
  readonly #sizes: ResizeObserver
  readonly element = document.createElement("button")

  /** `onMove` is called when the code may have moved within the button's host. */
  constructor(code: Element, onMove: () => void) {
    const isInline = !code.matches("pre")
    this.#code = code
    this.#box = isInline ? code : boxOf(code)
    this.#status.role = "status"
    this.#row.hidden = true
    if (!isInline) this.element.textContent = words.run
    this.#holder.toggleAttribute("inline", isInline)
    this.#row.append(this.#status, this.element)
    const root = this.#holder.attachShadow({ mode: "open" })
    root.adoptedStyleSheets = [sheet]
    root.append(this.#row)
    this.#host = addOverlay(this.#holder, this.#box)
    this.#sizes = new ResizeObserver(onMove)
    for (const each of [code, this.#host ?? code]) this.#sizes.observe(each)
  }

  describe(action: Action): void {
    const [command = ""] = action.type === "block" ? action.commands.join("\n").split("\n") : []
    const address = /^xdg-open (.*)/.exec(command)?.[1]
    const title =
      action.type === "apply" ? words.runManifest : address ? words.open(address) : words.runCommands(command)
    if (title !== this.element.title) this.clear()
    this.element.title = title
    if (this.element.textContent === "") this.element.ariaLabel = address ? title : words.runInline(command)
  }

  /** Whether scrolling this element moves the code, but not the button. */
  isLeftBehindBy(scroller: Node): boolean {
    return scroller.contains(this.#box) && !scroller.contains(this.#host ?? null)
  }

  /** False once the page has moved the code elsewhere. */
  get isAttached(): boolean {
    return this.#box.contains(this.#code) && (this.#host?.parentElement?.contains(this.#code) ?? true)
  }

  /** Measures the page, and returns the function that moves the button. Measuring all buttons first saves layouts. */
  measure(): () => void {
    const place = this.#host && placeOf(this.#code, this.#box, this.#host)
    const { x, y } = this.#holder.getBoundingClientRect()
    const colorScheme = hostTheme(this.#box)
    return () => {
      this.#row.hidden = !place
      if (!place) return
      const { left, right, top } = place
      this.#row.dataset["theme"] = colorScheme
      Object.assign(this.#row.style, {
        colorScheme,
        left: `${left - x}px`,
        top: `${top - y}px`,
        width: `${right - left}px`,
      })
    }
  }

  showWaiting(): void {
    this.#say(words.waiting, "")
  }

  showOutcome(outcome: BlockOutcome | undefined): void {
    this.#say(outcomeText(outcome), outcome?.type ?? "")
  }

  /** Removes the status if it reports this outcome, or any outcome. */
  clear(outcome?: BlockOutcome["type"]): void {
    const shown = this.#status.dataset["outcome"]
    if (shown && shown === (outcome ?? shown)) this.#say("", "")
  }

  remove(): void {
    this.#sizes.disconnect()
    this.#holder.remove()
  }

  #say(text: string, outcome: string): void {
    this.#status.textContent = this.#status.title = text
    this.#status.dataset["outcome"] = outcome
  }
}
