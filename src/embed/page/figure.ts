import { resetEvent, type ExtendedCluster } from "../extension.ts"
import { outcomeText, perform } from "./outcome.ts"
import type { Action } from "./reading/runnable.ts"
import { adopt } from "./styles.ts"

const buttonStyle =
  "padding:5px 12px;border:1px solid color-mix(in srgb,var(--text) 30%,var(--canvas));border-radius:6px;background:var(--canvas);color:var(--text);font:600 13px/18px system-ui,sans-serif;cursor:pointer;"

/** The page's rules for its buttons win, unless they only remove the browser's look (`.reset`). */
const style = `:host(:not([hidden])){display:grid;grid-template:minmax(0,1fr) auto/minmax(0,1fr)}
:host>*{grid-area:1/1/2/2}
footer,footer *{position:static;width:auto;height:auto}
:host>footer{grid-area:2/1;display:flex;flex-wrap:wrap;align-items:center;gap:8px;padding:8px;border-top:1px solid var(--line);background:var(--surface)}
:host>footer[hidden]{display:none}
::slotted(button){${buttonStyle}}
.reset::slotted(button:not([class],[style])){${buttonStyle.replaceAll(";", "!important;")}}
::slotted(button:hover){box-shadow:0 0 0 1px var(--accent)}`

const frameStyle = ":host{margin-block:1em!important;border:1px solid var(--line)!important}"

/** Tailwind gives every element `border: 0 solid`. An author who wants no frame writes `border: 0`, which has no style. */
function isFrameReset(element: Element): boolean {
  const { borderTopWidth, borderTopStyle } = getComputedStyle(element)
  return borderTopWidth === "0px" && borderTopStyle === "solid"
}

function looksLikeText(button: Element): boolean {
  const { borderTopWidth, paddingLeft } = getComputedStyle(button)
  return borderTopWidth === "0px" && paddingLeft === "0px"
}

/** Shows the element's children below the diagram, and makes the buttons among them act on the cluster. */
export function addAuthorButtons(cluster: ExtendedCluster, signal: AbortSignal): void {
  const { element } = cluster
  const footer = document.createElement("footer")
  const slot = document.createElement("slot")
  // A figure has no terminal in which a command could fail.
  const error = document.createElement("span")
  error.role = "status"
  footer.append(slot, error)
  const update = (): void => {
    footer.hidden = element.childElementCount === 0 && element.textContent.trim() === ""
    if ([...element.querySelectorAll("button")].some(looksLikeText)) slot.className = "reset"
  }
  slot.addEventListener("slotchange", update)
  if (element.shadowRoot) adopt(element.shadowRoot, isFrameReset(element) ? style + frameStyle : style, signal)
  element.shadowRoot?.append(footer)
  update()
  signal.addEventListener("abort", () => footer.remove())
  const onClick = async ({ target }: Event): Promise<void> => {
    const button = target instanceof Element ? target.closest("[data-run], [data-apply], [data-reset]") : null
    if (!button || button === element || !element.contains(button)) return
    error.textContent = ""
    if (button.hasAttribute("data-reset")) return element.reset()
    const outcome = await perform(cluster, actionOf(button))
    if (outcome?.type === "error") error.textContent = outcomeText(outcome)
  }
  element.addEventListener("click", (event) => void onClick(event), { signal })
  const onReset = (): void => {
    error.textContent = ""
    resetControls(element)
  }
  element.addEventListener(resetEvent, onReset, { signal })
}

/** Like a form's reset, this fires no `change` event, whose listeners would run commands in the new cluster. */
function resetControls(element: Element): void {
  for (const input of element.querySelectorAll("input")) {
    if (input.type === "checkbox" || input.type === "radio") input.checked = input.defaultChecked
    else if (input.value !== input.defaultValue) input.value = input.defaultValue
  }
  for (const field of element.querySelectorAll<HTMLTextAreaElement | HTMLOutputElement>("textarea, output"))
    field.value = field.defaultValue
  for (const option of element.querySelectorAll("option")) option.selected = option.defaultSelected
}

function actionOf(button: Element): Action {
  const manifest = button.getAttribute("data-apply")
  if (manifest !== null) return { type: "apply", manifest }
  return { type: "block", commands: [button.getAttribute("data-run") ?? ""], files: [] }
}
