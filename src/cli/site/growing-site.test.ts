import { once } from "node:events"
import { createServer } from "node:http"
import { expect, onTestFinished, test } from "vitest"
import { GrowingSite } from "./growing-site.ts"
import { listen } from "./listen.ts"

const filesOf = (texts: Record<string, string>) =>
  new Map(Object.entries(texts).map(([path, text]) => [path, Buffer.from(text)]))

async function serve() {
  const site = new GrowingSite()
  const server = createServer(site.handle)
  const [url] = await listen(server, { host: "127.0.0.1", port: 0, strictPort: true })
  onTestFinished(() => server.close().closeAllConnections())
  /** Resolves when the server has the request. */
  async function request(path: string, accept = "*/*") {
    const answer = fetch(`${url}${path}`, { headers: { accept } }).then(
      async (response) => `${response.status} ${await response.text()}`,
    )
    await once(server, "request")
    return { answer }
  }
  return { site, request }
}

test("a request waits for its own file, and gets 404 only when the build has ended", async () => {
  const { site, request } = await serve()
  site.showProgress("Building the page")
  const [page, script, missing] = [await request(""), await request("embed.js"), await request("missing.js")]
  site.add(filesOf({ "index.html": "page" }))
  expect(await page.answer).toBe("200 page")
  site.add(filesOf({ "embed.js": "script" }))
  expect(await script.answer).toBe("200 script")
  site.end("built")
  expect(await missing.answer).toMatch(/^404/)
})

test("a browser sees each step, and reloads when its page is built", async () => {
  const { site, request } = await serve()
  site.add(filesOf({ "index.html": "page" }))
  site.showProgress("Reading the course")
  const { answer } = await request("manual/", "text/html")
  site.showProgress("Writing the manual")
  site.add(filesOf({ "manual/index.html": "manual" }))
  expect(await answer).toMatch(/^202 .*already work.*Reading the course.*Writing the manual.*location\.reload/s)
})

test("a browser is not told of a build when the site is up to date", async () => {
  const { site, request } = await serve()
  const { answer } = await request("", "text/html")
  site.add(filesOf({ "index.html": "page" }))
  expect(await answer).toBe("200 page")
})

test("after a failed build, finished files are served and the others say why they are missing", async () => {
  const { site, request } = await serve()
  site.add(filesOf({ "index.html": "page" }))
  site.showProgress("Writing the manual")
  const waiting = await request("manual/", "text/html")
  site.end("failed")
  expect(await waiting.answer).toContain("The build failed")
  expect(await waiting.answer).not.toContain("location.reload")
  expect(await (await request("manual/")).answer).toMatch(/^500 .*The build failed/s)
  expect(await (await request("")).answer).toBe("200 page")
})

test("a tab of an earlier build does not wait for its files", async () => {
  const { site, request } = await serve()
  site.add(filesOf({ "index.html": "page" }))
  expect(await (await request("assets/engine-old.js")).answer).toMatch(/^404/)
})
