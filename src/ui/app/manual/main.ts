// The script of the manual's pages, which can also be read without it. It runs before the first paint, for the theme.
import { manualText } from "../../../messages/manual.ts"
import { copyText } from "../../platform/clipboard.ts"
import { element } from "./dom.ts"
import { addRunButtons } from "./live-examples.ts"
import { searchField } from "./search-field.ts"
import { applyTheme, themeButton } from "./theme.ts"

applyTheme()
addEventListener("DOMContentLoaded", () => {
  document.querySelector("header")?.append(searchField(), themeButton())
  for (const block of document.querySelectorAll(".code"))
    block.prepend(element("div", { className: "buttons" }, copyButton(block.textContent)))
  addRunButtons([...document.querySelectorAll(".code.live")])
  document.querySelector(".pages [aria-current]")?.parentElement?.scrollIntoView({ block: "nearest" })
})

function copyButton(text: string): HTMLButtonElement {
  const button = element("button", { type: "button" }, manualText.copy)
  button.addEventListener(
    "click",
    () =>
      void copyText(text).then(
        () => button.replaceChildren(manualText.copied),
        () => button.replaceChildren(manualText.copyFailed),
      ),
  )
  button.addEventListener("blur", () => button.replaceChildren(manualText.copy))
  return button
}
