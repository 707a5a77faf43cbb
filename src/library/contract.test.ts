// The published types are written out, so that they import nothing. This file ties them to the schemas that check
// arguments at run time, and to the manual.
import { spawnSync } from "node:child_process"
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { dirname, join, resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { createElement, type FunctionComponent } from "react"
import { renderToString } from "react-dom/server"
import { afterAll, afterEach, beforeAll, expect, expectTypeOf, test, vi } from "vitest"
import type { Shaped } from "../core/base/shape/shape.ts"
import { examplesIn, type Example } from "../dev/testing/guide.ts"
import { declarationsIn } from "../tooling/bundle-scripts.ts"
import type { topologyShape } from "../world/cluster/topology-shape.ts"
import type { FaultSpec } from "../world/scenarios/script/fields.ts"
import type * as Api from "./contract.ts"

/**
 * Flattens intersections, and makes fields required so that a missing optional one is a difference. The schema parses a
 * quantity into a string.
 */
type Fields<T> = [T] extends [object]
  ? { -readonly [Name in keyof T]-?: Fields<Exclude<T[Name], undefined>> }
  : Api.Quantity extends T
    ? string
    : T
/** The schema parses these into other types than a caller writes. */
type Parsed = "duration" | "with"

expectTypeOf<Fields<Omit<Api.ClusterOptions, "download">>>().toEqualTypeOf<Fields<Shaped<typeof topologyShape>>>()
expectTypeOf<Fields<Omit<Api.Fault, Parsed>>>().toEqualTypeOf<Fields<Omit<FaultSpec, Parsed>>>()

const read = (path: string): string => readFileSync(path, "utf8")
const manual = read("docs/reference/library.md")
/** The one shell command, `orrery build`, runs in e2e/package.spec.ts. */
const examples = examplesIn(manual).filter(({ language }) => language !== "console")

/** An example without imports continues the first one, before its cluster is closed. */
function programOf({ language, text }: Example): string {
  if (language === "html") return text.replaceAll(/<\/?script.*>/g, "").replace("/orrery/library/orrery.js", "orrery")
  if (text.startsWith("import ")) return text
  return examples[0]?.text.replace("await cluster.close()", () => text) ?? ""
}

/** The names in the first column of the table under a heading, as a union type. */
function namesUnder(heading: string, page = manual): string {
  const section = page.split("\n## ").find((each) => each.startsWith(`${heading}\n`)) ?? ""
  const cells = section.match(/^\|.*?\|/gm)?.join("") ?? ""
  return [...cells.matchAll(/`(\w+)[`(]/g)].map(([, name]) => `"${name}"`).join(" | ")
}

/** Compiles only if the manual's tables and the types have the same names. */
const tables = `
  import type { Cluster, ClusterOptions, ErrorCode } from "orrery"
  type Difference<A, B> = Exclude<A, B> | Exclude<B, A>
  type None<Names extends never> = Names
  type Options = ${namesUnder("Options")} | ${namesUnder("The cluster", read("docs/reference/scenario-reference.md"))}
  export type Checks = [
    None<Difference<keyof ClusterOptions, Options>>,
    None<Difference<keyof Cluster, "now" | ${namesUnder("Methods")}>>,
    None<Difference<ErrorCode, ${namesUnder("Errors")}>>,
  ]`

const exportsOf = (file: string): string => `export * from "${new URL(file, import.meta.url).href}"\n`

/** A user's project. Its `orrery` package has the published declarations, and runs the sources. */
const projectFiles = {
  "package.json": JSON.stringify({ type: "module" }),
  "tsconfig.json": JSON.stringify({
    compilerOptions: { strict: true, module: "node16", target: "es2022", jsx: "react-jsx", types: [] },
  }),
  "node_modules/orrery/package.json": read("package.json"),
  "node_modules/orrery/lib/cli/orrery.d.ts": declarationsIn("src/library/contract.ts"),
  "node_modules/orrery/lib/cli/react.d.ts": declarationsIn("src/library/react-contract.ts"),
  "node_modules/orrery/lib/cli/embed.d.ts": read("src/worker/protocol/embed.ts"),
  "node_modules/orrery/lib/cli/orrery.js": exportsOf("cluster.ts") + exportsOf("errors.ts"),
  "node_modules/orrery/lib/cli/react.js": exportsOf("react.ts"),
  "options.ts": read("e2e/inputs/library/options.ts.txt"),
  "tables.ts": tables,
  ...Object.fromEntries(examples.map((example, index) => [`example-${index}.tsx`, programOf(example)])),
}

let project: string
let compilation: { readonly status: number | null; readonly stdout: string }

beforeAll(() => {
  // Inside the repository, the project finds React.
  mkdirSync("e2e/output", { recursive: true })
  project = mkdtempSync(resolve("e2e/output/library-"))
  for (const [path, text] of Object.entries(projectFiles)) {
    mkdirSync(dirname(join(project, path)), { recursive: true })
    writeFileSync(join(project, path), text)
  }
  compilation = spawnSync(`"${resolve("node_modules/.bin/tsc")}"`, { cwd: project, shell: true, encoding: "utf8" })
})

afterEach(() => vi.restoreAllMocks())
afterAll(() => rmSync(project, { recursive: true }))

/** Runs a compiled program and renders the components that it exports. Returns what it logs, and their HTML. */
async function outputOf(name: string): Promise<string> {
  const log = vi.spyOn(console, "log").mockReturnValue()
  const url = pathToFileURL(join(project, `${name}.js`)).href
  const components = Object.values((await import(url)) as Record<string, FunctionComponent>)
  return [
    ...log.mock.calls.map((values) => values.join(" ")),
    ...components.map((component) => renderToString(createElement(component))),
  ].join("\n")
}

test("the manual's examples and tables agree with the published types", () => {
  expect(compilation).toMatchObject({ stdout: "", status: 0 })
})

test("options that compile are still checked against each other @slow", async () => {
  await expect(outputOf("options")).rejects.toThrow("options.etcd: 3 members need one control plane node each")
})

/** What each example prints, in the manual's order. */
const outputs = [
  /^$/,
  /^$/,
  /^[\d.]+ ADDED web-/,
  /^200\nhttp:\/\/localhost:4173\/#orrery/,
  /^4$/,
  /^<orrery-cluster load="visible">/,
]

test.each([...examples.keys()])("example %i of the manual runs @medium", async (index) => {
  expect(await outputOf(`example-${index}`)).toMatch(outputs[index] ?? "an entry in the list of outputs")
})
