import { spawnSync } from "node:child_process"
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join, posix, resolve } from "node:path"
import { afterAll, expect, test } from "vitest"

// A small source tree under the project's lint rules. Each file has something that they must reject or accept.
const tree = mkdtempSync(join(tmpdir(), "orrery-lint-"))
afterAll(() => rmSync(tree, { recursive: true }))
for (const name of [
  ".oxlintrc.json",
  "src/tooling/lint-rules.ts",
  "src/tooling/lint-types.ts",
  "src/tooling/lint-vocabulary.ts",
  "config",
  "package.json",
  "tsconfig.json",
])
  cpSync(name, join(tree, name), { recursive: true })
symlinkSync(resolve("node_modules"), join(tree, "node_modules"), "junction")

function write(path: string, text: string): void {
  mkdirSync(join(tree, dirname(path)), { recursive: true })
  writeFileSync(join(tree, path), text)
}

function run(command: string, args: string[]): string {
  const { stdout, stderr } = spawnSync([join("node_modules/.bin", command), ...args].join(" "), {
    shell: true,
    cwd: tree,
    encoding: "utf8",
  })
  return stdout + stderr
}

const mathematics = ["log", "exp", "pow", "sin", "cos", "tan", "cbrt", "hypot", "log2", "atan2", "tanh"]
const ambient = [
  "Date.now()",
  "new Date()",
  "performance.now()",
  "setTimeout(() => {}, 1)",
  "setInterval(() => {}, 1)",
  "setImmediate(() => {})",
  "queueMicrotask(() => {})",
  "Math.random()",
  "crypto.randomUUID()",
  "Promise.resolve(1)",
  "async () => 1",
  "async function* () {}",
  "import('./other.ts')",
  "new Intl.NumberFormat()",
  '"a".localeCompare("b")',
  '"a".toLocaleUpperCase()',
  "new WeakRef({})",
  "new FinalizationRegistry(() => {})",
  "structuredClone({})",
  "globalThis.Date",
  "2 ** 0.5",
  ...mathematics.map((name) => `Math.${name}(2, 3)`),
]
const allowed = {
  "src/worker/session/pacer.ts": "export const now = () => Date.now() + Math.random()\n",
  "src/core/sim/clock.test.ts": "export const now = () => Date.now() + Math.random()\n",
  "src/core/sim/exact.ts": "export const [a, b] = [2 ** 32, 2n ** 64n]\n",
}

test("lint rejects clocks, randomness and other ambient state below worker/, and nowhere else", () => {
  ambient.forEach((expression, i) =>
    write(`src/core/sim/ambient-${i}.ts`, `export const violation = () => ${expression}\n`),
  )
  write("src/core/sim/statement.ts", "[1].sort()\n")
  write("src/core/sim/variable.ts", "export let count = 0\n")
  for (const [path, text] of Object.entries(allowed)) write(path, text)
  const { diagnostics } = JSON.parse(run("oxlint", ["-f", "json", "src"])) as {
    diagnostics: { filename: string; code: string }[]
  }
  const codes = (path: string) => diagnostics.filter(({ filename }) => filename === path).map(({ code }) => code)

  const missed = ambient.filter(
    (_, i) => !codes(`src/core/sim/ambient-${i}.ts`).some((code) => /no-restricted|orrery/.test(code)),
  )
  expect(missed).toEqual([])
  expect(codes("src/core/sim/statement.ts")).toContain("orrery(only-declarations)")
  expect(codes("src/core/sim/variable.ts")).toContain("orrery(only-declarations)")
  for (const path of Object.keys(allowed)) expect(codes(path)).toEqual([])
})

test("lint lets only a store's own module write to it", () => {
  write(
    "src/ui/stores.ts",
    `import { createStore, other } from "./elsewhere.ts"
    const own = createStore()
    own.setState(1)
    other.setState(2)`,
  )
  const { diagnostics } = JSON.parse(run("oxlint", ["-f", "json", "src/ui/stores.ts"])) as {
    diagnostics: { code: string }[]
  }
  expect(diagnostics.filter(({ code }) => code === "orrery(store-actions)")).toMatchObject([
    { labels: [{ span: { line: 4 } }] },
  ])
})

test("lint rejects a message to a window that may be a tail call", () => {
  write(
    "src/ui/messages.ts",
    `export const arrow = () => parent.postMessage(1, "*")
    export const optional = (frame: HTMLIFrameElement) => { return frame.contentWindow?.postMessage(1, "*") }
    export const statement = (frame: HTMLIFrameElement) => { frame.contentWindow?.postMessage(1, "*") }
    export const toPort = (port: MessagePort) => port.postMessage(1)`,
  )
  const { diagnostics } = JSON.parse(run("oxlint", ["-f", "json", "src/ui/messages.ts"])) as {
    diagnostics: { code: string }[]
  }
  expect(diagnostics.filter(({ code }) => code === "orrery(no-tail-post-message)")).toMatchObject([
    { labels: [{ span: { line: 1 } }] },
    { labels: [{ span: { line: 2 } }] },
  ])
})

test("lint names the standard term for an invented one, except in properties and quoted names", () => {
  write(
    "src/ui/terms.test.ts",
    `// Somebody reads the field \`asker\`.
    export const mendRoutes = (patienceSeconds: number) => ({ asker: patienceSeconds })
    declare const it: { each(rows: number[]): (title: string) => void }
    it.each([1])("runs the cues")`,
  )
  const { diagnostics } = JSON.parse(run("oxlint", ["-f", "json", "src/ui/terms.test.ts"])) as {
    diagnostics: { code: string; message: string }[]
  }
  const found = diagnostics.filter(({ code }) => code === "orrery(standard-terms)").map(({ message }) => message)
  expect(found.toSorted()).toEqual([
    'Instead of "cues", write: timeline step.',
    'Instead of "mend", write: fix, repair or reconcile.',
    'Instead of "patience", write: timeout.',
    'Instead of "somebody", write: the actor\'s name.',
  ])
})

test("the import rules reject upward, sideways, circular and unknown imports, including type imports @slow", () => {
  const imports: [from: string, to: string, ...brokenRules: string[]][] = [
    ["commands/kubectl/get.ts", "kubernetes/etcd/member.ts", "only-apiserver-imports-etcd"],
    ["commands/kubectl/get.ts", "kubernetes/kubelet/kubelet.ts", "clients-use-the-network"],
    ["commands/kubectl/get.ts", "world/cluster/world.ts", "layer-of-commands"],
    ["kubernetes/scheduler/queue.ts", "kubernetes/kubelet/kubelet.ts", "layer-of-scheduler"],
    ["kubernetes/kubelet/kubelet.ts", "kubernetes/kubelet/kubelet-state.ts"],
    ["machine/containers/files/filesystem.ts", "kubernetes/etcd/data-files.ts"],
    ["machine/containers/files/filesystem.ts", "kubernetes/etcd/member.ts", "listed-upward-imports"],
    ["world/cluster/b.ts", "kubernetes/kubelet/kubelet-state.ts", "state-is-private"],
    ["world/cluster/b.ts", "kubernetes/etcd/member.ts"],
    ["world/cluster/b.ts", "elsewhere/a.ts", "known-folders", "layer-of-world"],
    ["world/cluster/b.ts", "core/elsewhere/a.ts", "known-folders"],
    ["worker/history/d.ts", "worker/session/pacer.ts", "layer-of-history"],
    ["ui/c.ts", "worker/protocol/protocol.ts"],
    ["ui/c.ts", "worker/session/pacer.ts", "page-through-worker"],
    ["ui/c.ts", "world/cluster/world.ts", "page-through-worker"],
    ["ui/widgets/e.ts", "ui/app/dock/dock.ts", "layer-of-widgets"],
  ]
  rmSync(join(tree, "src"), { recursive: true, force: true })
  for (const file of imports.flatMap(([from, to]) => [from, to])) {
    const lines = imports
      .filter(([from]) => from === file)
      .map(([, to], i) => `export type { Value as V${i} } from "./${posix.relative(dirname(file), to)}"\n`)
    write(`src/${file}`, `${lines.join("")}export type Value = number\n`)
  }
  write("src/core/sim/a.ts", 'import type { B } from "./b.ts"\nexport type A = B | 1\n')
  write("src/core/sim/b.ts", 'import type { A } from "./a.ts"\nexport type B = A[]\n')

  const args = [resolve("src/tooling/check-imports.ts"), "src"]
  const { stdout, status } = spawnSync(process.execPath, args, { cwd: tree, encoding: "utf8" })
  expect(status).toBe(1)
  const found = stdout.match(/(?<=error ).*/g)
  const expected = imports.flatMap(([from, to, ...rules]) => rules.map((rule) => `${rule}: src/${from} → src/${to}`))
  expect(found?.toSorted()).toEqual(
    [...expected, "no-cycles: src/core/sim/a.ts → src/core/sim/b.ts → src/core/sim/a.ts"].toSorted(),
  )
})
