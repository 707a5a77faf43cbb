// The map of a system, and the cards that open in place.
import { readFileSync } from "node:fs"
import type { Locator, Page } from "@playwright/test"
import { parseAllDocuments } from "yaml"
import { openEditor, pasteText, savedDraft } from "./support/editor.ts"
import { expect, test } from "./support/fixtures.ts"
import { focusAndPress, press } from "./support/keyboard.ts"
import { diagramItem, expectAccessible, openMenuByKeyboard, showView } from "./support/page.ts"

const cinema = readFileSync("lessons/examples/cinema.yaml", "utf8")

const workload = (page: Page, name: string): Locator => diagramItem(page, `deployments/default/${name}`)
const arrow = (page: Page, from: string, to: string): Locator =>
  page.locator(`[data-from="deployments/default/${from}"][data-to="deployments/default/${to}"]`)

async function lastVariableOfMailer(page: Page): Promise<unknown> {
  const mailer = parseAllDocuments(await savedDraft(page)).find((each) => each.getIn(["metadata", "name"]) === "mailer")
  return mailer?.toJS().spec.template.spec.containers[0].env.at(-1)
}

async function openByKeyboard(page: Page, id: string): Promise<void> {
  await openMenuByKeyboard(page, id)
  await focusAndPress(page.getByRole("menuitem", { name: "Look inside" }), "Enter")
  await expect(diagramItem(page, id)).toHaveAttribute("data-disclosure", "open")
}

test("the map shows a system, names its fault and edits its calls @slow", async ({ page, cluster }) => {
  const view = page.getByTestId("diagram-view")

  await test.step("it opens by itself", async () => {
    await openEditor(page)
    await pasteText(page, cinema)
    await cluster.apply(cinema, 40)
    await expect(view).toHaveAttribute("data-view", "application")
    await expect(page.locator("[data-choice]")).toHaveCount(9)
  })

  await test.step("visitors meet a fault, and it is named", async () => {
    await view.getByRole("button", { name: /Send visitors/ }).click()
    await cluster.advanceUntil(view.getByText(/[1-9]\d* served/))
    await cluster.run("kubectl scale deployment seats-db --replicas=0", 5)
    const cause = page.getByTestId("map-cause")
    await cluster.advanceUntil(cause.getByText("Visitors get errors because seats-db is scaled to 0"))
    await expect(arrow(page, "seats", "seats-db")).toHaveAttribute("data-state", "broken")
    await expectAccessible(page)
    await cluster.run("kubectl scale deployment seats-db --replicas=1", 10)
    await cluster.advanceUntil(() => cause.isHidden())
  })

  await test.step("a card opens, and Escape closes it", async () => {
    const pods = page.locator("[data-card^='pods/default/web-']")
    await openByKeyboard(page, "deployments/default/web")
    await expect(pods).toHaveCount(2)
    await focusAndPress(pods.first(), "Escape")
    await expect(pods).toHaveCount(0)
    await expect(workload(page, "web")).toBeFocused()
  })

  await test.step("dragging adds a call, also to the editor's text", async () => {
    await workload(page, "mailer").dragTo(workload(page, "films"), { steps: 5 })
    await cluster.advanceUntil(async () => (await arrow(page, "mailer", "films").count()) === 1)
    await cluster.advanceUntil(async () => (await savedDraft(page)) !== cinema)
    expect(await lastVariableOfMailer(page)).toEqual({ name: "ORRERY_CALLS", value: "films:80" })
  })

  await test.step("the keyboard changes its kind", async () => {
    await openMenuByKeyboard(page, "deployments/default/mailer")
    await focusAndPress(page.getByRole("menuitem", { name: "Calls" }), "ArrowRight")
    await focusAndPress(page.getByRole("menuitem", { name: /^films/ }), "Enter")
    const chosen = page.getByRole("group", { name: "Call from mailer to films" })
    await expect(chosen).toBeFocused()
    const kind = chosen.getByRole("button", { name: "Kind of call" })
    await focusAndPress(kind, "Enter")
    await press(page.getByRole("menuitemradio", { name: /^Needed The/ }), "ArrowDown")
    await press(page.getByRole("menuitemradio", { name: /^Optional/ }), "Enter")
    await cluster.advanceUntil(async () => (await savedDraft(page)).includes("films:80=optional"))
    await expect(kind).toHaveText("Optional")
    await press(kind, "Escape")
    await expect(chosen).toBeHidden()
    await expect(workload(page, "mailer")).toBeFocused()
  })

  await test.step("in the Cluster view, a node opens in place", async () => {
    await showView(page, "cluster")
    await openByKeyboard(page, "node-1")
    await expect(view).toHaveAttribute("data-view", "cluster")
    await expect(view).toContainText("containerd")
    await expect(diagramItem(page, "node-2")).toBeAttached()
    await focusAndPress(diagramItem(page, "node-1"), "Escape")
    await expect(diagramItem(page, "node-1")).toHaveAttribute("data-disclosure", "closed")
  })
})
