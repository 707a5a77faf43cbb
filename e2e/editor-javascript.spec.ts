import { expect, test } from "./support/fixtures.ts"

test("the editor marks a program's syntax error, and only running it loads the interpreter @long", async ({
  page,
  cluster,
  terminal,
}) => {
  const downloads: string[] = []
  page.context().on("request", (request) => downloads.push(request.url()))
  const hasInterpreter = (): boolean => downloads.some((url) => url.endsWith(".wasm"))
  await terminal.run(String.raw`printf 'const os = require("os")\nconsole.log(os.type(), 6 * 7' > main.js`)
  await terminal.submit("vi main.js")
  await cluster.advanceUntil(page.getByTestId("task-save"))
  await expect(page.getByTestId("problems")).toContainText(/Unexpected token.*2/)
  await expect(page.locator(".squiggly-error")).toHaveCount(1)
  await page.getByTestId("task-save").click()
  await terminal.finish()
  expect(hasInterpreter()).toBe(false)

  await terminal.run("echo ')' >> main.js; node main.js")
  await terminal.expectText("Linux 42")
  expect(hasInterpreter()).toBe(true)
})
