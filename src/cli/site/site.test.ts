import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { integrityOf, readSite, withBase, withFiles, type SiteFiles } from "../../tooling/site/files.ts"
import { listen } from "./listen.ts"
import { createSiteServer } from "./server.ts"
import { writeSite } from "./write-site.ts"

function release(version: number): SiteFiles {
  const page = Buffer.from(`<script src="./assets/${version}.js"></script>`)
  const script = Buffer.from(`run(${version})`)
  const files = { "index.html": page, "frame.html": page, [`assets/${version}.js`]: script, "sandboxed.js": script }
  return withFiles(new Map([["sw.js", Buffer.from("\ncache()")]]), new Map(Object.entries(files)))
}

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "orrery-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  return directory
}

test("a rebuild replaces the earlier build and keeps the user's files", () => {
  const out = temporaryDirectory()
  mkdirSync(join(out, "assets"))
  writeFileSync(join(out, "assets/mine.js"), "mine")
  writeSite(release(1), out)
  writeSite(release(2), out)
  expect(readSite(out)).toEqual(new Map([...release(2), ["assets/mine.js", Buffer.from("mine")]]))
})

test.each(["index.html", "sw.js", "sandboxed.js", "assets", ".orrery-build.json"])(
  "nothing is written when the user's own %s is in the way",
  (name) => {
    const out = temporaryDirectory()
    writeFileSync(join(out, name), "mine")
    expect(() => writeSite(release(1), out)).toThrow(name)
    expect(readdirSync(out)).toEqual([name])
  },
)

test("a file that was edited after the build is not overwritten", () => {
  const out = temporaryDirectory()
  writeSite(release(1), out)
  writeFileSync(join(out, "index.html"), "edited")
  expect(() => writeSite(release(2), out)).toThrow("index.html")
  expect(String(readSite(out).get("index.html"))).toBe("edited")
})

test("a build without a manifest is recognized by its service worker", () => {
  const out = temporaryDirectory()
  writeSite(release(1), out)
  rmSync(join(out, ".orrery-build.json"))
  writeSite(release(2), out)
  expect(String(readSite(out).get("sandboxed.js"))).toBe("run(2)")
})

test("a base path changes the page and its hash in the service worker", () => {
  const site = withBase(release(1), "/docs/")
  const page = Buffer.from('<script src="/docs/assets/1.js"></script>')
  expect(site.get("index.html")).toEqual(page)
  expect(String(site.get("sw.js"))).toContain(`["index.html","${integrityOf(page)}"]`)
})

test("the server serves only the site, supports revalidation and reports a port in use", async () => {
  const server = createSiteServer(() => release(1))
  onTestFinished(() => server.close().closeAllConnections())
  const options = { host: "127.0.0.1", port: 0, strictPort: true }
  const [url = ""] = await listen(server, options)
  const page = await fetch(`${url}?lesson=first-minutes`)
  expect(page.headers.get("content-type")).toBe("text/html; charset=utf-8")
  expect(await page.text()).toContain("assets/1.js")
  expect((await fetch(url, { headers: { "if-none-match": page.headers.get("etag") ?? "" } })).status).toBe(304)
  expect((await fetch(url, { method: "POST" })).status).toBe(405)
  for (const path of ["assets/", "%", "..%2fpackage.json"]) expect((await fetch(url + path)).status).toBe(404)
  for (const [path, root] of [
    ["nope", "./"],
    ["a/b/nope.html?c/d", "../../"],
  ]) {
    const page = await fetch(url + path, { headers: { accept: "text/html" } })
    expect([page.status, await page.text()]).toEqual([404, expect.stringContaining(`href="${root}manual/index.html"`)])
  }
  const second = createSiteServer(() => release(1))
  await expect(listen(second, { ...options, port: Number(new URL(url).port) })).rejects.toThrow("already in use")
})
