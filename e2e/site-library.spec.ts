// The library in a site that a clone builds. package.spec.ts tests the one that the npm package ships.
import { statSync } from "node:fs"
import { expect, test } from "@playwright/test"
import { libraryExample, libraryOutput } from "./support/library-example.ts"

test("the site's library is minified, and runs the manual's example @slow", async ({ page }) => {
  expect(statSync("e2e/output/site/library/orrery.js").size).toBeLessThan(8e6)
  const body = `<!doctype html><script type="module">${libraryExample("/library/orrery.js")}</script>`
  await page.route("/example.html", (route) => route.fulfill({ body, contentType: "text/html" }))
  const logged = page.waitForEvent("console", { predicate: (message) => message.type() === "log", timeout: 0 })
  await page.goto("/example.html")
  expect((await logged).text()).toMatch(libraryOutput)
})
