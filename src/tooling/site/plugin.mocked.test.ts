import type { Connect } from "vite"
import { expect, test, vi } from "vitest"
import { policies, policyTag, whileDeveloping } from "../../worker/protocol/content-policy.ts"
import { noContents } from "./bundle-contents.ts"
import { site } from "./plugin.ts"

vi.mock("./parts.ts", () => ({
  parts: { pages: () => ["embed.html", "rollout/index.html", "lessons/index.html"].map((path) => [path, path]) },
}))

await import("./entry-pages.ts")

const html = '<meta charset="utf-8" /><title>Orrery</title><noscript></noscript>'

function transform(path: string, server?: object): Promise<string> {
  const { handler } = site(noContents()).transformIndexHtml as { handler: (...given: unknown[]) => Promise<string> }
  return handler(html, { path, server })
}

test.each([
  ["/index.html", policies.page],
  ["/frame.html", policies.frame],
])("%s allows inline scripts only in the development server", async (path, policy) => {
  expect(await transform(path)).toContain(policyTag(policy))
  expect(await transform(path, {})).toContain(policyTag(whileDeveloping(policy)))
})

test("another page stays as it is", async () => {
  expect(await transform("/test.html")).toBe(html)
})

test.each([
  ["/embed.html", "embed.html"],
  ["/rollout/", "rollout/index.html"],
  ["/lessons/?from=home", "lessons/index.html"],
  ["/rollout/missing.html", undefined],
  ["/", undefined],
])("the development server answers %s with the generated page %s", async (url, page) => {
  const { promise, resolve } = Promise.withResolvers()
  const use = (serve: Connect.NextHandleFunction) =>
    serve({ url } as never, { setHeader: () => ({ end: resolve }) } as never, resolve)
  const configure = site(noContents()).configureServer as (server: unknown) => void
  configure({ middlewares: { use } })
  expect(await promise).toBe(page)
})
