import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import type { AllowedUse } from "./allowed-uses.ts"
import { oldestBrowsers } from "./browsers.ts"
import { supportProblems } from "./check.ts"
import { readNewerApis } from "./compat-data.ts"

const apis = readNewerApis()

const problemsIn = (files: Readonly<Record<string, string>>, allowed: readonly AllowedUse[] = []): readonly string[] =>
  supportProblems(
    Object.entries(files).map(([path, text]) => ({ path, text })),
    apis,
    allowed,
  )

test("a problem names the file, the line, the API and the first version of each browser that lacks it", () => {
  expect(problemsIn({ "src/ui/a.ts": "// é\nexport const url: URL | null = URL.parse('x')" })).toEqual([
    "src/ui/a.ts:2: URL.parse needs Chrome 126, Edge 126, Safari 18, Safari on iOS 18",
  ])
})

test.each([
  ["window.URL.canParse(text)", "URL.canParse"],
  ["element?.checkVisibility()", "Element.checkVisibility"],
  ["menu.showPopover()", "HTMLElement.showPopover"],
  ["button.popoverTargetElement = menu", "popoverTargetElement"],
  ["document.startViewTransition(update)", "Document.startViewTransition"],
  ["navigator.storage.estimate()", "StorageManager.estimate"],
  ["navigator.gpu", "Navigator.gpu"],
  ["requestIdleCallback(work)", "requestIdleCallback"],
  ["ownerWindow.requestIdleCallback(work)", "requestIdleCallback"],
  ["scheduler.yield()", "scheduler"],
  ["new URLPattern(path)", "URLPattern"],
  ["new Intl.DurationFormat()", "Intl.DurationFormat"],
  ["new URLSearchParams(location.search).size", "URLSearchParams.size"],
  ["AbortSignal.any([a, b])", "AbortSignal.any"],
  ["Promise.withResolvers<void>()", "Promise.withResolvers"],
  ["Object.groupBy(pods, nodeOf)", "Object.groupBy"],
  ["Array.fromAsync(files)", "Array.fromAsync"],
  ["ready.union(pending)", "Set.union"],
  ["pods.values()\n.map(nameOf)", "Iterator.map"],
  ["text.matchAll(/(a)/g).find(Boolean)", "Iterator.find"],
  ["const letters = /[\\p{L}--[a-z]]/v", "RegExp flag v"],
  ["new RegExp(source, 'gv')", "RegExp flag v"],
  ["/(?i:a)b/.test(text)", "RegExp modifiers"],
  ["/(?<n>a)|(?<n>b)/.test(text)", "RegExp groups with the same name"],
  ["const css = `a{color:light-dark(red,blue)}`", "light-dark()"],
])("rejects %s", (code, api) => {
  expect(problemsIn({ "src/ui/a.ts": code })).toEqual([expect.stringContaining(`${api} needs `)])
})

test.each([
  "[3, 1].toSorted().at(-1); structuredClone(new URL('x')); /(?<=a)b/d",
  "AbortSignal.timeout(1)",
  "// URL.parse(text) is too new\nconst name = 'element.checkVisibility()'",
  "import { navigation } from './navigate.ts'; navigation.getState()",
  "const run = ({ scheduler }) => scheduler.postTask()",
  "class Session { restore(state) {} }",
  "Object.values(pods).map(nameOf)",
  "compileGo('(?i:a)')",
])("accepts %s", (code) => {
  expect(problemsIn({ "src/ui/a.ts": code })).toEqual([])
})

test("a package's own method hides the browser's method of that name only in that package", () => {
  const problems = problemsIn({
    "node_modules/ranges/range.js": "class Range {\n  union(other) {}\n}",
    "node_modules/ranges/use.js": "a.union(b)",
    "node_modules/@scope/sets/index.js": "a.union(b)",
  })
  expect(problems).toEqual([expect.stringContaining("node_modules/@scope/sets/index.js:1: Set.union")])
})

test("an allowed use covers one API in the named files, and must be removed when it is gone", () => {
  const allowed = [{ paths: ["src/ui/idle.ts"], apis: ["requestIdleCallback", "URL.canParse"], why: "It is tested." }]
  const files = { "src/ui/idle.ts": "requestIdleCallback(URL.parse)", "src/ui/other.ts": "requestIdleCallback(work)" }
  expect(problemsIn(files, allowed)).toEqual([
    expect.stringContaining("src/ui/idle.ts:1: URL.parse"),
    expect.stringContaining("src/ui/other.ts:1: requestIdleCallback"),
    expect.stringContaining("remove URL.canParse"),
  ])
})

test("the message for an old browser states the versions that the build checks", () => {
  const script = readFileSync("public/browser-check.js", "utf8")
  const { chrome, edge, firefox, safari } = oldestBrowsers
  for (const { title, version } of [chrome, edge, firefox, safari]) expect(script).toContain(`${title} ${version}`)
})
