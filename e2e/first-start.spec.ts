// The site while `npm start` is still building it.
import { createServer } from "node:http"
import { expect, test } from "@playwright/test"
import { GrowingSite } from "../src/cli/site/growing-site.ts"
import { listen } from "../src/cli/site/listen.ts"
import { readSite, withOpeningIndex } from "../src/tooling/site/files.ts"

test("the first lesson works before the rest is built, and the manual opens when it is ready @slow", async ({
  page,
}) => {
  const whole = readSite("e2e/output/site")
  const first = new Map([...whole].filter(([path]) => /^(assets\/|course\/|browser-check)/.test(path)))
    .set("index.html", Buffer.from(withOpeningIndex(String(whole.get("index.html")), {})))
    .set("boot/index.js", Buffer.from('document.currentScript.dataset.json = "{}"'))
  const site = new GrowingSite()
  const server = createServer(site.handle)
  const [url = ""] = await listen(server, { host: "localhost", port: 0, strictPort: true })
  try {
    site.showProgress("Building the page")
    await page.goto(url, { waitUntil: "commit" })
    await expect(page.getByText("Building the page")).toBeVisible()
    site.add(first)
    await page.getByRole("button", { name: "Delete Pod" }).first().click()
    await expect(page.locator("body")).toContainText(/Terminating|Pending|ContainerCreating|Task completed/)

    await page.goto(`${url}manual/cli.html#install`, { waitUntil: "commit" })
    site.showProgress("Writing the manual")
    await expect(page.getByText("Writing the manual")).toBeVisible()
    await expect(page.getByText("Building the page")).toBeHidden()
    site.add(whole)
    await expect(page.locator(":target")).toContainText("Install")
  } finally {
    server.close().closeAllConnections()
  }
})
