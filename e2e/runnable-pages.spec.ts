import { readFileSync } from "node:fs"
import { expect, test, type FrameLocator, type Locator, type Page } from "@playwright/test"
import type { OrreryCluster } from "../src/worker/protocol/embed.ts"
import { skipSlowMotion } from "./support/engine-driver.ts"
import { frameOf, manifest, openDocumentation, podsIn } from "./support/host-page.ts"
import { layoutOf, press, reachableIn, runControl } from "./support/run-buttons.ts"

const article = readFileSync(new URL("support/runnable-page.html", import.meta.url), "utf8")
const scriptTag = (orrery = "", more = ""): string =>
  `<script src="${orrery}/embed.js" data-dock data-shell="inline" data-url-map="https://examples.invalid/files/=/" ${more}></script>`
const recordEvents =
  'for (const type of ["ready", "failed"]) addEventListener(type, ({ target, detail }) => target.setAttribute("data-" + type, detail.message ?? "seed " + detail.seed), true)'

const frameIn = (page: Page): FrameLocator => page.locator("orrery-cluster iframe").contentFrame()
const terminalOf = (page: Page): Locator => frameIn(page).locator(".xterm-rows")

test.beforeEach(({ page }) => skipSlowMotion(page))

test("one script tag runs a page's commands in a docked cluster @slow", async ({ page, baseURL }) => {
  const server = await openDocumentation(page, baseURL ?? "", scriptTag(baseURL) + article)
  await expect(page.locator("orrery-run")).toHaveCount(9)
  await expect(runControl(page, "elsewhere")).toHaveCount(0)
  await press(page, "examples.invalid")
  await expect(terminalOf(page)).toContainText("deployment.apps/nginx created")
  await press(page, "create -f web.yaml")
  // The page's web.yaml replaces the laptop's example of that name.
  await expect(terminalOf(page)).toContainText(/configmap\/colour created.*configmap\/size created/)
  await page
    .locator("orrery-cluster")
    .evaluate((cluster: OrreryCluster) => cluster.run("kubectl apply -f https://elsewhere.invalid/db.yaml"))
  await expect(terminalOf(page)).toContainText("this page does not provide that address")
  expect(await page.evaluate(() => sessionStorage.length + localStorage.length)).toBe(0)
  server.close()
})

test("on a phone, an inline button covers no text, and long lines wrap again after a table @slow", async ({
  page,
  baseURL,
}) => {
  await page.setViewportSize({ width: 390, height: 800 })
  const server = await openDocumentation(page, baseURL ?? "", scriptTag(baseURL) + article)
  const button = await runControl(page, "rollout status").getByRole("button").boundingBox()
  const code = page.locator("p > code", { hasText: "rollout status" })
  const top = await code.evaluate((each) => [...each.getClientRects()].at(-1)?.top ?? 0)
  expect(button?.y).toBeGreaterThanOrEqual(top - 8)
  expect((button?.y ?? 0) + (button?.height ?? 0)).toBeLessThanOrEqual(top + 4)

  await press(page, "examples.invalid")
  const run = (line: string) =>
    page.locator("orrery-cluster").evaluate((cluster: OrreryCluster, command) => cluster.run(command), line)
  const hiddenWidth = () =>
    frameIn(page)
      .locator(".terminal-wide")
      .evaluate((each) => each.scrollWidth - each.clientWidth)
  await run("kubectl get nodes -o wide")
  await expect.poll(hiddenWidth).toBeGreaterThan(390)
  await run("kubectl rollout status deployment/nginx")
  await expect.poll(hiddenWidth).toBe(0)
  server.close()
})

test("each embed of a page has its own heading @slow", async ({ page, baseURL }) => {
  const embeds =
    '<orrery-cluster load="eager" label="A rollout"></orrery-cluster><orrery-cluster load="eager"></orrery-cluster>'
  const server = await openDocumentation(page, baseURL ?? "", `<script src="${baseURL}/embed.js"></script>${embeds}`)
  for (const [i, name] of ["Orrery A rollout", "Orrery 2"].entries())
    await expect(page.locator("orrery-cluster iframe").nth(i).contentFrame().locator("h1")).toHaveAccessibleName(name)
  server.close()
})

test("buttons change neither markup nor layout, and the dock leaves pinned navigation usable @slow", async ({
  page,
  baseURL,
}) => {
  const links = Array.from({ length: 60 }, (_, i) => `<a href="#${i}">Topic ${i}</a>`).join("")
  const server = await openDocumentation(
    page,
    baseURL ?? "",
    `<script src="${baseURL}/embed.js"></script><nav>${links}</nav><button>Top</button>${article}`,
  )
  // The dock's size does not depend on the engine.
  await page.route(/frame\.html/, () => {})
  await page.evaluate(() => {
    const theme = new CSSStyleSheet()
    theme.replaceSync(`html { box-sizing: border-box } * { box-sizing: inherit } pre { width: 100%; padding: 16px }
      nav { position: fixed; inset: 0 auto 0 0; display: grid; width: 200px; overflow: auto }
      button { position: fixed; inset: auto 8px 8px auto; z-index: 10 }
      main { margin-left: 220px } .rigid main { width: 70vw }`)
    document.adoptedStyleSheets = [theme]
  })
  const read = async () => [await page.locator("main").innerHTML(), await layoutOf(page)]
  const [before, reachable] = [await read(), await reachableIn(page)]
  await page.evaluate(() => {
    const cluster = document.createElement("orrery-cluster")
    cluster.setAttribute("dock", "")
    cluster.setAttribute("shell", "inline")
    document.body.append(cluster)
  })
  await expect(page.locator("orrery-run")).toHaveCount(9)
  expect(await read()).toEqual(before)
  for (const side of ["right", "bottom"]) {
    await press(page, "get pods", /./)
    await expect(page.locator("orrery-cluster")).toHaveAttribute("data-docked", side)
    expect(await reachableIn(page)).toEqual(reachable)
    await page.getByRole("button", { name: "Hide cluster" }).click()
    await page.evaluate(() => document.body.classList.add("rigid"))
  }
  server.close()
})

test("Run buttons handle watches, foreign names, container shells and stuck commands @long", async ({
  page,
  baseURL,
}) => {
  test.slow()
  const server = await openDocumentation(page, baseURL ?? "", scriptTag(baseURL) + article)
  await press(page, "examples.invalid")
  await press(page, "rollout status")
  await press(page, "get pods", /Still running/)
  await press(page, "create -f web.yaml")
  await press(page, "exec nginx", /press Enter/)
  await expect(terminalOf(page)).toContainText("nginx-75675f5897-kzszj is not in this cluster")
  await expect(frameIn(page).locator(".xterm textarea")).toBeFocused()
  await page.keyboard.press("Enter")
  await expect(terminalOf(page)).toContainText(/hostname\s*nginx-\w+-\w{5}.*asked about size/)
  await expect(runControl(page, "exec nginx").getByRole("status")).toBeEmpty()
  await press(page, "run -it", /Still running/)
  await press(page, "inside")
  await expect(terminalOf(page)).toContainText("inside probe")
  await press(page, "set image", "Running...")
  await press(page, "rollout undo")
  await expect(runControl(page, "set image").getByRole("status")).toHaveText("Stopped")
  await frameIn(page).getByTestId("place-laptop-2").click()
  await expect(terminalOf(page)).toContainText(/probe +0\/1 +Completed|ErrImagePull|Terminating/)
  server.close()
})

test("a dock can be resized and collapsed, and carries its cluster to the next page @long", async ({
  page,
  baseURL,
}) => {
  const server = await openDocumentation(page, baseURL ?? "", scriptTag(baseURL, "data-persist") + article)
  const left = async (): Promise<number> => (await page.locator("orrery-cluster").boundingBox())?.x ?? 0
  await press(page, "create -f web.yaml")
  const before = await left()
  await page.getByRole("separator").press("ArrowLeft")
  await expect.poll(left).toBe(before - 24)
  expect(await page.locator("main").evaluate((main) => main.getBoundingClientRect().right)).toBeLessThanOrEqual(
    await left(),
  )
  await expect.poll(() => page.evaluate(() => JSON.stringify(sessionStorage))).toContain("configmap/size created")
  await page.reload()
  await expect(terminalOf(page)).toContainText("configmap/size created")
  expect(await left()).toBe(before - 24)
  await page.getByRole("button", { name: "Hide cluster" }).click()
  await expect(page.locator("orrery-cluster iframe")).toBeHidden()
  const result = await page
    .locator("orrery-cluster")
    .evaluate((cluster: OrreryCluster) => cluster.run("kubectl get configmap $name -o name"))
  expect(result).toEqual({ stdout: "configmap/size\n", stderr: "", exitCode: 0 })
  server.close()
})

test("in a small window, the dock leaves the pressed button in view and has a usable terminal @long", async ({
  page,
  baseURL,
}) => {
  await page.setViewportSize({ width: 700, height: 480 })
  const server = await openDocumentation(page, baseURL ?? "", scriptTag(baseURL) + article)
  const button = runControl(page, "create -f web.yaml").getByRole("button")
  await button.evaluate((element) => element.scrollIntoView({ block: "end" }))
  await button.click()
  await expect(runControl(page, "create -f web.yaml").getByRole("status")).toHaveText("Done")
  const [pressed, dock] = [await button.boundingBox(), await page.locator("orrery-cluster").boundingBox()]
  expect(Math.floor(pressed!.y + pressed!.height)).toBeLessThanOrEqual(dock!.y)
  expect(await terminalOf(page).locator("> div").count()).toBeGreaterThanOrEqual(8)
  server.close()
})

test("a configuration file is saved, not applied, and keeps the changes of the page's commands @long", async ({
  page,
  baseURL,
}) => {
  const config = (context: string): string =>
    `<pre>apiVersion: v1\nkind: Config\ncontexts:\n- name: ${context}\n  context: {}</pre>`
  const body = `<p>Create a file named <code>one</code>:</p>${config("first")}
    <p>Create a file named <code>two</code>:</p>${config("second")}
    <pre class="language-shell">sed -i s/first/edited/ one\nsleep 1</pre>
    <pre class="language-shell">export KUBECONFIG=one:two\necho contexts: $(kubectl config get-contexts -o name)</pre>`
  const server = await openDocumentation(page, baseURL ?? "", scriptTag(baseURL) + body)
  await expect(page.locator("orrery-run")).toHaveCount(2)
  await press(page, "sed -i")
  await press(page, "export")
  await expect(terminalOf(page)).toContainText("contexts: edited second")
  server.close()
})

test("run() and apply() return results out of sight, and a reset rejects them @long", async ({ page, baseURL }) => {
  const body = `<script src="${baseURL}/embed.js"></script>${"<p>Text</p>".repeat(100)}<orrery-cluster bare files="app/given.yaml=web.yaml"></orrery-cluster>`
  const server = await openDocumentation(page, baseURL ?? "", body)
  const results = await page.locator("orrery-cluster").evaluate(async (cluster: OrreryCluster) => {
    // React and Vue set the attribute in this way.
    Object.assign(cluster, { run: "article" })
    const ended = [
      await cluster.apply("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"),
      await cluster.run("cat app/given.yaml"),
      await cluster.run("kubectl get pod none"),
      await cluster.run("echo 'open"),
    ]
    const endless = cluster.run("kubectl get pods --watch").catch(String)
    cluster.reset()
    return [...ended, await endless, cluster.getAttribute("run")]
  })
  expect(results).toEqual([
    { stdout: "namespace/shop created\n", stderr: "", exitCode: 0 },
    { stdout: manifest, stderr: "", exitCode: 0 },
    { stdout: "", stderr: 'Error from server (NotFound): pods "none" not found\n', exitCode: 1 },
    { stdout: "", stderr: "syntax error: unexpected end of file\n", exitCode: 2 },
    "Error: The cluster was reset, was removed or failed",
    "article",
  ])
  server.close()
})

test("figures have a labelled placeholder and their own buttons, and share one worker @long", async ({
  page,
  baseURL,
}) => {
  const figure = (id: string): string =>
    `<orrery-cluster id="${id}" seed="7" bare label="Figure ${id}" manifest="web.yaml" show="nodes workloads"><button data-run="kubectl scale deploy/nginx --replicas=1">Scale ${id}</button></orrery-cluster>`
  const body = `<script src="${baseURL}/embed.js"></script><script src="page.js"></script>${figure("a")}${figure("b")}`
  const server = await openDocumentation(page, baseURL ?? "", body, recordEvents)
  await expect(page.locator("#a figure")).toContainText(/Figure a.*Deploymentnginx.*node-3/)
  await page.locator("#a").getByRole("button", { name: "Start the cluster" }).click()
  await page.getByRole("button", { name: "Scale b" }).click()
  const [a, b] = [await frameOf(page, "a"), await frameOf(page, "b")]
  await expect(b.locator('[data-card^="pods/default/"]')).toHaveCount(1)
  expect(await podsIn(a)).toHaveLength(3)
  await expect(a.getByRole("banner")).toHaveCount(0)
  expect(page.workers()).toHaveLength(1)
  await page.locator("#a").evaluate((cluster) => cluster.remove())
  expect(await page.locator("#b").evaluate((cluster: OrreryCluster) => cluster.run("echo alive"))).toMatchObject({
    stdout: "alive\n",
  })
  await page.locator("#b").evaluate((cluster) => cluster.remove())
  await expect.poll(() => page.workers().length).toBe(0)
  server.close()
})

test("each of two clusters runs the code before it, and a distant one comes to the reader @long", async ({
  page,
  baseURL,
}) => {
  const part = (id: string, gap = ""): string =>
    `<pre>${manifest}</pre>${gap}<script src="${baseURL}/embed.js"></script><orrery-cluster id="${id}" seed="7" run></orrery-cluster>`
  const body = `<script src="page.js"></script>${part("first")}${part("second", "<p>Text</p>".repeat(100))}`
  const server = await openDocumentation(page, baseURL ?? "", body, recordEvents)
  await page.getByRole("button", { name: "Run" }).last().click()
  expect(await podsIn(await frameOf(page, "second"))).toHaveLength(3)
  await expect(page.locator("#first iframe")).toHaveCount(0)
  await expect(page.locator("#second")).toBeInViewport()
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight))
  await expect(page.locator("#second")).not.toHaveAttribute("data-docked")
  server.close()
})

test("the terminal keeps its columns and scrolls sideways when the build is served with default-src 'self' @long", async ({
  page,
  baseURL,
}) => {
  await page.setViewportSize({ width: 716, height: 600 })
  const body = `<script src="${baseURL}/embed.js"></script><orrery-cluster load="eager"></orrery-cluster>`
  const server = await openDocumentation(page, baseURL ?? "", body)
  await frameIn(page).getByTestId("tab-events").waitFor()
  // The terminal has not loaded yet, so a second policy in the document has the same effect on it as the header.
  await frameIn(page)
    .locator("head")
    .evaluate((head) => {
      head.append(
        Object.assign(document.createElement("meta"), {
          httpEquiv: "Content-Security-Policy",
          content: "default-src 'self'",
        }),
      )
    })
  await page.locator("orrery-cluster").evaluate((cluster: OrreryCluster) => cluster.run("kubectl get nodes -o wide"))
  const rows = terminalOf(page).locator("> div")
  await expect(rows.filter({ hasText: "node-3" })).toContainText("containerd://")
  await expect(rows.locator("span").first()).toHaveCSS("white-space", "pre")
  await expect(terminalOf(page)).toHaveCSS("font-family", /JetBrains Mono/)
  expect(await rows.count()).toBeGreaterThanOrEqual(9)
  expect(
    await frameIn(page)
      .locator(".terminal-wide")
      .evaluate((each) => each.scrollWidth > 1.5 * each.clientWidth),
  ).toBe(true)
  server.close()
})

for (const [name, script] of Object.entries({ entry: /assets\/frame-.*\.js/, interface: /assets\/page-embed.*\.js/ }))
  test(`a frame whose ${name} script is missing fires failed, and does not blame the CSP @long`, async ({
    page,
    baseURL,
  }) => {
    await page.route(script, (route) => route.fulfill({ status: 404 }))
    const body = `<script src="page.js"></script><script src="${baseURL}/embed.js"></script><orrery-cluster load="eager"></orrery-cluster>`
    const server = await openDocumentation(page, baseURL ?? "", body, recordEvents)
    await expect(page.locator("orrery-cluster")).toHaveAttribute("data-failed", /did not load|Failed to fetch/)
    await expect(page.locator("orrery-cluster")).not.toContainText("Content Security Policy")
    server.close()
  })
