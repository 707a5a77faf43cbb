// Makes a current browser lack what the oldest supported Safari lacks.
import { readNewerApis } from "../../src/tooling/browser-support/compat-data.ts"
import type { SiteFiles } from "../../src/tooling/site/files.ts"

/** Runs in the browser. It finds every owner first, because an owner such as `Iterator` may be deleted too. */
function deleteApis(paths: readonly string[]): void {
  const members = paths.map((path) => {
    const names = path.split(".")
    const name = names.pop() ?? ""
    return { name, owner: names.reduce<unknown>((parent, key) => Reflect.get(Object(parent), key), globalThis) }
  })
  for (const { owner, name } of members) Reflect.deleteProperty(Object(owner), name)
}

/** Only `strict` directives may precede it, or the script would leave strict mode. */
const withPrelude = (script: Buffer, prelude: string): Buffer =>
  Buffer.from(String(script).replace(/^(?:["']use strict["'];?)?/, (directive) => `${directive};${prelude};`))

/** The files to replace, so that pages, frames and workers delete those APIs before any other code runs. */
export function olderSafariFiles(site: SiteFiles): SiteFiles {
  const lacking = [...readNewerApis().byPath].filter(([, { since }]) => since.has("safari") || since.has("safari_ios"))
  const paths = lacking.map(([path]) => (path === "new Iterator" ? "Iterator" : path))
  const prelude = `(${String(deleteApis)})(${JSON.stringify(paths)})`
  const files = new Map<string, Buffer>()
  for (const [path, content] of site) {
    if (/^(browser-check|embed)\.js$|^assets\/\w+\.worker-/.test(path)) files.set(path, withPrelude(content, prelude))
    // Before Safari 18.4, a query container also contains its descendants with `position: fixed`.
    if (path.endsWith(".css"))
      files.set(path, Buffer.from(String(content).replaceAll(/(?<=[{;])container(-type)?:/g, "contain:layout;$&")))
  }
  return files
}
