import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { chromium, expect, test, type Page } from "@playwright/test"
import { build, preview } from "vite"
import { examText, scenarioOf, takeExam } from "../src/worker/fixtures/exam.ts"
import { playwrightDriver } from "./support/drivers.ts"
import { copySources, install, orrery, shell, withServer } from "./support/installation.ts"
import { libraryExample, libraryOutput } from "./support/library-example.ts"
import { diagramItem } from "./support/page.ts"
import { deployNginx, expectSameHistory } from "./support/smoke.ts"
import { timeout } from "./support/timeout.ts"
import { isSampled } from "./support/sample.ts"

test.describe.configure({ mode: "default" })

let directory: string
let project: string
let installedBytes: number

test.beforeAll(() => {
  test.setTimeout(timeout(300))
  directory = mkdtempSync(join(tmpdir(), "orrery-"))
  const clone = join(directory, "clone")
  copySources(clone)
  symlinkSync(resolve("node_modules"), join(clone, "node_modules"), "junction")
  // The browser tests' build has the same sources, so `npm pack` finds the site up to date and builds only the CLI.
  cpSync("e2e/output/site", join(clone, "lib/site"), { recursive: true })
  project = join(directory, "my project")
  installedBytes = install(project, join(clone, shell(clone, "npm pack --silent").trim()))
  rmSync(clone, { recursive: true })
})

test.afterAll(() => rmSync(directory, { recursive: true }))

test("the installed tarball is under 40 MB, runs with npx and builds a site @long", () => {
  expect(installedBytes).toBeLessThan(40e6)
  expect(shell(project, "npx --offline orrery --help")).toContain("Usage: orrery")
  orrery(project, "build")
  orrery(project, "build", "--base", "/docs/orrery", "--out", "dist")
  expect(readFileSync(join(project, "dist/index.html"), "utf8")).toContain('src="/docs/orrery/assets/')
  // The package does not contain these files, so the CLI derives them.
  for (const path of [
    "course/index.js",
    "editions/tasks-1.js",
    "editions/tasks-2.js",
    "manual/git.html",
    "answers/evicted.html",
    "search-index.js",
    "scenario-archive/experiments/passing-values.js",
    "scenario-archive/no-names.js",
    "sandboxed.js",
    "sandboxed-quickjs.js",
    "sandboxed-schemas.js",
    "library/orrery.d.ts",
  ])
    expect(readFileSync(join(project, "dist", path)).equals(readFileSync(join("e2e/output/site", path)))).toBe(true)
})

test("a program and a result of 0.2.0 work with the installed package @long", () => {
  for (const file of ["library/program.mjs", "results/practice.json"])
    cpSync(join("e2e/compat/0472ffac", file), join(project, file))
  expect(shell(project, "node library/program.mjs")).toBe("ok\n")
  const sheet = orrery(
    project,
    "scenario",
    "grade",
    "practice-a7_pod-pending_rollback",
    "results/practice.json",
    "--json",
  )
  expect(JSON.parse(sheet).results).toMatchObject([{ status: "ok", points: 5 }])
})

for (const [version, commit] of [
  ["0.3.0", "709eb452"],
  ["0.4.0", "03a42e12"],
  ["0.5.0", "dbe7d2bd"],
  ["0.6.0", "2213c825"],
])
  test(`a program of ${version} works with the installed package @slow`, () => {
    cpSync(`e2e/compat/${commit}/library/program.mjs`, join(project, `${commit}.mjs`))
    expect(shell(project, `node ${commit}.mjs`)).toBe("ok\n")
  })

test("the installed package knows which values passed a built-in experiment @long", () => {
  cpSync("e2e/inputs/experiment-grade", join(project, "experiment"), { recursive: true })
  // Without the archive, this neighbour of a passing value would count.
  const file = join(project, "experiment/student.hand-in.json")
  writeFileSync(file, readFileSync(file, "utf8").replaceAll("sleep=10", "sleep=12"))
  expect(() => orrery(project, "grade", file, "--course", "experiment/course", "--json", "--no-cache")).toThrow(
    expect.objectContaining({ status: 1, stdout: expect.stringMatching(/"points": ?0,.*"recordedPoints": ?1/s) }),
  )
})

test("the installed package writes a figure as one file @long", async ({ page }) => {
  orrery(project, "experiment", "preview", resolve("public/rollout/strategy.yaml"), "--out", "figure.html")
  await page.goto(pathToFileURL(join(project, "figure.html")).href)
  await expect(page.getByTestId("scene")).toBeVisible()
  await expect(page.getByTestId("finding")).toContainText("requests fail")
})

if (isSampled(0, 4))
  test("the installed package serves the sandbox, and replays and explains a link from it @long", async ({
    launchOptions,
  }) => {
    const driver = await playwrightDriver(await chromium.launch(launchOptions))
    const link = await withServer(project, ["--port", "0"], (url) => deployNginx(driver, url))
    await expectSameHistory(link, orrery(project, "replay", link))
    expect(orrery(project, "why", link, "nodes/node-1")).toContain("node-1")
  })

if (isSampled(1, 4))
  test("the installed package grades a result in a worker thread @long", () => {
    const result = takeExam(scenarioOf(examText), "a", (cluster) =>
      cluster.enter("sleep 1; kubectl create namespace shop"),
    )
    writeFileSync(join(project, "quiz.yaml"), examText)
    writeFileSync(join(project, "a.json"), JSON.stringify(result))
    expect(orrery(project, "scenario", "grade", "quiz.yaml", "a.json")).toMatch(/a\.json +ok +5\/5/)
  })

if (isSampled(2, 4))
  test("the installed package serves a cluster for kubectl @slow", async () => {
    const output = await withServer(project, ["serve", "--port", "0"], () =>
      orrery(project, "kubectl", "--kubeconfig", "orrery.kubeconfig", "get", "namespaces"),
    )
    expect(output).toContain("kube-system")
  })

test("the installed package shows a served cluster, also after a reload, and says when it stops @long", async ({
  page,
}) => {
  const watchPod = async (url: string): Promise<void> => {
    await page.goto(url)
    await expect(diagramItem(page, "node-1")).toBeVisible()
    orrery(project, "kubectl", "--kubeconfig", "orrery.kubeconfig", "run", "web", "--image", "nginx")
    await expect(page.getByTestId("lines")).toContainText("Pod web is ready")
    await page.reload()
    await expect(diagramItem(page, "pods/default/web")).toBeVisible()
    await expect(page.getByTestId("lines")).toContainText("sent POST /api/v1/namespaces/default/pods")
    await expect(page.getByTestId("timeline")).toBeHidden()
  }
  await withServer(project, ["serve", "--port", "0", "--ui"], watchPod, /http:\S+/)
  await expect(page.getByTestId("disconnected")).toContainText("orrery serve has stopped")
})

if (isSampled(3, 4))
  test("the installed package runs lessons, scenarios and the swarm @slow", () => {
    orrery(project, "lesson", "new", "intro")
    expect(orrery(project, "lesson", "check", "intro", "--seeds", "1")).toContain("✓ solve.txt")
    const scenario = "node_modules/orrery/lessons/scenarios/bad-release"
    expect(orrery(project, "scenario", "run", `${scenario}.yaml`, "--with", `${scenario}.solution.yaml`)).toContain(
      "1 of 1 passed",
    )
    const drill = "node_modules/orrery/lessons/scenarios/no-endpoints.yaml"
    const releasedResult = resolve("e2e/compat/5dc9d231/results/no-endpoints.json")
    expect(orrery(project, "scenario", "grade", drill, releasedResult, "--csv")).toContain(",ok,passed,10,10,")
    expect(orrery(project, "swarm", "--seeds", "1")).toContain("1 of 1 seeds passed")
  })

/** Writes a project of its own inside the installation, with React as the user would have installed it. */
function writeApplication(name: string, files: Readonly<Record<string, string>>): string {
  const root = join(project, name)
  mkdirSync(join(root, "node_modules/@types"), { recursive: true })
  for (const [path, text] of Object.entries(files)) writeFileSync(join(root, path), text)
  for (const dependency of ["react", "react-dom", "scheduler", "csstype", "@types/react"])
    cpSync(resolve("node_modules", dependency), join(root, "node_modules", dependency), { recursive: true })
  cpSync(join(project, "node_modules/orrery"), join(root, "node_modules/orrery"), { recursive: true })
  return root
}

/** Builds an application with Vite's defaults, and serves it during `action`. */
async function withApplication(root: string, action: (url: string) => Promise<void>): Promise<void> {
  const config = { root, configFile: false, logLevel: "error" } as const
  await build(config)
  const server = await preview({ ...config, preview: { host: "127.0.0.1", port: 0 } })
  try {
    await action(server.resolvedUrls?.local[0] ?? "")
  } finally {
    await server.close()
  }
}

async function consoleOutputAt(page: Page, url: string): Promise<string> {
  const logged = page.waitForEvent("console", (message) => message.type() === "log")
  await page.goto(url)
  return (await logged).text()
}

const pageWith = (script: string): string =>
  `<!doctype html><main></main><script type="module" src="${script}"></script>`

test("the installed library prints the same in Node.js, in a bundle and as a module of a built site @long", async ({
  page,
}) => {
  const root = writeApplication("bundled", { "index.html": pageWith("main.mjs"), "main.mjs": libraryExample() })
  orrery(root, "build", "--out", "public/orrery")
  writeFileSync(join(root, "public/plain.html"), pageWith("plain.js"))
  writeFileSync(join(root, "public/plain.js"), libraryExample("./orrery/library/orrery.js"))
  const expected = shell(root, "node main.mjs").trimEnd()
  expect(expected).toMatch(libraryOutput)
  await withApplication(root, async (url) => {
    expect(await consoleOutputAt(page, url)).toBe(expected)
    expect(await consoleOutputAt(page, `${url}plain.html`)).toBe(expected)
  })
})

test("the installed types pass strict checks with node16 and bundler resolution @long", () => {
  const usage = `
    import { createCluster, OrreryError, type Cluster } from "orrery"
    export async function firstPod(cluster: Cluster): Promise<string> {
      // @ts-expect-error: the types must refuse a string as the number of nodes
      await createCluster({ nodes: "3" }).catch((error) => error instanceof OrreryError && error.code === "invalid")
      return (await cluster.waitFor(() => cluster.get("pod", "web"))).metadata.name
    }`
  const component = `
    import { createRef } from "react"
    import { OrreryCluster, type OrreryClusterElement } from "orrery/react"
    const ref = createRef<OrreryClusterElement>()
    export const good = <OrreryCluster site="/" ref={ref} autoRefresh onReady={({ seed }) => ref.current?.seek(seed)} />
    // @ts-expect-error: the types must refuse an unknown value of load
    export const bad = <OrreryCluster site="/" load="soon" />`
  const files = { "package.json": '{"type": "module"}', "a.ts": libraryExample(), "b.ts": usage, "c.tsx": component }
  const root = writeApplication("typed", files)
  const tsc = `"${resolve("node_modules/.bin/tsc")}" --strict --noEmit --target es2022 --jsx react-jsx`
  for (const flags of ["--module node16", "--module esnext --moduleResolution bundler"])
    expect(shell(root, `${tsc} ${flags} a.ts b.ts c.tsx`)).toBe("")
  expect(shell(root, `${tsc} --module node16 --lib es2022 b.ts`)).toBe("")
})

test("the installed React component renders on a server, hydrates, reports events and restarts @long", async ({
  page,
}) => {
  const application = `
    import { createElement as h, StrictMode, useRef, useState } from "react"
    import { OrreryCluster } from "orrery/react"
    function App() {
      const [seed, setSeed] = useState(7)
      const [status, setStatus] = useState("")
      const ref = useRef()
      const onReady = (detail) => setStatus("seed " + detail.seed + " " + typeof ref.current.reset)
      return h("div", null,
        h(OrreryCluster, { site: "/orrery", seed, ref, load: "eager", run: "article", className: "figure", onReady }),
        h("button", { onClick: () => setSeed(8) }, "Next"),
        h("output", null, status))
    }
    export const app = h(StrictMode, null, h(App))`
  const root = writeApplication("react", {
    "app.mjs": application,
    "server.mjs": `import { renderToString as render } from "react-dom/server"
      import { app } from "./app.mjs"
      process.stdout.write(render(app))`,
    "main.mjs": `import { hydrateRoot } from "react-dom/client"
      import { app } from "./app.mjs"
      hydrateRoot(document.querySelector("main"), app)`,
  })
  const html = shell(root, "node server.mjs")
  expect(html).toContain('<orrery-cluster seed="7"')
  writeFileSync(join(root, "index.html"), pageWith("main.mjs").replace("<main>", `<main>${html}`))
  orrery(root, "build", "--out", "public/orrery")
  const errors: Error[] = []
  page.on("pageerror", (error) => errors.push(error))
  await withApplication(root, async (url) => {
    await page.goto(url)
    await expect(page.locator("output")).toHaveText("seed 7 function")
    await page.getByRole("button", { name: "Next" }).click()
    await expect(page.locator("output")).toHaveText("seed 8 function")
    await expect(page.locator("orrery-cluster.figure")).toHaveAttribute("run", "article")
  })
  expect(errors).toEqual([])
})
