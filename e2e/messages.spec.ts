// @long
import { globSync, readFileSync } from "node:fs"
import { expect, test, type Page } from "@playwright/test"
import { dismiss } from "./support/keyboard.ts"
import { clickControl, diagramItem, pressIfOffered, showTool } from "./support/page.ts"

/**
 * Text that is deliberately not in the message catalogue: lessons, scenarios, examples, exam curricula and React Flow's
 * credit.
 */
const contentText = [
  "React Flow attribution",
  ...globSync(["lessons/**/*.{md,yaml}", "src/messages/exams.ts"]).map((file) => readFileSync(file, "utf8")),
].join("\n")

/** Elements that hold code or key names, which are the same in every language. */
const codeSelector = "code, pre, kbd, .font-mono, .monaco-editor, .xterm, canvas, script, style"

/** The page's visible and accessible text, except for catalogue messages, cluster data, content files and code. */
async function untranslatedText(page: Page): Promise<readonly string[]> {
  return page.evaluate(
    ([code, content]) => {
      const data =
        `${(window as unknown as { readonly engineData: () => string }).engineData()} ${content.replaceAll(/[*`]/g, "")}`.replaceAll(
          /\s+/g,
          " ",
        )
      const texts: string[] = []
      const isOpenMessage = (text: string): boolean => text.split("⟦").length > text.split("⟧").length
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT)
      for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const element = node instanceof Element ? node : node.parentElement
        if (!element || element.closest(code)) continue
        if (node instanceof Element)
          texts.push(
            ...["title", "aria-label", "placeholder", "alt", "aria-valuetext"].flatMap(
              (name) => node.getAttribute(name) ?? [],
            ),
          )
        // A <wbr> only marks where a text may wrap, so join the text nodes on both sides of it.
        else if (node.previousSibling?.nodeName === "WBR") texts.push(`${texts.pop()}${node.textContent}`)
        // The diagram breaks a long message into lines, so join them until it is complete.
        else if (isOpenMessage(texts.at(-1) ?? "")) texts.push(`${texts.pop()} ${node.textContent}`)
        else texts.push(node.textContent ?? "")
      }
      // The pseudo-locale wraps each catalogue message in ⟦ ⟧. Messages can be nested, so strip them repeatedly.
      const stripMessages = (text: string): string => {
        const rest = text.replaceAll(/⟦[^⟦⟧]*⟧/g, ",")
        return rest === text ? text : stripMessages(rest)
      }
      const parts = texts
        .flatMap((text) =>
          stripMessages(text)
            .replaceAll(/\s+/g, " ")
            .split(/[:,·…] ?/),
        )
        .map((text) => text.trim())
      return [...new Set(parts)].filter(
        (text) => /\p{L}{2}/u.test(text) && !text.startsWith("kubectl ") && !data.includes(text),
      )
    },
    [codeSelector, contentText] as const,
  )
}

test("no text on any screen lies outside the message catalogue", async ({ page }) => {
  await page.goto("/e2e/pages/pseudo-locale.html")
  await diagramItem(page, "node-3").waitFor()
  const found = new Map<string, string>()
  const scan = async (where: string): Promise<void> => {
    for (const text of await untranslatedText(page)) if (!found.has(text)) found.set(text, where)
  }
  const scanPopup = async (testId: string, ...openers: readonly string[]): Promise<void> => {
    for (const opener of openers) await clickControl(page, opener)
    await page.getByTestId(testId).first().waitFor()
    await scan(testId)
    await dismiss(page)
  }
  await page.getByTestId("hint-apply").click()
  await page.getByTestId("following").waitFor()
  await scan("following")
  await pressIfOffered(page.getByTestId("run-on"))
  await scanPopup("help-dialog", "menu-help")
  await scanPopup("menu-help", "help-menu")
  await scanPopup("palette", "menu-palette")
  await scanPopup("fresh-nodes", "fresh-cluster")
  await scanPopup("share-link", "share-open")
  for (const id of ["node-2", "control-plane/etcd", "services/default/nginx"]) {
    await diagramItem(page, id).click()
    await scan(id)
    await page.getByTestId("close-drawer").click()
    await scanPopup("menu", `menu-${id}`)
  }
  for (const tab of ["editor", "browser", "objects", "terminal", "traffic", "outline", "events"] as const) {
    await showTool(page, tab)
    await scan(tab)
  }
  await clickControl(page, "menu-palette")
  await page.getByTestId("palette-show-compare").click()
  await page.getByTestId("tab-compare").waitFor()
  await scan("compare")
  await page.getByTestId("lessons").click()
  await page.getByTestId("lesson-start").waitFor()
  await scan("home")
  for (const place of ["lessons", "practice", "instructors"]) {
    await page.getByTestId(`open-${place}`).click()
    await scan(place)
    await page.getByRole("banner").getByRole("link").first().click()
  }
  await page.getByTestId("lesson-start").click()
  await page.getByTestId("lesson-action").waitFor()
  await scan("lesson")
  expect(Object.fromEntries(found)).toEqual({})
})
