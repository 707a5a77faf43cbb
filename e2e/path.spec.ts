import type { Page } from "@playwright/test"
import { expect, test } from "./support/fixtures.ts"
import { expectFocusIn } from "./support/keyboard.ts"
import { expectAccessible, expectNoHorizontalOverflow } from "./support/page.ts"

test.use({ viewport: { width: 1366, height: 700 } })

const stop = (page: Page) => page.locator("[data-testid=path] [data-state=stopped]")
const wrongPort =
  "kubectl create deployment web --image=nginx:1.27; kubectl create service nodeport web --tcp 80:8080 --node-port 30080"
const repair = `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`

test("one click shows the gate that stopped a request, its values and its line, and the track goes on after the repair @slow", async ({
  page,
  cluster,
  terminal,
}) => {
  await cluster.run(wrongPort, 15)
  await terminal.run("curl node-1:30080")
  await page.getByTestId("path-offer").click()
  await expect(stop(page)).toHaveAttribute("data-gate", "port")
  await expect(page.locator("[data-testid=path-evidence] [data-wrong]")).toHaveText(
    /targetPort 8080 does not agree with .*listens on 80/,
  )
  await expect(page.getByTestId("path-command")).toHaveText("kubectl describe service web")
  await expectAccessible(page)

  await page.getByRole("button", { name: /^Ready Pods: passed/ }).press("Enter")
  await expect(page.getByTestId("path-sentence")).toHaveText("Service web selects 1 ready Pod.")
  await page.getByRole("button", { name: /^Port: stopped/ }).press("Enter")
  await page.getByRole("button", { name: "Edit Service web" }).click()
  await expect(page.getByTestId("editor")).toContainText("targetPort: 8080")
  await expectFocusIn(page.getByTestId("editor"))

  await cluster.run(repair, 5)
  await terminal.focus()
  await terminal.run("curl -s node-1:30080 >/dev/null")
  await expect(page.getByTestId("path-sentence")).toContainText("answers: 200 OK")
  await expect(stop(page)).toHaveCount(0)
})

test("a refused kubectl command offers its way through the API server @slow", async ({ page, terminal }) => {
  await terminal.run("kubectl get pods")
  await expect(page.getByTestId("path-offer")).toBeHidden()
  await terminal.run("kubectl get pods --as=jane")
  await page.getByTestId("path-offer").click()
  await expect(stop(page)).toHaveAttribute("data-gate", "authorization")
  await expect(page.getByTestId("toggle-hops")).toBeHidden()
})

test("the diagram's red mark opens a request that the users have lost @slow", async ({ page, cluster }) => {
  await cluster.run(wrongPort, 15)
  await cluster.act(
    {
      type: "traffic/start",
      id: "users",
      target: "web",
      rate: 2,
      path: "/",
      timeoutMillis: 2_000,
      from: "inside",
      keepAlive: false,
    },
    5,
  )
  await page.getByTestId("loss").locator("path").first().click()
  await expect(stop(page)).toHaveAttribute("data-gate", "port")
})

test("a stuck Pod shows its path, names the line in the applied file, and follows its replacement @slow", async ({
  page,
  cluster,
}) => {
  await cluster.run(
    "kubectl create deployment web --image=nginx:1.72 --dry-run=client -o yaml > web.yaml; kubectl apply -f web.yaml",
    15,
  )
  await page.locator('[data-card^="pods/default/web"]').click()
  await expect(stop(page)).toHaveAttribute("data-gate", "image")
  await expect(page.getByTestId("path-field")).toHaveText(/^web\.yaml, line \d+$/)
  await page.keyboard.press("w")
  await expect(page.getByTestId("why").getByTestId("path")).toBeVisible()
  await page.setViewportSize({ width: 390, height: 780 })
  await expectNoHorizontalOverflow(page)
  await page.setViewportSize({ width: 1366, height: 700 })
  await cluster.run("kubectl set image deployment/web nginx=nginx:1.27", 20)
  await expect(page.getByTestId("path-track")).toContainText("Deployment web")
  await expect(page.locator("[data-gate=ready]")).toHaveAttribute("data-state", "passed")
})

/** The names that are drawn, and that neither leave the path nor touch another name or a gate's mark. */
const legibleNames = (page: Page): Promise<readonly string[]> =>
  page.getByTestId("path").evaluate((path) => {
    const bounds = path.getBoundingClientRect()
    const names = [...path.querySelectorAll(".path-names > span, .path-name")].flatMap((element) => {
      const range = document.createRange()
      range.selectNodeContents(element)
      const box = range.getBoundingClientRect()
      return box.width > 0 ? { text: element.textContent, box } : []
    })
    const marks = [...path.querySelectorAll(".path-mark")].map((mark) => mark.getBoundingClientRect())
    const boxes = [...names.map(({ box }) => box), ...marks]
    const touches = (a: DOMRect, b: DOMRect): boolean =>
      a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
    return names
      .filter(({ box }) => box.left >= bounds.left && box.right <= bounds.right)
      .filter(({ box }) => !boxes.some((other) => touches(box, other)))
      .map(({ text }) => text)
  })

test("a node that has stopped shows its path when it is selected, with every gate's name at any width @slow", async ({
  page,
  cluster,
}) => {
  await cluster.run("ssh node-1 systemctl stop kubelet", 5)
  await page.locator('[data-card="node-1"]').click()
  await expect(stop(page)).toHaveAttribute("data-gate", "kubelet")
  const names = await page.locator(".path-name").allTextContents()
  for (let width = 200; width <= 900; width += 50) {
    await page.getByTestId("path").evaluate((path, pixels) => (path.style.width = `${pixels}px`), width)
    expect(await legibleNames(page), `${width} px`).toEqual(names)
  }
})

test("kubectl without an API server stops at the connection @slow", async ({ page, terminal }) => {
  await terminal.run("KUBECONFIG=/none kubectl get pods")
  await page.getByTestId("path-offer").click()
  await expect(stop(page)).toHaveAttribute("data-gate", "connection")
})

test("a selected Pod's path goes on when a repair replaces the Pod @slow", async ({ page, cluster }) => {
  await cluster.run("kubectl create deployment web --image=nginx:1.72", 15)
  await page.locator('[data-card^="pods/default/web"]').click()
  await expect(stop(page)).toHaveAttribute("data-gate", "image")
  await cluster.run("kubectl set image deployment/web nginx=nginx:1.27", 20)
  await expect(page.locator("[data-gate=ready]")).toHaveAttribute("data-state", "passed")
})

test("of two files with the same object, the link opens the one that was applied to its namespace @slow", async ({
  page,
  cluster,
}) => {
  const write = (image: string, file: string) => `kubectl run web --image=${image} --dry-run=client -o yaml > ${file}`
  await cluster.run(`${write("nginx:1.72", "b.yaml")}; kubectl apply -f b.yaml; kubectl create namespace other`, 2)
  await cluster.run(`${write("nginx:1.27", "a.yaml")}; kubectl apply -n other -f a.yaml`, 15)
  await page.locator('[data-card="pods/default/web"]').click()
  await expect(page.getByTestId("path-field")).toHaveText(/^b\.yaml, line/)
})
