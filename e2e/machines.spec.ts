import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { dismiss, expectFocusIn, focusAndPress } from "./support/keyboard.ts"
import { diagramItem, expectAccessible, nodeWithStatus, openSubmenuByKeyboard } from "./support/page.ts"

test("a machine is added to a zone, joins, is removed after a confirmation, and its Node is deleted @long", async ({
  page,
  cluster,
}) => {
  const added = diagramItem(page, "node-4")
  // The notice about the removed machine stands above the diagram, so only the horizontal places stay.
  const positions = async (): Promise<unknown[]> =>
    Promise.all(["node-1", "node-2", "node-3"].map(async (name) => (await diagramItem(page, name).boundingBox())?.x))
  await page.getByTestId("zone-add-zone-b").click()
  await expect(added).toHaveAccessibleName(/node-4, machine in zone-b, not registered as a Node/)
  await cluster.advanceUntil(nodeWithStatus(page, "node-4", "Ready"), 10)
  await expect(added).toHaveAccessibleName(/node-4, node in zone-b. Node status: Ready/)
  await added.click({ button: "right" })
  await focusAndPress(page.getByTestId("manage-node"), "ArrowRight")
  await page.getByTestId("remove-machine").click()
  await expect(page.getByTestId("remove-dialog")).toContainText("The cloud controller manager deletes a Node")
  await expectAccessible(page)
  await dismiss(page)
  await expect(added).toBeVisible()
  await added.click({ button: "right" })
  await focusAndPress(page.getByTestId("manage-node"), "ArrowRight")
  await page.getByTestId("remove-machine").click()
  await expectFocusIn(page.getByTestId("remove-dialog"))
  await page.getByTestId("remove-yes").click()
  await expect(added).toBeHidden()
  const orphanedNodes = page.getByTestId("left-nodes")
  await expect(orphanedNodes).toContainText("The machine for node-4 was removed")
  await expectAccessible(page)
  const before = await positions()
  await page.getByTestId("delete-node-4").click()
  // Two seconds are too short for the cloud controller manager to delete the Node by itself, so the button must have
  // done it.
  await cluster.advance(2)
  await expect(orphanedNodes).toBeHidden()
  expect(await positions()).toEqual(before)
})

test("a zone is added and removed by keyboard @long", async ({ page }) => {
  await EngineDriver.open(page)
  const openMachinesMenu = (): Promise<void> => openSubmenuByKeyboard(page, "diagram-options", "machines")
  await openMachinesMenu()
  await focusAndPress(page.getByTestId("add-zone"), "Enter")
  await expect(diagramItem(page, "node-4")).toHaveAccessibleName(/machine in zone-d/)
  await openMachinesMenu()
  await expect(page.getByTestId("remove-zone-a")).toBeHidden()
  await focusAndPress(page.getByTestId("remove-zone-d"), "Enter")
  await expect(page.getByTestId("remove-dialog")).toContainText("Remove zone-d and its machines (1)?")
  await focusAndPress(page.getByTestId("remove-yes"), "Enter")
  await expect(diagramItem(page, "node-4")).toBeHidden()
})
