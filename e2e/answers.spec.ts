import type { Page } from "@playwright/test"
import { sampleCases } from "../src/dev/testing/sample-cases.ts"
import { answerNames, readAnswer } from "../src/tooling/answers/read.ts"
import { expect, test } from "./support/fixtures.ts"
import { expectAccessible } from "./support/page.ts"
import { timeout } from "./support/timeout.ts"

const results = (page: Page) => page.getByRole("list", { name: "Search results" }).getByRole("link")
const feedback = (page: Page) => page.frameLocator("aside iframe").getByTestId("message")
const expectStage = (page: Page, text: string) =>
  expect(page.locator("aside [role=status]")).toContainText(text, { timeout: timeout(60) })

test("a pasted error leads to a cluster with that error, which the reader repairs @slow", async ({ page }) => {
  await page.goto(`/?page=course&q=${encodeURIComponent('Error: secret "stripe-keys" not found')}`)
  await expect(results(page).first()).toHaveText(/^What does CreateContainerConfigError mean/)
  await results(page).first().click()
  await page.getByRole("button", { name: "Try it" }).first().click()
  await expectStage(page, "Repair it")
  const terminal = page.frameLocator("aside iframe").getByTestId("terminal")
  await expect(terminal).toContainText('secret "db" not found')
  await page.getByRole("button", { name: "Check" }).click()
  await expectStage(page, "Not repaired yet")
  await expect(feedback(page)).toContainText("web")
  await terminal.click()
  await page.keyboard.type("kubectl create secret generic db --from-literal=password=mine\n")
  await expect(terminal).toContainText("secret/db created")
  await expectStage(page, "It works now")

  await page.getByRole("button", { name: "Start again" }).click()
  await expectStage(page, "Repair it")
  await page.getByRole("button", { name: "Apply the fix" }).click()
  await expectStage(page, "It works now")
  await page.goBack()
  await expect(page.getByRole("searchbox")).toHaveValue(/stripe-keys/)
})

test("Check types nothing, and scaling to zero is no repair, even after a real one @slow", async ({ page }) => {
  await page.goto("/answers/pod-pending.html")
  await page.getByRole("button", { name: "Try it" }).first().click()
  await expectStage(page, "Repair it")
  await page.getByRole("button", { name: "Apply the fix" }).click()
  await expectStage(page, "It works now")
  const terminal = page.frameLocator("aside iframe").getByTestId("terminal")
  await terminal.click()
  await page.keyboard.type("kubectl scale deploy/web --replicas=0\n")
  await expect(terminal).toContainText(/web scaled\s*learner@laptop:~\$\s*$/)
  await page.getByRole("button", { name: "Check" }).click()
  await expectStage(page, "Not repaired yet")
  await expect(feedback(page)).toBeVisible()
  await expect(terminal).toContainText(/web scaled\s*learner@laptop:~\$\s*$/)
})

test("the palette and a Pod in the sandbox link to an answer @slow", async ({ page, terminal }) => {
  await terminal.run("kubectl run web --image=nginx:1.72")
  await page.getByTestId("card-pods/default/web").click()
  await expect(page.getByRole("link", { name: /usual causes/ })).toHaveAttribute("href", /^answers\//)
  await page.keyboard.press("Control+k")
  await page.getByTestId("palette-query").fill("exit code 137")
  await expect(results(page).first()).toHaveAttribute("href", /answers\/oomkilled/)
  await page.keyboard.press("ArrowDown")
  await expect(results(page).first()).toBeFocused()
})

test("a pasted message opens its row, or is told that no answer fits @slow", async ({ page }) => {
  await page.goto("/answers/index.html")
  await page.getByRole("searchbox").fill("etcdserver: mvcc: database space exceeded")
  await expect(page.getByRole("status")).toContainText("No answer fits")
  await page
    .getByRole("searchbox")
    .fill("0/3 nodes are available: 3 node(s) didn't have free ports for the requested pod ports")
  await results(page).filter({ hasText: "free ports" }).click()
  await expect(page.locator("tr:target")).toContainText("hostPort")
  await expect(page.locator("tr:target")).toBeInViewport()
})

test("a result opens the step that it names, as a preview until the learner reaches it @slow", async ({ page }) => {
  await page.goto("/?page=course&q=--force-conflicts")
  const result = results(page)
    .filter({ hasText: /Lesson · (Step [2-9]|Summary)/ })
    .first()
  const name = /Step \d|Summary/.exec(await result.innerText())?.[0] ?? ""
  await result.click()
  await expect(page.getByTestId("step-preview").getByRole("heading").first()).toContainText(name, {
    timeout: timeout(60),
  })
  await page.getByTestId("close-preview").click()
  await expect(page.getByTestId("current-step")).toHaveAccessibleName(/^Step 1 of/)
})

for (const address of ["/answers/index.html", "/?page=course"])
  test(`a manifest that is pasted into the search of ${address} is handed over with its lines @slow`, async ({
    page,
    context,
  }) => {
    const manifest = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\n"
    await context.route(/\?page=test$/, (route) => route.fulfill({ contentType: "text/html", body: "" }))
    await page.goto(address)
    await page.getByRole("searchbox").evaluate((field, text) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData("text/plain", text)
      field.dispatchEvent(Object.assign(new Event("paste", { bubbles: true }), { clipboardData }))
    }, manifest)
    await page.getByRole("searchbox").fill(manifest.replaceAll("\n", " "))
    await results(page).first().click()
    await page.waitForURL(/\?page=test$/)
    expect(await page.evaluate(() => sessionStorage.getItem("orrery.pasted-manifest"))).toBe(manifest)
  })

test("an answer loads neither the simulator nor the search until the reader acts @slow", async ({ page }) => {
  const scripts: string[] = []
  page.on("request", (request) => request.url().endsWith(".js") && scripts.push(new URL(request.url()).pathname))
  await page.goto("/answers/crashloopbackoff.html")
  expect(scripts).toEqual(["/manual/manual.js"])
  await expectAccessible(page)
})

test("on a phone, the fix stays in view beside the cluster @slow", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto("/answers/ingress-404.html")
  await page.getByRole("button", { name: "Try it" }).first().click()
  await expect(page.locator("aside ins")).toHaveText("ingressClassName: nginx")
  await expect(page.locator("aside ins")).toBeInViewport()
})

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 360, height: 640 } })

  test("every answer has its picture or a path, and fits a phone @long", async ({ page }) => {
    for (const name of answerNames()) {
      await page.goto(`/answers/${name}.html`)
      const width = await page.evaluate(
        () => document.images[0]?.naturalWidth ?? document.querySelector(".path-mark")?.clientWidth,
      )
      expect(width, name).toBeGreaterThan(0)
      expect(await page.evaluate(() => document.documentElement.scrollWidth), name).toBe(360)
    }
  })
})

// The page's timing differs from that of the headless test of the causes.
for (const name of sampleCases(answerNames(), 3))
  test(`each cause in ${name} shows its evidence in the page, and is repaired @long`, async ({ page }) => {
    test.slow()
    await page.goto(`/answers/${name}.html`)
    const causes = readAnswer(name).sections.filter(({ cause }) => cause)
    for (const [i, { evidence }] of causes.entries()) {
      const output = await page.evaluateHandle(() => {
        const texts: string[] = []
        addEventListener("message", ({ data }) => data.type === "result" && texts.push(data.stdout, data.stderr))
        return texts
      })
      await page.getByRole("button", { name: "Try it" }).nth(i).click()
      await expectStage(page, "Repair it")
      for (const text of evidence) expect.soft((await output.jsonValue()).join("")).toContain(text)
      await page.getByRole("button", { name: "Apply the fix" }).click()
      await expectStage(page, "It works now")
    }
  })
