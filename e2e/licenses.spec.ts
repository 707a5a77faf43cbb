// Checks the licences page against the sources and the built files. It shares no code with the page's generator.
import { once } from "node:events"
import { existsSync, globSync, readdirSync, readFileSync } from "node:fs"
import type { AddressInfo } from "node:net"
import { basename, dirname, extname, join } from "node:path"
import { expect, test } from "@playwright/test"
import { builtinLessons } from "../src/cli/lesson-folders.ts"
import { readCourse } from "../src/cli/site/course.ts"
import { scormPackage } from "../src/cli/site/scorm.ts"
import { createSiteServer } from "../src/cli/site/server.ts"
import { readSite, withBase, type SiteFiles } from "../src/tooling/site/files.ts"
import { timeout } from "./support/timeout.ts"
import { clickControl } from "./support/page.ts"

interface Manifest {
  readonly name: string
  readonly version: string
  readonly dependencies?: Readonly<Record<string, string>>
}

/** Packages that a bundled package depends on, but that no browser build imports. */
const notBundled: readonly string[] = [
  // Imported only for types, or for constants in development builds.
  "monaco-types",
  "vscode-languageserver-protocol",
  "micromark-util-types",
  // Imported only by development builds.
  "debug",
  "dequal",
  // Imported only by js-yaml's command line.
  "argparse",
  // Imported only by a part of use-sidecar that nothing uses.
  "detect-node-es",
  // Declared, but never imported.
  "proxy-disposable",
]

const read = (path: string): string => readFileSync(path, "utf8")
const builtSite = (): SiteFiles => readSite("e2e/output/site")
const manifestOf = (directory: string): Manifest => JSON.parse(read(join(directory, "package.json"))) as Manifest
const titleOf = (directory: string): string => `${manifestOf(directory).name} ${manifestOf(directory).version}`
const withoutSpace = (text: string): string => text.replaceAll(/\s/g, "")

/** The page's sections, by title without the licence's name. Their text has no white space. */
function sectionsOf(site: SiteFiles): ReadonlyMap<string, string> {
  const sections = String(site.get("licenses.html")).matchAll(/<summary>(.*?) \(.*?<\/summary>(.*?)<\/details>/gs)
  const decode = (html: string): string => html.replaceAll(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)))
  return new Map([...sections].map(([, title = "", html = ""]) => [title, withoutSpace(decode(html))]))
}

/** The names of the packages that the site's scripts and style sheets import, other than for types. */
function importedPackages(): readonly string[] {
  const isShipped = (path: string): boolean => !/^src.(cli|dev|tooling)\b|\.test\.|fixtures/.test(path)
  const imports = /^(?:(?:import|export) (?!type )[^"=;]*?from |@?import )"([\w@][^":]*)"|\bimport\("([\w@][^":]*)"\)/gm
  return globSync("src/**/*.{ts,tsx,css}")
    .filter(isShipped)
    .flatMap((path) => [...read(path).matchAll(imports)])
    .flatMap(([, fixed, dynamic]) => /^(@[^/]+\/)?[^/]+/.exec(fixed ?? dynamic ?? "")?.[0] ?? [])
}

/** Finds a package as Node does. */
function locate(name: string, from: string): string {
  const directory = join(from, "node_modules", name)
  if (existsSync(directory)) return directory
  if (from === ".") throw new Error(`${name} is not installed`)
  return locate(name, dirname(from))
}

/** The directories of the imported packages and of everything that they depend on, and the dependencies left out. */
function dependencyTree(): { readonly bundled: readonly string[]; readonly skipped: ReadonlySet<string> } {
  const bundled = new Set(importedPackages().map((name) => locate(name, ".")))
  const skipped = new Set<string>()
  for (const directory of bundled) {
    const { name: dependent, dependencies = {} } = manifestOf(directory)
    if (dependent === "monaco-editor") {
      // Monaco contains copies of these. Its own notices cover marked, and embedded-works.ts lists the others.
      expect(Object.keys(dependencies).toSorted()).toEqual(["@vscode/diff", "dompurify", "marked"])
      continue
    }
    for (const name of Object.keys(dependencies)) {
      if (notBundled.includes(name)) skipped.add(name)
      else if (!name.startsWith("@types/")) bundled.add(locate(name, directory))
    }
  }
  return { bundled: [...bundled], skipped }
}

test("every package that the site imports is listed with its licence and notice files in full @slow", () => {
  const sections = sectionsOf(builtSite())
  const { bundled, skipped } = dependencyTree()
  // The first two are read by the schema generators. The bundlers add helper functions.
  const copied = ["kubernetes-models", "@kubernetes-models/apimachinery", "quickjs-wasi", "vite", "rolldown"]
  const directories = [...bundled, ...copied.map((name) => locate(name, "."))]
  expect(directories.map(titleOf).join()).toMatch(/(?=.*js-yaml)(?=.*tailwindcss)(?=.*prettier)/)
  expect(directories.map(titleOf).filter((title) => !sections.has(title))).toEqual([])
  const omittedFiles = directories.flatMap((directory) =>
    readdirSync(directory)
      .filter((name) => /licen[cs]e|notice|copying/i.test(name))
      .map((name) => join(directory, name))
      .filter((path) => !sections.get(titleOf(directory))?.includes(withoutSpace(read(path)))),
  )
  expect(omittedFiles).toEqual([])
  const isListed = (name: string): boolean => [...sections.keys()].some((title) => title.startsWith(`${name} `))
  expect(
    notBundled.filter((name) => !skipped.has(name) || isListed(name)),
    "stale exceptions",
  ).toEqual([])
})

test("every font and WebAssembly module in the site is covered, as are Kubernetes and Orrery @slow", () => {
  const site = builtSite()
  const sections = sectionsOf(site)
  const coverage: readonly (readonly [file: RegExp, title: string, text: string])[] = [
    [/^inter-/, titleOf("node_modules/@fontsource-variable/inter"), "SIL OPEN FONT LICENSE"],
    [/^jetbrains-mono-/, titleOf("node_modules/@fontsource-variable/jetbrains-mono"), "SIL OPEN FONT LICENSE"],
    [/^codicon-/, "Codicons", "Attribution 4.0 International"],
    [/^quickjs-/, "QuickJS-NG", "Fabrice Bellard"],
    [/^quickjs-/, "wasi-libc", "Rich Felker"],
    [/^(kubernetes-schema|openapi-schemas)-/, "Kubernetes", "The Kubernetes Authors"],
  ]
  const assets = [...site.keys()]
    .filter((path) => path.startsWith("assets/") && ![".js", ".css"].includes(extname(path)))
    .map((path) => basename(path))
  expect(assets.filter((name) => !coverage.some(([file]) => file.test(name)))).toEqual([])
  for (const [, title, text] of coverage) expect(sections.get(title), title).toContain(withoutSpace(text))
  expect(sections.get(`Orrery ${manifestOf(".").version}`)).toContain(withoutSpace(read("LICENSE")))
})

test("a SCORM package contains the licences @slow", async () => {
  const site = builtSite()
  const files = await scormPackage(site, readCourse(builtinLessons), ["zone-loss"])
  expect(files.get("licenses.html")).toBe(site.get("licenses.html"))
  expect(String(files.get("imsmanifest.xml"))).toContain('<file href="licenses.html"/>')
})

test.describe("under a base path", () => {
  test.use({ serviceWorkers: "allow" })

  test("Help opens the licences, also after the server has stopped @long", async ({ page, context }) => {
    const site = withBase(builtSite(), "/docs/orrery/")
    const files = new Map([...site].map(([path, content]) => [`docs/orrery/${path}`, content]))
    const server = createSiteServer(() => files).listen(0, "127.0.0.1")
    await once(server, "listening")
    const base = `http://localhost:${(server.address() as AddressInfo).port}/docs/orrery/`
    try {
      await page.goto(base)
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { timeout: timeout(90) })
    } finally {
      server.close().closeAllConnections()
    }
    await clickControl(page, "menu-help")
    const opened = context.waitForEvent("page")
    await page.getByRole("link", { name: "Licences" }).click()
    const licenses = await opened
    await expect(licenses).toHaveURL(`${base}licenses.html`)
    await licenses.getByText(/^js-yaml /).click()
    await expect(licenses.locator("details[open] pre")).toContainText("Permission is hereby granted")
  })
})
