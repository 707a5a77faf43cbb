import { EngineDriver } from "./support/engine-driver.ts"
import { expect, shareCluster, test } from "./support/fixtures.ts"
import { expectFocusIn, focusAndPress, press, pressShortcut } from "./support/keyboard.ts"
import {
  chunkContaining,
  clickControl,
  expectAccessible,
  holdRequests,
  openMenuByKeyboard,
  openSubmenuByKeyboard,
  savePicture,
} from "./support/page.ts"
import { sampleDisplays, viewports } from "./support/sample.ts"
import { Terminal } from "./support/terminal.ts"

const deployment = "kubernetes-bootcamp"

test("the Kubernetes Basics tutorial: deploy, explore, expose, scale, update and roll back @long", async ({
  cluster,
  terminal,
}) => {
  await terminal.run("kubectl get nodes")
  await terminal.expectText(/node-1 +Ready/)
  await terminal.type("kubectl create dep")
  await terminal.complete("kubectl create deployment")
  await terminal.run(`${deployment} --image=gcr.io/google-samples/kubernetes-bootcamp:v1`)
  await terminal.expectText(`deployment.apps/${deployment} created`)
  await terminal.type("kubectl rollout sta")
  await terminal.complete("kubectl rollout status")
  await terminal.run(`deployment/${deployment}`)
  await terminal.expectText(`deployment "${deployment}" successfully rolled out`)
  await terminal.run("kubectl get pods")
  await terminal.expectText(/kubernetes-bootcamp-\w+-\w+ +1\/1 +Running/)

  await terminal.type("kubectl describe pods kube")
  await terminal.complete(/kubectl describe pods kubernetes-bootcamp-\w+-\w+/)
  await terminal.run("")
  await terminal.expectText(/Started .*Container started/)

  await terminal.run(
    "export POD_NAME=$(kubectl get pods -o go-template --template '{{range .items}}{{.metadata.name}}{{\"\\n\"}}{{end}}')",
  )
  await terminal.run("kubectl logs $POD_NAME | grep Started")
  await terminal.expectText(/Kubernetes Bootcamp App Started At: \S+ \| Running On: +kubernetes-bootcamp-/)
  await terminal.run("kubectl exec $POD_NAME -- env")
  await terminal.expectText(/HOSTNAME=kubernetes-bootcamp-\w+-\w+/)
  await terminal.submit("kubectl exec -ti $POD_NAME -- bash")
  await terminal.waitForOutput(/# *$/)
  await terminal.submit("curl http://localhost:8080")
  await terminal.waitForOutput(/Hello Kubernetes bootcamp! \| Running on: kubernetes-bootcamp-\S+ \| v=1/)
  // Ctrl-C interrupts the command in the container, not kubectl.
  await terminal.submit("sleep 1000")
  await cluster.advance(1)
  await terminal.press("Control+c")
  await terminal.waitForOutput(/sleep 1000\n\^C\nroot@\S+# *$/)
  await terminal.submit("exit")
  await terminal.finish()

  await terminal.run(`kubectl expose deployment/${deployment} --type=NodePort --port 8080`)
  await terminal.expectText(`service/${deployment} exposed`)
  await terminal.run("kubectl get services")
  await terminal.expectText(/kubernetes-bootcamp +NodePort +10\.\S+ +<none> +8080:3\d+\/TCP/)

  await terminal.run(`kubectl scale deployments/${deployment} --replicas=4`)
  await terminal.expectText(`deployment.apps/${deployment} scaled`)
  await terminal.press("Control+r")
  await terminal.type("status")
  await terminal.expectText(/\(reverse-i-search\)`status': kubectl rollout status deployment\/kubernetes-bootcamp/)
  await terminal.press("Enter")
  await terminal.finish()
  await terminal.run("kubectl get deployments")
  await terminal.expectText(/kubernetes-bootcamp +4\/4 +4 +4/)

  const setImage = `kubectl set image deployments/${deployment} kubernetes-bootcamp=gcr.io/google-samples/kubernetes-bootcamp`
  await terminal.run(`${setImage}:v2`)
  await terminal.expectText(`deployment.apps/${deployment} image updated`)
  await terminal.run(`kubectl rollout status deployments/${deployment}`)
  await terminal.expectText(/successfully rolled out\s+learner@laptop:~\$ *$/)
  await terminal.run(`${setImage}:v10`)
  await cluster.advance(10)
  await terminal.run("kubectl get pods")
  await terminal.expectText(/ErrImagePull|ImagePullBackOff/)
  await terminal.run(`kubectl rollout undo deployments/${deployment}`)
  await terminal.expectText(`deployment.apps/${deployment} rolled back`)
  await terminal.run(`kubectl rollout status deployments/${deployment}`)
  await terminal.expectText(/rolled back[^]*successfully rolled out\s+learner@laptop:~\$ *$/)
})

test.describe("line editing @slow", () => {
  const cluster = shareCluster()
  let terminal: Terminal
  test.beforeEach(async () => {
    terminal = await new Terminal(cluster().page).open()
    await terminal.press("Control+u")
  })

  test("Tab completes a word, then lists the candidates with their kinds", async () => {
    await terminal.type("kubectl get replicas")
    await terminal.complete(/kubectl get replicasets$/)
    await terminal.press("Control+u")
    await terminal.type("kubectl get po")
    await terminal.complete(/\$ kubectl get pod$/)
    await terminal.complete(/pods +Pod\npodtemplates +PodTemplate\nlearner@laptop:~\$ kubectl get pod$/)
  })

  test("each shell keeps its own line, and Escape then Tab leaves the terminal", async () => {
    const { page } = cluster()
    await terminal.type("half")
    await clickControl(page, "more-shells")
    await expect(page.getByTestId("place-laptop-2")).toHaveAttribute("aria-selected", "true")
    await terminal.expectText(/^(?![^]*half)[^]*\$$/)
    await terminal.press("Control+d")
    await expect(page.getByTestId("place-laptop-2")).toHaveCount(0)
    await terminal.expectText("half")
    await terminal.press("Escape", "Tab")
    await expect(page.getByTestId("terminal-screen").locator(":focus")).toHaveCount(0)
    await press(page.locator(":focus"), "Shift+Tab")
    await expectFocusIn(page.getByTestId("terminal-screen"))
  })
})

test("a command waits while the cluster is paused, until Ctrl-C or Play @long", async ({ page, terminal }) => {
  await terminal.submit("kubectl get nodes")
  const banner = page.getByTestId("terminal-edge")
  await expect(banner).toContainText("The simulation is paused. Press Play to continue this command.")
  await terminal.press("Control+c")
  await terminal.expectPrompt()
  await expect(banner).toHaveCount(0)
  await terminal.expectText(/kubectl get nodes\n\^C\nlearner@laptop:~\$$/)
  await terminal.submit("kubectl get nodes")
  await banner.getByRole("button", { name: "Play" }).click()
  await terminal.expectText(/node-3 +Ready/)
})

test("after a rewind, the terminal hides later output, and only a command that writes creates a branch @slow", async ({
  page,
  cluster,
  terminal,
}) => {
  await terminal.run("kubectl create namespace first")
  await terminal.expectText("namespace/first created")
  await cluster.advance(2)
  await terminal.run("kubectl create namespace second")
  await terminal.expectText("namespace/second created")
  await clickControl(page, "previous-interesting")
  await expect(page.getByTestId("terminal-edge")).toContainText("You are viewing the past")
  await expect.poll(() => terminal.text()).not.toContain("namespace/second created")
  await terminal.expectText("first")
  await terminal.focus()
  await terminal.submit("kubectl get namespace first")
  await terminal.expectText(/# As of .*\nNAME.*\nfirst +Active/)
  await expect(page.getByTestId("fork-toast")).toBeHidden()
  await terminal.run("kubectl create namespace other")
  await terminal.expectText("namespace/other created")
  await expect(page.getByTestId("fork-toast")).toBeVisible()
  expect(await terminal.text()).not.toContain("namespace/second created")
})

test("an ssh session of the present goes on after a command in the past @slow", async ({ page, cluster, terminal }) => {
  await terminal.run("kubectl create namespace first")
  await cluster.advance(2)
  await terminal.submit("ssh node-2")
  await terminal.waitForOutput(/root@node-2:~#$/)
  await cluster.advance(2)
  await page.getByTestId("track").click({ position: { x: 5, y: 8 } })
  await terminal.expectPrompt()
  await terminal.focus()
  await terminal.submit("hostname")
  await terminal.expectText(/# As of .*\nlaptop/)
  await page.getByTestId("to-present").click()
  await expect(page.getByTestId("history")).toBeHidden()
  await terminal.focus()
  await terminal.submit("hostname")
  await terminal.waitForOutput(/\nnode-2\nroot@node-2:~#$/)
})

test("pasted lines run in order, output can be searched, and command history survives a reload @long", async ({
  page,
  cluster,
  terminal,
}) => {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"])
  await page.evaluate(() => navigator.clipboard.writeText("kubectl get nodes\nkubectl get ns\n"))
  await terminal.press("ControlOrMeta+v")
  await terminal.waitForOutput(/node-3[^]*kubectl get ns[^]*kube-system/)
  await terminal.press("Control+f")
  const findBar = page.getByTestId("terminal-find")
  await findBar.getByRole("textbox").fill("nowhere")
  await expect(findBar).toContainText("No matches")
  await findBar.getByRole("textbox").fill("node-2")
  await expect(findBar).not.toContainText("No matches")
  await press(findBar, "Escape")
  // With a selection, Ctrl-C copies instead of interrupting.
  await terminal.press("Control+c")
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe("node-2")
  await cluster.reload()
  await terminal.open()
  await terminal.press("ArrowUp", "ArrowUp")
  await terminal.expectText(/\$ kubectl get nodes$/)
})

test("a printed name opens its object, by pointer and by keyboard @long", async ({ page, terminal }) => {
  await terminal.run("kubectl get nodes")
  await terminal.expectText(/node-3 +Ready/)
  const row = await page.locator(".xterm-rows > div", { hasText: /^node-2/ }).boundingBox()
  if (!row) throw new Error("The row of node-2 is not visible")
  await page.mouse.move(row.x + 60, row.y + 8)
  await page.mouse.move(row.x + 20, row.y + 8, { steps: 3 })
  await expect(page.locator(".xterm-cursor-pointer")).toBeAttached()
  await page.mouse.click(row.x + 20, row.y + 8)
  await expect(page.getByTestId("details").getByRole("heading", { name: "node-2" })).toBeVisible()
  await openSubmenuByKeyboard(page, "terminal-options", "terminal-objects")
  await focusAndPress(page.getByRole("menuitem", { name: /node-3/ }), "Enter")
  await expect(page.getByTestId("details").getByRole("heading", { name: "node-3" })).toBeVisible()
})

test("kubectl edit offers a link to the editor, where Ctrl-Enter returns the text to kubectl @long", async ({
  page,
  cluster,
  terminal,
}) => {
  await terminal.submit("kubectl edit namespace default")
  const goToEditor = page.getByTestId("terminal-edge").getByRole("button", { name: "Go to editor" })
  await cluster.advanceUntil(goToEditor)
  await goToEditor.click()
  await press(page.getByTestId("editor"), "Control+Enter")
  await terminal.waitForOutput(/Edit cancelled, no changes made\./)
})

test("commands run by buttons are listed beside the shells @long", async ({ page, cluster }) => {
  await openMenuByKeyboard(page, "node-1")
  await focusAndPress(page.getByTestId("manage-node"), "ArrowRight")
  await page.getByTestId("command-cordon").click()
  const toast = page.getByTestId("command-toast")
  await cluster.advanceUntil(toast.filter({ hasText: "node/node-1 cordoned" }))
  await toast.getByTitle("Show all commands").click()
  await expect(page.getByTestId("commands")).toContainText("$ kubectl cordon node-1")
})

for (const { name, viewport, colorScheme } of sampleDisplays(1, ["desktop", "embed"]))
  test(`the terminal is accessible in screen reader mode: ${name} @slow`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await page.emulateMedia({ colorScheme })
    const terminal = await new Terminal(page, await EngineDriver.open(page)).open()
    await terminal.run("kubectl get nodes")
    await terminal.expectText(/node-3 +Ready/)
    await page.getByTestId("terminal-options").click()
    await page.getByTestId("screen-reader").click()
    await expect(page.locator("[data-command-line]")).toBeFocused()
    await expect(page.getByTestId("transcript").getByRole("rowheader", { name: "node-3" })).toBeVisible()
    await expectAccessible(page)
    await savePicture(page, `terminal-${name}`)
  })

test.describe("on a phone @slow", () => {
  test.use({ viewport: viewports.phone, hasTouch: true, isMobile: true })

  test("the terminal has a plain input field, and buttons for the keys that an on-screen keyboard lacks", async ({
    page,
    cluster,
  }) => {
    await page.getByTestId("tab-terminal").click()
    const field = page.getByTestId("plain-line")
    await field.fill("kubectl get no")
    await page.getByTestId("key-Tab").click()
    await expect(field).toHaveValue("kubectl get nodes ")
    await focusAndPress(field, "Enter")
    await new Terminal(page, cluster).waitForOutput(/node-3/)
    await page.getByTestId("key-↑").click()
    await expect(field).toHaveValue("kubectl get nodes ")
    await page.getByTestId("key-Ctrl-C").click()
    await expect(field).toHaveValue("")
    await expectAccessible(page)
    await savePicture(page, "terminal-phone")
  })

  test("typing returns to the prompt from the scrollback", async ({ page, cluster }) => {
    await page.getByTestId("tab-terminal").click()
    const field = page.getByTestId("plain-line")
    const rows = page.locator(".xterm-rows")
    await field.fill("seq 200")
    await focusAndPress(field, "Enter")
    await new Terminal(page, cluster).waitForOutput(/199\s+200\s+learner/)
    await expect(rows).toContainText("learner@laptop")
    await page.locator(".xterm-screen").hover()
    await page.mouse.wheel(0, -600)
    await expect(rows).not.toContainText("learner@laptop")
    await field.fill("echo back")
    await expect(rows).toContainText("echo back")
  })
})

test("keys typed while the terminal or the palette loads are delivered to it @long", async ({ page }) => {
  const releaseTerminal = await holdRequests(page, chunkContaining("terminal-screen"))
  const releasePalette = await holdRequests(page, chunkContaining("palette-query"))
  const cluster = await EngineDriver.open(page)
  // Type with `page.keyboard`, which does not wait for an element to have the focus.
  await page.getByTestId("tab-terminal").click()
  await page.keyboard.type("echo typed ahead\n")
  releaseTerminal()
  await new Terminal(page, cluster).waitForOutput(/^typed ahead$/m)
  await page.getByTestId("main-menu").focus()
  await pressShortcut(page, "Control+k")
  await page.keyboard.type("new cluster")
  releasePalette()
  await expect(page.getByTestId("palette-query")).toHaveValue("new cluster")
})

test("the keyboard still works after the list of UI commands was chosen @slow", async ({ page, terminal }) => {
  await terminal.run("kubectl get nodes")
  await page.getByRole("button", { name: "Terminal options and shortcuts" }).click()
  await page.getByRole("menuitem", { name: "UI commands" }).click()
  await page.getByRole("tab", { name: "UI commands" }).click()
  await page.getByTestId("main-menu").press("Enter")
  await expect(page.getByRole("menu")).toBeVisible()
})
