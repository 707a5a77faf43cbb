import { existsSync, globSync, readFileSync } from "node:fs"
import { expect, test, type Locator, type Page } from "@playwright/test"
import { EngineDriver } from "./support/engine-driver.ts"
import { focusAndPress, pressShortcut } from "./support/keyboard.ts"
import {
  clickControl,
  diagramItem,
  download,
  elapsedSeconds,
  expectAccessible,
  openSubmenuByKeyboard,
  shareLink,
  showView,
} from "./support/page.ts"
import { deployment, service, situations } from "./support/situations.ts"

const view = (page: Page): Locator => page.getByTestId("diagram-view")
const box = (page: Page, prefix: string): Locator => page.locator(`[data-box^="${prefix}"]`)
const show = (page: Page, id: string): Promise<void> => showView(page, id)

/** Checks that the facts are in the rendered text, with nothing hovered or selected, and no text is under 12 px. */
async function expectFacts(within: Locator, ...facts: readonly (string | RegExp)[]): Promise<void> {
  for (const fact of facts) await expect(within).toContainText(fact, { useInnerText: true })
  const smallest = await within.evaluate((root) =>
    Math.min(...[...root.querySelectorAll("*")].map((each) => Number.parseFloat(getComputedStyle(each).fontSize))),
  )
  expect(smallest).toBeGreaterThanOrEqual(12)
}

const expectNoScrolling = (page: Page): Promise<void> => expect(page.getByTestId("overflow-bar")).toHaveCount(0)

/** Runs in the page. Lists the cards that overlap, and the texts that do not fit the place that the layout gave them. */
function renderingFaults(root: Element): readonly string[] {
  const cards = [...root.querySelectorAll<HTMLElement>("[data-card]")]
  const overlapping = cards.filter((card, index) => {
    const a = card.getBoundingClientRect()
    return cards.slice(0, index).some((other) => {
      const b = other.getBoundingClientRect()
      return a.left < b.right - 0.5 && b.left < a.right - 0.5 && a.top < b.bottom - 0.5 && b.top < a.bottom - 0.5
    })
  })
  const clipped = [...root.querySelectorAll(".react-flow__node .truncate")].filter(
    (text) => text.scrollWidth > text.clientWidth,
  )
  return [
    ...overlapping.map((card) => `overlaps: ${card.dataset["card"]}`),
    ...clipped.map((text) => `clipped: ${text.textContent}`),
  ]
}

const expectRenderedAsLaidOut = (page: Page): Promise<void> =>
  expect.poll(() => view(page).evaluate(renderingFaults)).toEqual([])

test("the Cluster view names each fault without scrolling on a small laptop @long", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 700 })
  const cluster = await EngineDriver.open(page)
  const facts = {
    rollout: ["Deployment web", "Rolling out", /old · rev 1\s+1.27\s+2\/2/, /new · rev 2\s+1.28\s+1\/2/],
    wrongSelector: ["Selector app=webapp matches no Pods. Pods have app=web", /\b0 served/],
    missingConfigMap: ['ConfigMap "settings" not found', "No ready endpoints"],
    pendingForCpu: ["No node fits", "3 Insufficient cpu", /4 wanted, 3 ready|3\/4 ready/, "requests cpu 3"],
    sidecar: ["sidecar log-shipper"],
    lostQuorum: ["etcd has lost quorum: 1 of 3 members available, 2 needed", /\b0 lost/],
    deadNode: [/node-2\s+(zone-b\s+)?Unknown/, "machine off", "Eviction at", /3 wanted, 2 ready|2\/3 ready/],
  }
  for (const [index, name] of (Object.keys(facts) as (keyof typeof facts)[]).entries())
    await test.step(name, async () => {
      if (index > 0) await cluster.boot()
      await situations[name](cluster)
      await expectFacts(view(page), ...facts[name])
      await expectNoScrolling(page)
      await expectRenderedAsLaidOut(page)
    })
  await expect(page.locator('[data-from="users"][data-to="services/default/web"]')).toHaveCount(1)
  await expect(page.locator('[data-from="services/default/web"][data-state="active"]')).toHaveCount(2)
  await expect(page.locator('[data-from="services/default/web"][data-state="inactive"]')).toHaveCount(1)
})

test("every view has a text equivalent, works by keyboard and passes axe @slow", async ({ page }) => {
  const cluster = await EngineDriver.open(page, "/?view=pod")
  await expect(view(page)).toHaveAttribute("data-view", "pod")
  await situations.sidecar(cluster)
  const names = {
    cluster: /^Pod web-\S+ in default: Running 2\/2\. On node-\d/,
    application: /^Deployment web in default: 1\/1 ready\. It owns ReplicaSet web-/,
    pod: /^Sidecar container log-shipper: Running.*mounts \/logs: logs/,
    "control-plane": /^etcd.*leader · term \d.*committed \d+/,
    sequence: /Scheduler \(control-plane\) to API server \(control-plane\): POST pods\/binding/,
  }
  for (const [id, name] of Object.entries(names)) {
    await show(page, id)
    await expect(view(page).getByRole("button", { name })).toBeVisible()
    await expectFacts(view(page))
    await expectRenderedAsLaidOut(page)
    await expect(view(page).locator('[data-card][tabindex="0"]')).toHaveCount(1)
    const first = view(page).locator("[data-card]").first()
    await focusAndPress(first, "ArrowRight")
    await expect(first).not.toBeFocused()
    await expect(view(page).locator("[data-card]:focus")).toHaveCount(1)
    await expectAccessible(page)
  }
  await focusAndPress(view(page).getByRole("button", { name: names.sequence }), "Enter")
  await expect.poll(() => elapsedSeconds(page)).toBeLessThan(61)
})

test("a view can be exported, presented, compared with another branch and shared @long", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  await situations.missingConfigMap(cluster)
  const exported = async (format: string): Promise<Buffer> => {
    await openSubmenuByKeyboard(page, "diagram-options", "export")
    return readFileSync(await download(page.getByTestId(`export-${format}`)))
  }
  const lines = String(await exported("svg")).match(/(?<=<text[^>]*>)[^<]*/g)
  expect(lines?.join(" ")).toContain('ConfigMap "settings" not found')
  expect((await exported("png")).toString("ascii", 1, 4)).toBe("PNG")

  await page.getByTestId("diagram-options").click()
  await page.getByTestId("presentation").click()
  await expect(page.getByTestId("play")).toBeHidden()
  await expect.poll(async () => (await view(page).boundingBox())?.width).toBe(1440)
  await show(page, "history")
  const enlargement = (history: HTMLElement): number => history.getBoundingClientRect().width / history.offsetWidth
  await expect.poll(() => page.getByTestId("history-view").evaluate(enlargement)).toBeGreaterThan(1.3)
  await pressShortcut(page, "Escape")
  await expect(page.getByTestId("play")).toBeVisible()

  await show(page, "application")
  await expectFacts(box(page, "configmaps/default/settings"), "does not exist")
  await expect(box(page, "configmaps/default/settings").locator("[data-look]")).toHaveAttribute("data-look", "failed")
  await cluster.send({ type: "fork" })
  await page.getByTestId("side-by-side").click()
  await cluster.run("kubectl create configmap settings")
  await expectFacts(page.getByTestId("branch-current"), "2/2")
  await expectFacts(page.getByTestId("branch-other"), "0/2")
  await expectAccessible(page)

  const link = await shareLink(page)
  await page.goto("about:blank")
  await page.goto(link)
  await expect(view(page)).toHaveAttribute("data-view", "application")
})

test("above 200 Pods the Cluster view draws Pods on a canvas and summarises workloads @slow", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  await cluster.apply(deployment("web", 205, "", "schedulerName: none"), 20)
  await expect(page.getByTestId("pods")).toBeVisible()
  await expectFacts(view(page), /Deployment\s+web\s+0\/205 ready/)
  await expect(page.getByTestId("tray")).toHaveAccessibleName(/205/)
  await focusAndPress(diagramItem(page, "node-1"), "ArrowRight")
  await expect(diagramItem(page, "node-2")).toBeFocused()
})

test("cards stay in place, and the user can pan, zoom and choose what they show @slow", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  await cluster.drawOnlyResults()
  await cluster.apply(deployment("web", 3) + service("web"))
  // A view that has just opened leaves room for one more Pod on each node.
  await show(page, "application")
  await show(page, "cluster")
  await expect(diagramItem(page, "node-1")).toBeInViewport({ ratio: 1 })
  await cluster.waitForFrames(2)
  const places = (): Promise<readonly string[]> =>
    page
      .locator("[data-card]")
      .evaluateAll((cards) =>
        cards.map(
          (card) => `${card.dataset["card"]} ${card.getBoundingClientRect().x} ${card.getBoundingClientRect().y}`,
        ),
      )
  await expect(box(page, "pods/")).toHaveCount(3)
  const before = await places()
  await cluster.run("kubectl scale deployment web --replicas=4")
  await expect(box(page, "pods/")).toHaveCount(4)
  expect(await places()).toEqual(expect.arrayContaining([...before]))

  const node = diagramItem(page, "node-1")
  const opening = await node.boundingBox()
  await node.hover()
  await page.mouse.wheel(0, -300)
  await expect.poll(async () => (await node.boundingBox())?.width).toBeGreaterThan(opening?.width ?? 0)
  await page.getByTestId("fit").click()
  await expect.poll(() => node.boundingBox()).toEqual(opening)

  await clickControl(page, "display")
  const toggle = async (submenu: string, name: string): Promise<void> => {
    await focusAndPress(page.getByTestId(`display-${submenu}`), "ArrowRight")
    await focusAndPress(page.getByRole("menuitemcheckbox", { name }), "Enter")
  }
  await toggle("facts", "IP addresses")
  await expectFacts(box(page, "pods/").first(), /IP\s+10\.244\./)
  await toggle("parts", "Control plane")
  await expect(diagramItem(page, "control-plane/etcd")).toBeHidden()
  await focusAndPress(page.getByRole("menuitemcheckbox", { name: "Whole cluster" }), "Enter")
  await expect(diagramItem(page, "control-plane/etcd")).toBeVisible()
})

test("of many Services only the one in focus has wires, and a Pod's name can be copied @long", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"])
  const cluster = await EngineDriver.open(page)
  await cluster.apply(["web", "cart", "db"].map((name) => deployment(name, 3) + service(name)).join(""))
  await expect(box(page, "pods/")).toHaveCount(9)
  const wires = page.locator('[data-from^="services/"]')
  await expect(wires).toHaveCount(0)
  await diagramItem(page, "services/default/cart").focus()
  await expect(wires).toHaveCount(3)

  await box(page, "pods/default/web-").first().click({ button: "right" })
  await page.getByTestId("copy-name").click()
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/^web-\w+-\w{5}$/)
})

test("on a phone a new Service comes into view @slow", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const cluster = await EngineDriver.open(page)
  await cluster.apply(deployment("web", 9) + deployment("cart", 9))
  await cluster.apply(service("web"))
  await expect(diagramItem(page, "services/default/web")).toBeInViewport({ ratio: 1 })
  await expectRenderedAsLaidOut(page)
})

test("the voting app and Online Boutique fit the pane, with named Pods @long", async ({ page }) => {
  const apps = `${process.env["ORRERY_SHARED"] ?? "../shared"}/manifests/apps`
  test.skip(!existsSync(apps), "needs manifests/apps: set ORRERY_SHARED to the folder that holds manifests/")
  const cluster = await EngineDriver.open(page)
  for (const [files, name, pods] of [
    ["voting-app/*.yaml", "result", 5],
    ["online-boutique/kubernetes-manifests.yaml", "cartservice", 12],
  ] as const) {
    await cluster.boot()
    await cluster.apply(
      globSync(`${apps}/${files}`)
        .map((file) => readFileSync(file, "utf8"))
        .join("\n---\n"),
      60,
    )
    await show(page, "cluster")
    await expect(box(page, "pods/")).toHaveCount(pods)
    await expectFacts(box(page, `pods/default/${name}-`), name)
    await expectNoScrolling(page)
  }
})
