import { hostPage as words } from "../../messages/embedded.ts"
import type { BlockOutcome } from "../../worker/protocol/embed-private.ts"
import type { ExtendedCluster } from "../extension.ts"
import { outermostWrapper, precedes } from "./code-block.ts"
import { outcomeText, perform } from "./outcome.ts"
import { readPage, type Action } from "./runnable.ts"
import { styleSheet } from "./styles.ts"

/** A cluster's offer to run the code within the elements that match a selector, or all code if that is "". */
export interface Target {
  readonly cluster: ExtendedCluster
  readonly selector: string
  /** Makes the cluster visible to the reader who pressed this button. */
  reveal(button: Element): void
  /** Called after each reading of the page. */
  onButtons(count: number): void
}

const sheet =
  styleSheet(`:host{display:flex;align-items:center;gap:10px;margin:6px 0 12px;font:13px/18px system-ui,sans-serif;contain:inline-size}
button{padding:4px 14px;border:1px solid;border-radius:6px;font:inherit;font-weight:600;color:inherit;background:none;cursor:pointer}
button:hover{background:#8883}
span{min-width:0;overflow:hidden;white-space:nowrap;text-overflow:ellipsis}
:host([inline]){display:inline;margin:0 0 0 4px;contain:none}:host([inline]) button{padding:0 6px;font-size:11px}
:host([inline]) span{position:absolute;width:1px;height:1px}
@media print{:host,:host([inline]){display:none}}`)

/** Sites that navigate without loading a page replace their content. It is read again this long after a change. */
const rereadMillis = 200

const targets = new Set<Target>()
const holders = new Map<Element, Element>()
let rereadTimer: ReturnType<typeof setTimeout> | undefined
const observer = new MutationObserver((changes) => {
  const touchesCode = (node: Node): boolean =>
    node instanceof Element && (node.matches("pre, code") || node.querySelector("pre, code") !== null)
  if (!changes.some(({ addedNodes, removedNodes }) => [...addedNodes, ...removedNodes].some(touchesCode))) return
  clearTimeout(rereadTimer)
  rereadTimer = setTimeout(updateButtons, rereadMillis)
})

/** Keeps a Run button on each piece of code that the target can run, until the signal aborts. */
export function addRunButtons(target: Target, signal: AbortSignal): void {
  if (signal.aborted) return
  if (document.readyState === "loading")
    return addEventListener("DOMContentLoaded", () => addRunButtons(target, signal), { signal })
  targets.add(target)
  signal.addEventListener("abort", () => {
    targets.delete(target)
    if (targets.size === 0) observer.disconnect()
    updateButtons()
  })
  observer.observe(document.documentElement, { childList: true, subtree: true })
  updateButtons()
}

interface Offer {
  readonly target: Target
  readonly action: Action
}

/** Each runnable piece of code, with the cluster that runs it. */
function readOffers(): ReadonlyMap<Element, Offer> {
  const offers = new Map<Element, Offer[]>()
  const readings = new Map<string | null, ReadonlyMap<Element, Action>>()
  for (const target of [...targets].toSorted((a, b) => (precedes(a.cluster.element, b.cluster.element) ? -1 : 1))) {
    const shell = target.cluster.element.getAttribute("shell")
    const actions = readings.get(shell) ?? readPage(shell)
    readings.set(shell, actions)
    for (const [block, action] of actions)
      if (block.closest(target.selector || "body"))
        offers.set(block, [...(offers.get(block) ?? []), { target, action }])
  }
  return new Map(
    [...offers].flatMap(([block, all]) => {
      const chosen = choose(block, all, [...offers.keys()])
      return chosen ? [[block, chosen] as const] : []
    }),
  )
}

/**
 * A cluster with a selector takes precedence. Among equals, a page either puts each cluster after its code or before
 * it, and the position of the first cluster shows which.
 */
function choose(block: Element, all: readonly Offer[], blocks: readonly Element[]): Offer | undefined {
  const selective = all.filter(({ target }) => target.selector !== "")
  const offers = selective.length > 0 ? selective : all
  const [first] = offers
  if (!first || offers.length === 1) return first
  const isAfterBlock = ({ target }: Offer): boolean => precedes(block, target.cluster.element)
  const clustersFollow = blocks.some(
    (each) => each.closest(first.target.selector || "body") && precedes(each, first.target.cluster.element),
  )
  return (clustersFollow ? offers.find(isAfterBlock) : undefined) ?? offers.findLast((offer) => !isAfterBlock(offer))
}

function updateButtons(): void {
  const offers = readOffers()
  for (const [block, holder] of holders) {
    if (offers.has(block) && holder.isConnected) continue
    holder.remove()
    holders.delete(block)
  }
  for (const [block, { action }] of offers) if (!holders.has(block)) holders.set(block, addButton(block, action))
  for (const target of targets) target.onButtons([...offers.values()].filter((offer) => offer.target === target).length)
}

function addButton(block: Element, action: Action): Element {
  const isInline = !block.matches("pre")
  const holder = document.createElement("orrery-run")
  const button = document.createElement("button")
  const status = document.createElement("span")
  status.role = "status"
  button.textContent = words.run
  button.title = action.type === "apply" ? words.runManifest : words.runCommands
  if (isInline) button.ariaLabel = words.runInline(block.textContent)
  button.onclick = () => void press(block, holder, status)
  holder.toggleAttribute("inline", isInline)
  const root = holder.attachShadow({ mode: "open" })
  root.adoptedStyleSheets = [sheet]
  root.append(button, status)
  ;(isInline ? block : outermostWrapper(block)).after(holder)
  return holder
}

/** Removes what buttons say about the terminal, once it is no longer true. */
export function clearStatuses(outcome: BlockOutcome["type"]): void {
  for (const { shadowRoot } of holders.values()) {
    const status = shadowRoot?.querySelector<HTMLElement>(`[data-outcome=${outcome}]`)
    if (status) status.textContent = status.title = ""
  }
}

/** Reads the block again, because the page may have changed its text. */
async function press(block: Element, holder: Element, status: HTMLElement): Promise<void> {
  const offer = readOffers().get(block)
  if (!offer) return
  clearStatuses("running")
  clearStatuses("inserted")
  status.textContent = words.waiting
  delete status.dataset["outcome"]
  offer.target.reveal(holder)
  const outcome = await perform(offer.target.cluster, offer.action)
  status.textContent = status.title = outcomeText(outcome)
  status.dataset["outcome"] = outcome?.type ?? "abandoned"
}
