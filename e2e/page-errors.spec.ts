import { expect, test } from "./support/fixtures.ts"
import { clickControl, expectAccessible, openMockEngine } from "./support/page.ts"

const aboutTheNetwork = /offline|connection/

test("an exception in the terminal is shown, and harmless errors are not @slow", async ({ page, terminal }) => {
  const notice = page.getByTestId("page-error")
  await page.evaluate(() => {
    reportError(AbortSignal.abort().reason)
    dispatchEvent(new ErrorEvent("error", { message: "ResizeObserver loop completed with undelivered notifications." }))
  })
  await expect(notice).toHaveCount(0)

  await page.evaluate(() => {
    const post = Reflect.get(Worker.prototype, "postMessage") as (this: Worker, message: unknown) => void
    Worker.prototype.postMessage = function (this: Worker, message: unknown) {
      if (JSON.stringify(message).includes("echo boom")) throw new TypeError("<b>broken</b>")
      post.call(this, message)
    }
  })
  await terminal.submit("echo boom")
  await expect(notice).toContainText("TypeError: <b>broken</b>")
  await expect(notice).not.toContainText(aboutTheNetwork)
  await expectAccessible(page)
  await notice.getByRole("button", { name: "Dismiss" }).click()
  await expect(notice).toHaveCount(0)
})

test("a pane whose code throws while it loads shows the exception @slow", async ({ page }) => {
  await page.route(/\/help-[^/]*\.js$/, (route) =>
    route.fulfill({ contentType: "text/javascript", body: 'throw new RangeError("invalid language tag: C")' }),
  )
  await openMockEngine(page)
  await clickControl(page, "menu-help")
  await expect(page.getByTestId("missing")).toContainText("RangeError: invalid language tag: C")
  await expect(page.getByTestId("missing")).not.toContainText(aboutTheNetwork)
})

test("a page whose code cannot be downloaded says so @slow", async ({ page }) => {
  await page.route(/\/assets\/page-[^/]*\.js$/, (route) => route.abort())
  await page.goto("/")
  await expect(page.getByTestId("page-error")).toContainText(aboutTheNetwork)
})
