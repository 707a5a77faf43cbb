// Finds the controls of a page, and those that each of them opens, and presses them all.
import type { Page } from "@playwright/test"

export interface Walk {
  /** Controls that are found, but not pressed. */
  readonly isSkipped: (name: string) => boolean
  /** Called after each press. It returns false if the press led elsewhere or to a question, and then undoes that. */
  readonly afterPress: (name: string) => Promise<boolean>
}

const controls = "button, a[href], summary, input[type=checkbox], [role=tab], [role^=menuitem], [role=option]"

/** Runs in the page. Names the controls that can be pressed now, and marks each with its name. */
function markControls(selector: string): readonly string[] {
  const layer = [...document.querySelectorAll("[role=dialog], [role=menu]")].at(-1) ?? document
  for (const marked of document.querySelectorAll("[data-control]")) marked.removeAttribute("data-control")
  return [...layer.querySelectorAll<HTMLElement>(selector)].flatMap((element) => {
    const isOff = element.matches(":disabled, [aria-disabled=true], [target=_blank], [inert] *")
    if (isOff || !element.checkVisibility()) return []
    const label = element.dataset["card"] ?? element.ariaLabel ?? (element.innerText.split("\n")[0] || element.title)
    // Pods of one workload, and times, differ only in their generated parts.
    const words = label.replaceAll(/-\w*\d[\w-]*|\d+:[\d:.]+/g, "").slice(0, 60)
    const role = element.dataset["card"] ? "card" : (element.role ?? element.localName)
    const name = `${role} ${words}`
    element.dataset["control"] = name
    return [name]
  })
}

/** Runs in the page. Clicks a control or, if it needs a key, focuses it. A notice or a card may cover it. */
function clickOrFocus(name: string): "gone" | "clicked" | "menu" | "focused" {
  const control = [...document.querySelectorAll<HTMLElement>("[data-control]")].find(
    ({ dataset }) => dataset["control"] === name,
  )
  if (!control) return "gone"
  control.focus()
  if (control.ariaHasPopup === "menu") return "menu"
  if (control.matches("[role=tab]")) return "focused"
  control.click()
  if (control.dataset["card"]) control.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true }))
  return "clicked"
}

/** Runs in the page. A menu's code may have to load first. */
async function menuOpens(): Promise<void> {
  const isOpening = (): boolean => document.querySelector("[aria-haspopup=menu][aria-expanded=true]") !== null
  for (let frame = 0; !document.querySelector("[role=menu]") && frame < (isOpening() ? 1_200 : 60); frame++)
    await new Promise(requestAnimationFrame)
}

/** These come first, because tabs and rewinds take them away. */
const comesFirst = (name: string): boolean =>
  /^card |^button (Run to the end|Give up|New shell|Terminal options)/.test(name)

/** Returns the names of the controls that were pressed. */
export async function pressEveryControl(page: Page, { isSkipped, afterPress }: Walk): Promise<ReadonlySet<string>> {
  const [found, pressed] = [new Set<string>(), new Set<string>()]
  const shown = (): Promise<readonly string[]> => page.evaluate(markControls, controls)

  const downloads = new Set<unknown>()
  page.on("request", (request) => request.resourceType() === "script" && downloads.add(request))
  page.on("requestfinished", (request) => downloads.delete(request))
  page.on("requestfailed", (request) => downloads.delete(request))

  /** What a control opens may have to be downloaded first. A worker's script is not always reported as finished. */
  async function codeLoads(): Promise<void> {
    for (let frame = 0, idleFrames = 0; idleFrames < 2 && frame < 300; frame++) {
      await page.evaluate(() => new Promise(requestAnimationFrame))
      idleFrames = downloads.size > 0 ? 0 : idleFrames + 1
    }
    downloads.clear()
  }

  async function press(name: string): Promise<boolean> {
    const outcome = await page.evaluate(clickOrFocus, name)
    if (outcome === "gone") return false
    if (outcome !== "clicked") await page.keyboard.press("Enter")
    if (outcome === "menu") await page.evaluate(menuOpens)
    if (!pressed.has(name)) await codeLoads()
    pressed.add(name)
    return afterPress(name)
  }

  /** Brings a control into view, by closing what covers it and pressing what opened it. */
  async function reach(name: string, openers: readonly string[]): Promise<boolean> {
    for (let tries = 0; tries < 3 + openers.length; tries++) {
      const now = await shown()
      if (now.includes(name)) return true
      const opener = openers.findLast((each) => now.includes(each))
      if (opener === undefined) {
        await page.keyboard.press("Escape")
        await afterPress("Escape")
      } else await press(opener)
    }
    return (await shown()).includes(name)
  }

  async function walk(openers: readonly string[]): Promise<void> {
    const names = [...new Set(await shown())].filter((name) => !found.has(name))
    for (const name of names) found.add(name)
    for (const name of names.toSorted((a, b) => Number(comesFirst(b)) - Number(comesFirst(a)))) {
      if (isSkipped(name)) continue
      // A control that is out of reach gets another turn when it appears again.
      if (!(await reach(name, openers))) found.delete(name)
      else if (await press(name)) await walk([...openers, name])
    }
  }

  await walk([])
  return pressed
}
