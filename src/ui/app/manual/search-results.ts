// Shows results below the search field (`search-field.ts`). It is built as search.js, after the sections' text.
import { manualText } from "../../../messages/manual.ts"
import type { ManualSection } from "../../../worker/protocol/manual.ts"
import { element } from "./dom.ts"
import { createSearch, type Found } from "./search.ts"

declare const manualSections: readonly ManualSection[]

const field = document.querySelector<HTMLInputElement>(".search input")
const listbox = document.querySelector<HTMLElement>(".search [role=listbox]")
const summary = document.querySelector(".search [role=status]")
if (field && listbox && summary) showResults(field, listbox, summary)

function showResults(input: HTMLInputElement, list: HTMLElement, status: Element): void {
  const search = createSearch(manualSections)
  let options: readonly HTMLAnchorElement[] = []
  let active = 0

  function activate(index: number): void {
    active = (index + options.length) % options.length
    options.forEach((option, i) => (option.ariaSelected = String(i === active)))
    input.setAttribute("aria-activedescendant", options[active]?.id ?? "")
    options[active]?.scrollIntoView({ block: "nearest" })
  }

  function show(query: string): void {
    options = search(query).map(optionOf)
    list.replaceChildren(...options)
    status.textContent = query.trim() === "" ? "" : manualText.found(options.length)
    input.ariaExpanded = String(options.length > 0)
    activate(0)
  }

  const update = (): void => show(input.value)
  input.addEventListener("input", update)
  input.addEventListener("focus", update)
  input.addEventListener("blur", () => show(""))
  input.addEventListener("keydown", (event) => {
    if (event.key === "Enter") options[active]?.click()
    else if (event.key === "ArrowDown") activate(active + 1)
    else if (event.key === "ArrowUp") activate(active - 1)
    else if (event.key === "Escape") input.blur()
    else return
    event.preventDefault()
  })
  // Keep the focus in the field until the click has opened its result.
  list.parentElement?.addEventListener("mousedown", (event) => event.preventDefault())
  list.addEventListener("click", () => setTimeout(() => input.blur()))
  if (document.activeElement === input) update()
}

function optionOf({ address, page, heading, excerpt }: Found, index: number): HTMLAnchorElement {
  return element(
    "a",
    { href: address, id: `search-result-${index}`, role: "option", tabIndex: -1 },
    element("strong", {}, heading === "" ? page : `${page} › ${heading}`),
    element("span", {}, ...excerpt.map((part, i) => (i % 2 === 1 ? element("mark", {}, part) : part))),
  )
}
