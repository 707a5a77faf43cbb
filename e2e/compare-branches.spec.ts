import type { Page } from "@playwright/test"
import { pasteText } from "./support/editor.ts"
import { expect, test } from "./support/fixtures.ts"
import { focusAndPress, press } from "./support/keyboard.ts"
import { diagramItem, openMenuByKeyboard, openSubmenuByKeyboard, savePicture } from "./support/page.ts"
import { viewports } from "./support/sample.ts"

// At this size, the editor is a plain text area.
test.use({ viewport: viewports.embed })

const deployment = (seconds: number): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      tolerations:
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: ${seconds}}
      - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: ${seconds}}
      containers: [{name: nginx, image: 'nginx:1.27'}]
`

async function apply(page: Page, text: string): Promise<void> {
  await pasteText(page, text)
  await press(page.getByTestId("editor-field"), "Control+Enter")
  await expect(page.getByTestId("editor")).toContainText("The simulation is paused.")
}

async function crashNode(page: Page): Promise<void> {
  await openMenuByKeyboard(page, "node-2")
  await focusAndPress(page.getByTestId("action-host/crash"), "Enter")
  await expect(diagramItem(page, "node-2")).toHaveAccessibleName(/The machine is off/)
}

test("by keyboard: undo a crash, repeat it with a 30 s toleration, compare both branches and ask why @long", async ({
  page,
  cluster,
}) => {
  const crashWithToleration = async (seconds: number): Promise<void> => {
    await apply(page, deployment(seconds))
    await cluster.advance(30)
    await crashNode(page)
    await cluster.advance(480)
  }
  await crashWithToleration(300)
  await press(diagramItem(page, "node-2"), "z")
  await expect(page.getByTestId("fork-toast")).toContainText("before crash node-2")
  await crashWithToleration(30)

  await openSubmenuByKeyboard(page, "main-menu", "tools-menu")
  await focusAndPress(page.getByTestId("menu-compare"), "Enter")
  await expect(page.getByTestId("run-finding")).toContainText(
    /from 3 to 2 for 5 min( 1?\d s)? on “main”, and fell from 3 to 2 for 3\d s on “before crash node-2”/,
  )
  await savePicture(page, "outcomes")

  await focusAndPress(diagramItem(page, "node-2"), "Enter", "w")
  await expect(page.getByTestId("sentence").last()).toContainText("You crashed the machine node-2.")
  await focusAndPress(page.getByTestId("sentence").last(), "Enter")
  await expect(page.getByTestId("history")).toBeVisible()
})
