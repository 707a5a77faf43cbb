import * as poster from "../../messages/poster.ts"
import { authorText } from "../../core/base/author-text.ts"
import { textOf } from "../frame-address.ts"
import { sketchOf, type Card } from "./sketch.ts"
import { adopt } from "./styles.ts"

const style = `:host{background:var(--canvas)}:host>svg{display:none}
figure,figure *{position:static;width:auto;height:auto;box-sizing:border-box}
figure{position:absolute;display:flex;flex-direction:column;gap:10px;margin:0;padding:12px 16px 64px;pointer-events:none}
figure:has(~iframe.on){display:none}
figure~button:not(.toggle),figure~p{bottom:32px}
figcaption{font-size:14px;font-weight:600;text-align:center}
figure img{flex:1;min-height:0;object-fit:contain}
.rows{flex:1;min-height:0;display:flex;flex-direction:column;justify-content:center;justify-content:safe center;gap:12px;overflow:hidden}
.row{display:flex;justify-content:center;gap:12px}
.card{flex:0 1 190px;min-width:0;padding:6px 10px;border:1px solid var(--line);border-radius:6px;background:var(--surface);white-space:nowrap;overflow:hidden;text-overflow:ellipsis}
.card small{display:block;font-size:11px;opacity:.75}
.pods{display:flex;flex-wrap:wrap;align-content:start;gap:6px;min-height:44px;margin-top:6px}
.pods i{width:32px;height:20px;border:1px solid var(--line);border-left:4px solid var(--accent);border-radius:4px;background:var(--canvas)}
.pods i.other{border-left-color:var(--ready)}`

const defaultNodes = 3

function create(tag: string, className: string, ...children: readonly (Node | string)[]): HTMLElement {
  const element = document.createElement(tag)
  element.className = className
  element.append(...children)
  return element
}

/** Replaces the generic placeholder with a picture of this cluster and its label. */
export function showPlaceholder(element: HTMLElement, signal: AbortSignal): void {
  const root = element.shadowRoot
  if (!root) return
  const figure = create(
    "figure",
    "",
    create("figcaption", "", element.getAttribute("label") ?? (element.hasAttribute("dock") ? poster.title : "")),
  )
  adopt(root, style, signal)
  root.prepend(figure)
  signal.addEventListener("abort", () => figure.remove())
  void pictureOf(element).then((picture) => figure.append(picture))
}

async function pictureOf(element: HTMLElement): Promise<Node | string> {
  const src = element.getAttribute("poster")
  if (src) return Object.assign(new Image(), { loading: "lazy", alt: "", src })
  // Only the engine can tell what these contain.
  if (element.matches("[link], [recording], [lesson], [scenario], [experiment]")) return ""
  const manifest = await textOf(element.getAttribute("manifest") ?? "", authorText).catch(() => "")
  const nodes = Number(element.getAttribute("nodes")) || defaultNodes
  const rows = sketchOf(manifest, nodes, element.getAttribute("show") ?? "")
  const picture = create("div", "rows", ...rows.map((row) => create("div", "row", ...row.map(cardElement))))
  picture.ariaHidden = "true"
  return picture
}

function cardElement({ title, kind, pods }: Card): HTMLElement {
  const card = create("div", "card", create("small", "", kind), create("b", "", title))
  if (kind === "Node")
    card.append(create("div", "pods", ...pods.map((workload) => create("i", workload % 2 ? "other" : ""))))
  return card
}
