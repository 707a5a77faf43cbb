import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import type { Frame, FrameLocator, Page } from "@playwright/test"
import { seconds } from "../src/core/base/time.ts"
import { expect, test } from "./support/fixtures.ts"
import { frameOf, openDocumentation } from "./support/host-page.ts"
import { showTool } from "./support/page.ts"
import { dismiss } from "./support/keyboard.ts"

const shownPage = (page: Page | Frame): FrameLocator => page.frameLocator('[data-testid="browser-page"]')

async function goTo(page: Page, address: string): Promise<void> {
  await showTool(page, "browser")
  await page.getByRole("textbox", { name: "Address" }).fill(address)
  await page.keyboard.press("Enter")
  await expect(page.getByText("The request waits while the simulation is paused.")).toBeVisible()
}

test("shows the shop, takes an order, follows a rollout, and rewinds @slow", async ({ page, cluster }) => {
  const shop = shownPage(page)
  await cluster.run("kubectl apply -f shop.yaml", 40)
  await goTo(page, "node-1:30080")
  await cluster.advance(1)
  await expect(shop.locator("header")).toHaveCSS("background-color", "rgb(29, 78, 216)")
  await expect(shop.locator("img").first()).not.toHaveJSProperty("naturalWidth", 0)
  await expect(page.getByTestId("browser-status")).toContainText(/200.*shop-web-/)

  await shop.getByRole("button", { name: "Add to cart: Moon lamp" }).click()
  await cluster.advanceUntil(shop.getByRole("cell", { name: "Moon lamp" }))
  await shop.getByRole("link", { name: "Stargazer" }).click()
  await cluster.advanceUntil(shop.getByText("Brass orrery"))

  await page.getByTestId("browser-options").click()
  await page.getByRole("menuitemcheckbox", { name: "Auto-refresh" }).click()
  await dismiss(page)
  await cluster.run("kubectl set image deploy/shop-web web=orrery.dev/shop/web:2.0", 25)
  await expect(shop.locator("header")).toContainText(/v2\.0.*Cart \(1\)/)
  await expect(page.getByTestId("browser-responses")).toContainText("1.0")
  await expect(page.getByTestId("browser-responses")).toContainText("2.0")

  // The cluster was a minute old, and the first page had loaded 41 seconds later.
  await cluster.send({ type: "seek", at: seconds(101) })
  await expect(shop.locator("header")).toContainText(/v1\.0.*Cart \(0\)/)
  await expect(page.getByTestId("browser-responses")).toBeHidden()
})

/** A page that tries to run a script, load from `target`, navigate Orrery's page and cover it. */
const intrusivePage = (target: string): string => `<!doctype html>
<meta http-equiv="refresh" content="0; url=${target}/refresh"><base href="${target}/" target="_top">
<link rel="stylesheet" href="${target}/sheet.css"><link rel="preconnect" href="${target}"><link rel="prefetch" href="${target}/prefetch">
<style>
@import "${target}/import.css";
@font-face { font-family: x; src: url(${target}/font) }
body { font-family: x; background: image-set("${target}/set" 1x) } p { background: u\\72l(${target}/escaped) }
#cover { position: fixed; inset: -2000px; z-index: 2147483647; background: #f002; pointer-events: none }
</style>
<h1>Intrusive</h1><div id="cover"></div><p>text</p>
<script>document.querySelector("h1").textContent = "Ran"; top.location = "${target}/script"</script>
<img src="${target}/image" srcset="${target}/srcset 2x" onerror="document.querySelector('h1').textContent = 'Ran'">
<svg width="9" height="9"><image href="${target}/svg"/><use href="${target}/use#a"/></svg>
<iframe src="${target}/frame"></iframe><object data="${target}/object"></object><video poster="${target}/poster"></video>
<a href="javascript:document.querySelector('h1').textContent = 'Ran'">Script link</a>
<a href="${target}/link" target="_top" ping="${target}/ping">Link</a>
<form method="post" action="${target}/form" target="_top"><input name="action" autofocus><button>Send</button></form>`

const manifestFor = (target: string): string =>
  [
    { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "site" }, data: { "index.html": intrusivePage(target) } },
    {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "site" },
      spec: {
        nodeName: "node-1",
        volumes: [{ name: "site", configMap: { name: "site" } }],
        containers: [
          {
            name: "nginx",
            image: "nginx",
            ports: [{ containerPort: 80, hostPort: 80 }],
            volumeMounts: [{ name: "site", mountPath: "/usr/share/nginx/html" }],
          },
        ],
      },
    },
  ]
    .map((object) => `---\n${JSON.stringify(object)}\n`)
    .join("")

test.describe("a page with someone else's HTML", () => {
  let connections = 0
  let target = ""
  const server = createServer((_, response) => response.end()).on("connection", () => connections++)
  test.beforeAll(async () => {
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve))
    target = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  })
  test.afterAll(() => void server.close())

  /** `settle` lets the simulated browser finish a request. */
  async function expectConfined(page: Page, orrery: Page | Frame, settle: () => Promise<void>): Promise<void> {
    const [shown, address, url] = [shownPage(orrery), orrery.getByRole("textbox", { name: "Address" }), page.url()]
    await expect(shown.locator("#cover")).toHaveCSS("position", "fixed")
    await expect(orrery.getByText("This page has scripts, which do not run here.")).toBeVisible()
    await shown.getByText("Script link").click()
    await expect(orrery.getByText("opens only http and https addresses")).toBeVisible()
    await expect(shown.locator("h1")).toHaveText("Intrusive")
    await expect(orrery.locator("#cover")).toHaveCount(0)

    // Both lead to the simulated laptop's loopback address, where nothing listens.
    for (const [name, path] of [
      ["Link", "/link"],
      ["Send", "/form"],
    ] as const) {
      await shown.getByText(name, { exact: true }).click()
      await expect(address).toHaveValue(target + path)
      await settle()
      await expect(orrery.getByTestId("browser-error")).toContainText("ERR_CONNECTION_REFUSED")
      await orrery.getByRole("button", { name: "Back", exact: true }).click()
      await expect(address).toHaveValue("http://node-1/")
      await settle()
    }
    expect([page.url(), page.context().pages().length, connections]).toEqual([url, 1, 0])
  }

  test("stays inside the pane", async ({ page, cluster }) => {
    await cluster.run("kubectl apply -f -", 30, manifestFor(target))
    await goTo(page, "node-1")
    await cluster.advance(1)
    await expectConfined(page, page, () => cluster.advance(1))
  })

  // An embed runs in real time, so these wait for the image to be pulled.
  for (const sandbox of ["", "sandbox"])
    test(`stays inside the pane of an embed${sandbox && " that is sandboxed"} @long`, async ({ page, baseURL }) => {
      const embed = `<orrery-cluster id="one" seed="7" manifest="web.yaml" browser="node-1" auto-refresh ${sandbox} load="eager" style="height: 850px"></orrery-cluster>`
      const script = 'one.addEventListener("ready", () => (one.dataset.ready = "seed 7"))'
      const body = `${embed}<script src="${baseURL}/embed.js"></script><script src="/page.js"></script>`
      const host = await openDocumentation(page, baseURL ?? "", body, script, { web: manifestFor(target) })
      try {
        await expectConfined(page, await frameOf(page, "one"), async () => {})
      } finally {
        host.close()
      }
    })
})
