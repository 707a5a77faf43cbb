// A page that uses the site's IndexedDB code without a pause, so that it is always left in the middle of a request.
import { readFileSync } from "node:fs"
import { stripTypeScriptTypes } from "node:module"
import { expect } from "@playwright/test"
import type { Driver } from "./drivers.ts"
import { timeout } from "./timeout.ts"
import { listen } from "./watched-site.ts"

export const databaseActivities = ["creating", "reading", "writing"] as const

const page = `<!doctype html><body>Busy
<script type="importmap">{ "imports": { "idb-keyval": "/idb-keyval.js" } }</script>
<script type="module">
  import { createStore, get, set } from "/key-value.js"
  const activity = location.pathname.slice(1)
  onerror = (message) => (window.problem = message)
  if (activity === "next") set("key", 1, createStore(localStorage.database, "s")).then(() => (document.title = "written"))
  else onload = async () => {
    let isBack = false
    onpageshow = ({ persisted }) => (isBack = persisted)
    const create = () => createStore((localStorage.database = crypto.randomUUID()), "s")
    const store = create()
    await get("key", store)
    setTimeout(() => location.assign("/next"), 50)
    while (!isBack) {
      // WebKit may fail a write that it has frozen.
      if (activity === "writing") await set("key", 0, store).catch(() => {})
      else await get("key", activity === "creating" ? create() : store)
    }
    document.title = window.problem ?? "resumed"
  }
</script>`

/** Leaves the page, expects that the next one can write to its database, and that it continues after Back. */
export async function leaveBusyDatabase(driver: Driver, activity: (typeof databaseActivities)[number]): Promise<void> {
  const scripts = new Map([
    ["/key-value.js", stripTypeScriptTypes(readFileSync("src/ui/platform/key-value.ts", "utf8"))],
    ["/idb-keyval.js", readFileSync("node_modules/idb-keyval/dist/index.js", "utf8")],
  ])
  const { server, url } = await listen((request, response) => {
    const script = scripts.get(request.url ?? "")
    response.setHeader("content-type", script ? "text/javascript" : "text/html").end(script ?? page)
  })
  const expectTitle = (title: string): Promise<void> =>
    expect
      .poll(() => driver.evaluate("document.title").catch(String), { message: activity, timeout: timeout(20) })
      .toBe(title)
  try {
    await driver.open(url + activity)
    await expectTitle("written")
    await driver.evaluate("void setTimeout(() => history.back())")
    await expectTitle("resumed")
  } finally {
    server.close().closeAllConnections()
  }
}
