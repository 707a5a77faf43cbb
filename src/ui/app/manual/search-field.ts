import { manualText as text } from "../../../messages/manual.ts"
import { element, loadScript } from "./dom.ts"

/** The search field. Its first focus loads `search-results.ts` with the manual's text. The key `/` focuses it. */
export function searchField(): HTMLElement {
  const input = element("input", {
    type: "search",
    role: "combobox",
    ariaLabel: text.search,
    ariaExpanded: "false",
    placeholder: text.searchHint,
    autocomplete: "off",
    autocapitalize: "off",
    spellcheck: false,
    maxLength: 500,
  })
  const status = element("p", { role: "status" })
  const list = element("div", { id: "search-results", role: "listbox", ariaLabel: text.results })
  input.setAttribute("aria-controls", list.id)
  const load = (): void => void loadScript("search.js").catch(() => (status.textContent = text.searchFailed))
  input.addEventListener("focus", load, { once: true })
  addEventListener("keydown", (event) => {
    if (event.key !== "/" || event.target === input || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    input.select()
  })
  return element("div", { className: "search", role: "search" }, input, element("div", {}, status, list))
}
