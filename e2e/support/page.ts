// Locators, actions and checks for the diagram, the menus and the timeline.
import { readdirSync, readFileSync } from "node:fs"
import AxeBuilder from "@axe-core/playwright"
import { expect, type FrameLocator, type Locator, type Page } from "@playwright/test"
import type { Tab } from "../../src/ui/view-state/panes.ts"
import type { EngineDriver } from "./engine-driver.ts"
import { expectFocusIn, flushFocusChanges, focusAndPress, press, pressShortcut } from "./keyboard.ts"
import { isLongRun } from "./sample.ts"

/** A focusable item of the diagram, such as "node-1", "control-plane/etcd" or "pods/default/web". */
export const diagramItem = (page: Page, id: string): Locator => page.getByTestId(`card-${id}`)

/** Matches a machine's item only while its Node has this status. */
export const nodeWithStatus = (page: Page, name: string, status: "Ready" | "Unknown"): Locator =>
  diagramItem(page, name).and(page.getByRole("button", { name: `Node status: ${status}` }))

/**
 * Opens the page with a mock engine that returns fixed data (`e2e/pages/mock-engine/`), for checks that need no cluster.
 * The "time" variant can seek and branch, and "traffic" has simulated users.
 */
export async function openMockEngine(page: Page, variant: "static" | "time" | "traffic" = "static"): Promise<void> {
  await page.goto(`/e2e/pages/mock-engine.html?${variant}`)
  await diagramItem(page, "node-6").waitFor()
}

/** A URL pattern for the script that contains `text`, because chunk names are not unique. */
export function chunkContaining(text: string): string {
  const assets = "e2e/output/site/assets"
  const chunk = readdirSync(assets).find(
    (name) => name.endsWith(".js") && readFileSync(`${assets}/${name}`).includes(text),
  )
  if (!chunk) throw new Error(`No script in ${assets} contains ${text}`)
  return `**/${chunk}`
}

/** Delays the matching requests until the returned function is called. */
export async function holdRequests(page: Page, url: string | RegExp): Promise<() => void> {
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.route(url, (route) => released.then(() => route.continue()))
  return release
}

/** Waits until fonts have loaded, animations have ended and the canvas has stopped changing. */
export async function waitForStableRendering(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const readCanvas = (): string | undefined =>
      document.querySelector<HTMLCanvasElement>("[data-testid=overlay]")?.toDataURL()
    // Requests travel for as long as there is traffic.
    const isRequest = ({ effect }: Animation): boolean =>
      effect instanceof KeyframeEffect && effect.target?.matches(".request-dot") === true
    const isAnimating = (): boolean =>
      document.getAnimations().some((animation) => animation.playState === "running" && !isRequest(animation))
    await document.fonts.ready
    let previous: string | undefined
    for (let current = readCanvas(); current !== previous || isAnimating(); current = readCanvas()) {
      previous = current
      await new Promise(requestAnimationFrame)
    }
  })
}

/** In a long run, saves a screenshot in `e2e/output/pictures/` for visual review. */
export async function savePicture(page: Page, name: string): Promise<void> {
  if (isLongRun) await page.screenshot({ path: `e2e/output/pictures/${name}.png` })
}

/** Checks the page with axe. */
export async function expectAccessible(page: Page, ...disabledRules: readonly string[]): Promise<void> {
  // Text that is fading in has too little contrast.
  await page.evaluate(async () => {
    const finite = document.getAnimations().filter(({ effect }) => effect?.getComputedTiming().endTime !== Infinity)
    for (const animation of finite) animation.finish()
  })
  const { violations } = await new AxeBuilder({ page })
    // Legacy mode runs inside the page, which is enough because it has no frames.
    .setLegacyMode()
    // The passing results would be a megabyte.
    .options({ resultTypes: ["violations"] })
    .disableRules([...disabledRules])
    .analyze()
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`)).toEqual([])
}

/** Checks the page with axe, both normally and in forced-colors mode. */
export async function expectAccessibleWithForcedColors(page: Page): Promise<void> {
  await expectAccessible(page)
  await page.emulateMedia({ forcedColors: "active" })
  await expectAccessible(page)
  await page.emulateMedia({ forcedColors: "none" })
}

export async function expectNoHorizontalOverflow(page: Page): Promise<void> {
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
}

/** Runs an action, such as "host/crash", from a diagram item's context menu. */
export async function chooseAction(page: Page, id: string, action: string): Promise<void> {
  await diagramItem(page, id).click({ button: "right" })
  await page.getByTestId(`action-${action}`).click()
}

/** Opens a diagram item's menu with the M key. */
export async function openMenuByKeyboard(page: Page, id: string): Promise<void> {
  await focusAndPress(diagramItem(page, id), "m")
  await expectFocusIn(page.getByRole("menu"))
}

/** Opens the command palette and types a query. Returns the query field. */
export async function searchPalette(page: Page, query: string): Promise<Locator> {
  await pressShortcut(page, "Control+k")
  const field = page.getByTestId("palette-query")
  await field.fill(query)
  return field
}

/** Runs the first command that the palette finds for a query. */
export async function runFromPalette(page: Page, query: string): Promise<void> {
  await press(await searchPalette(page, query), "Enter")
}

/** The items of each menu and submenu. */
const menus = {
  "main-menu": /^(clusters|(site|theme|instructor|tools|help)-menu|menu-(share|palette))$/,
  "site-menu": /^go-(course|answers|test|sandbox|manual)$/,
  "tools-menu": /^menu-(terminal|editor|browser|details|objects|events|traffic|compare|outline|timeline)$/,
  "help-menu": /^menu-(help|glossary|manual|report)$/,
  clusters: /^fresh-cluster$/,
  "theme-menu": /^theme-(light|dark|system)$/,
  "instructor-menu": /^menu-(faults|instructors)$/,
  "step-menu": /^(do-step|leave-out|previous-step|restart-step|restart-lesson|checkpoints)$/,
  "diagram-options": /^(views|display)$/,
  views: /^choose-view-/,
  display: /^(knowledge-menu|display-namespaces|display-messages)$/,
  examples: /^(example-(web|shop)$|examples-)/,
  "examples-pods": /^example-bad-image$/,
  "examples-configuration": /^example-config-map/,
  "examples-advanced": /^(operator|experiment)-example$/,
  "knowledge-menu": /^knowledge-[A-Z]/,
  "speed-menu": /^(speed-(1\/10|1|5|20|100)×|other-speeds|time-menu)$/,
  "other-speeds": /^speed-\d/,
  "history-menu": /^past-/,
  "time-menu": /^(previous-interesting|step|skip-quiet|follow|slower|faster)$/,
  "terminal-options": /^more-shells$/,
  "file-menu": /^file-(new|open|save|download)/,
}

/** Clicks a control by its test id, first opening the menus that hold it, if any. */
export async function clickControl(page: Page | FrameLocator, testId: string): Promise<void> {
  const menu = Object.entries(menus).find(([, items]) => items.test(testId))?.[0]
  if (menu !== undefined) await clickControl(page, menu)
  const control = page.getByTestId(testId)
  // A submenu that the pointer opened would close when the pointer jumps into it, instead of moving there.
  const isSubmenu = menu !== undefined && Object.hasOwn(menus, testId)
  if (isSubmenu) await focusAndPress(control, "ArrowRight")
  else await control.click()
  await flushFocusChanges(control.page())
}

/** Presses a button that the running simulation can remove at any moment. Returns whether it was still there. */
export function pressIfOffered(control: Locator): Promise<boolean> {
  return control.evaluateAll(([button]: HTMLElement[]) => {
    button?.click()
    return button !== undefined
  })
}

export async function openSubmenuByKeyboard(page: Page, menu: string, submenu: string): Promise<void> {
  await focusAndPress(page.getByTestId(menu), "Enter")
  await focusAndPress(page.getByTestId(submenu), "ArrowRight")
  await expectFocusIn(page.getByRole("menu").nth(1))
}

/** Shows a tool by its tab, or from the main menu if it has none. */
export async function showTool(page: Page, tool: Tab): Promise<void> {
  const tab = page.getByTestId(`tab-${tool}`)
  if (await tab.isVisible()) await tab.click()
  else await clickControl(page, `menu-${tool}`)
}

/** Shows a view by its tab, or from the diagram's menu if it has none. */
export async function showView(page: Page, view: string): Promise<void> {
  const hasTab = await page.getByTestId(`view-${view}`).isVisible()
  await clickControl(page, hasTab ? `view-${view}` : `choose-view-${view}`)
}

/** Clicks a control and returns the path of the file that it downloads. */
export async function download(control: Locator): Promise<string> {
  const [file] = await Promise.all([control.page().waitForEvent("download"), control.click()])
  return file.path()
}

export const downloadText = async (control: Locator): Promise<string> => readFileSync(await download(control), "utf8")

/** Chooses a speed, such as "20×". */
export async function setSpeed(page: Page, speed: string): Promise<void> {
  await clickControl(page, `speed-${speed}`)
  await expect(page.getByTestId("speed")).toHaveText(speed)
}

/** The simulated time that the timeline shows, in seconds. */
export async function elapsedSeconds(page: Page): Promise<number> {
  // Its title has the exact time while the cluster is paused.
  const time = await page.getByTestId("elapsed").evaluate((clock: HTMLElement) => clock.title || clock.innerText)
  return secondsSinceStart(time)
}

/** A cluster's clock starts at noon. */
const secondsSinceStart = (time: string): number =>
  time.split(":").reduce((sum, part) => sum * 60 + Number(part), 0) - 12 * 3_600

/** The simulated time, in seconds, of the last event log entry of this type that mentions `name`. */
export async function eventSeconds(page: Page, type: string, name: string): Promise<number> {
  await showTool(page, "events")
  const entry = page.locator(`[data-say="${type}"]`, { hasText: name }).last()
  await expect(entry).toBeVisible()
  return secondsSinceStart((await entry.locator("span").first().textContent()) ?? "")
}

/** How full a node's heartbeat ring is, from 0 to 1. */
export async function heartbeatRing(page: Page, name: string): Promise<number> {
  return Number.parseFloat((await page.getByTestId(`ring-${name}`).getAttribute("stroke-dasharray")) ?? "") / 100
}

/** Share is in the header where that has room for it, and otherwise in the main menu. */
export async function openShare(page: Page): Promise<void> {
  await page.getByTestId("main-menu").waitFor()
  await clickControl(page, (await page.getByTestId("share-open").isVisible()) ? "share-open" : "menu-share")
}

/** Opens the Share dialog and returns the link to the cluster. */
export async function shareLink(page: Page): Promise<string> {
  await openShare(page)
  await page.getByTestId("share").waitFor()
  for (const choice of await page.getByTestId("share-cluster").all()) await choice.check()
  await expect(page.getByTestId("share-link")).toHaveValue(/#orrery/)
  return page.getByTestId("share-link").inputValue()
}

/** Applies the example that an empty diagram offers, and advances until its three Pods are ready. */
export async function applyFirstExample(cluster: EngineDriver): Promise<void> {
  const { page } = cluster
  await page.getByTestId("hint-apply").click()
  // The hint disappears once the engine has received the command.
  await expect(page.getByTestId("hint")).toBeHidden()
  await cluster.advance(30)
  await expect(page.getByText(/3 wanted, 3 ready|3\/3 ready/).first()).toBeVisible()
}
