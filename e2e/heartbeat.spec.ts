import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { dismiss, expectFocusIn, flushFocusChanges, press, pressShortcut } from "./support/keyboard.ts"
import {
  chooseAction,
  clickControl,
  diagramItem,
  elapsedSeconds,
  eventSeconds,
  heartbeatRing,
  nodeWithStatus,
  openMockEngine,
  setSpeed,
} from "./support/page.ts"

const readyAndRunning = /Node status: Ready\. The machine is running\.$/

test("a frozen machine's Node turns Unknown and is tainted, and is Ready again after it resumes @slow", async ({
  page,
  cluster,
}) => {
  const node = diagramItem(page, "node-2")
  await expect.poll(() => heartbeatRing(page, "node-2")).toBeGreaterThan(0.7)

  await chooseAction(page, "node-2", "host/hang")
  await expect(page.getByTestId("machine-node-2")).toContainText("machine frozen")
  // The control plane has not noticed yet.
  await expect(node).toHaveAccessibleName(/Node status: Ready\. The machine is frozen/)

  await cluster.advance(35)
  await expect.poll(() => heartbeatRing(page, "node-2")).toBeLessThan(0.4)
  // Play instead of stepping, because the diagram's captions appear only while the cluster plays.
  await setSpeed(page, "10×")
  await page.getByTestId("play").click()
  await expect(nodeWithStatus(page, "node-2", "Unknown")).toBeVisible()
  await expect(page.getByTestId("caption")).toContainText("Node lifecycle controller")
  await cluster.advance(10)
  const frozen = await eventSeconds(page, "host/hang", "node-2")
  const unknown = await eventSeconds(page, "node/unknown", "node-2")
  // The grace period is 50 s from the last heartbeat, which was up to 10 s before the freeze. The node lifecycle
  // controller checks every 5 s.
  expect(unknown - frozen).toBeGreaterThanOrEqual(39)
  expect(unknown - frozen).toBeLessThanOrEqual(56)
  expect(await heartbeatRing(page, "node-2")).toBe(0)
  expect(await heartbeatRing(page, "node-1")).toBeGreaterThan(0.5)

  await node.click()
  await expect(page.getByTestId("believed")).toContainText("Unknown")
  await expect(page.getByTestId("taints")).toContainText("node.kubernetes.io/unreachable:NoExecute")
  await expect(page.getByTestId("taints")).toContainText("node.kubernetes.io/unreachable:NoSchedule")
  await expect(page.getByTestId("conditions")).toContainText("NodeStatusUnknown")
  await expect(page.getByTestId("yaml").first()).toContainText(/resourceVersion: "\d+"/)

  await chooseAction(page, "node-2", "host/resume")
  await cluster.advance(30)
  await expect(node).toHaveAccessibleName(readyAndRunning)
  await expect(page.getByTestId("taints")).toBeHidden()
  expect(await heartbeatRing(page, "node-2")).toBeGreaterThan(0.5)
})

test("a Node recovers when its machine restarts after a crash, or its partition heals @long", async ({
  page,
  cluster,
}) => {
  await chooseAction(page, "node-3", "host/crash")
  await expect(page.getByTestId("machine-node-3")).toContainText("machine off")
  await page.getByTestId("next-interesting").click()
  await expect(nodeWithStatus(page, "node-3", "Unknown")).toBeVisible()
  const crashed = await eventSeconds(page, "host/crash", "node-3")
  expect((await eventSeconds(page, "node/unknown", "node-3")) - crashed).toBeGreaterThanOrEqual(39)
  await chooseAction(page, "node-3", "host/restart")
  await cluster.advanceUntil(nodeWithStatus(page, "node-3", "Ready"), 20)
  await expect(diagramItem(page, "node-3")).toHaveAccessibleName(readyAndRunning)

  await chooseAction(page, "node-1", "link/partition")
  await expect(page.getByTestId("machine-node-1")).toContainText("partitioned")
  await cluster.advanceUntil(nodeWithStatus(page, "node-1", "Unknown"), 20)
  await chooseAction(page, "node-1", "link/heal")
  await cluster.advanceUntil(nodeWithStatus(page, "node-1", "Ready"), 20)
})

test("a control plane component can be stopped and started @long", async ({ page, cluster }) => {
  const id = "control-plane/kube-controller-manager"
  const manager = diagramItem(page, id)
  await expect(manager).toHaveAccessibleName(/: running\.$/)
  await chooseAction(page, id, "process/stop")
  await cluster.advance(30)
  await expect(manager).toHaveAccessibleName(/stopped/)
  await manager.click({ button: "right" })
  await expect(page.getByRole("menuitem")).toHaveText([/Start kube-controller-manager/])
  await press(page.getByRole("menu"), "ArrowDown")
  await press(page.getByRole("menuitem", { name: /Start kube-controller-manager/ }), "Enter")
  await cluster.advance(60)
  await expect(manager).toHaveAccessibleName(/running/)
})

test("a right click on another item replaces the open menu @slow", async ({ page }) => {
  await openMockEngine(page)
  await diagramItem(page, "node-1").click({ button: "right" })
  await expectFocusIn(page.getByRole("menu", { name: "Actions for node-1" }))
  await diagramItem(page, "node-3").click({ button: "right" })
  const menu = page.getByRole("menu", { name: "Actions for node-3" })
  await expect(menu).toBeVisible()
  // Closing the first menu must not take the focus from the second menu, because a menu closes when it loses the focus.
  await flushFocusChanges(page)
  await expect(menu).toBeVisible()
  await dismiss(page)
  await expect(diagramItem(page, "node-3")).toBeFocused()
})

// The next two tests let the cluster play in real time, instead of advancing it explicitly.

test("the timeline pauses, steps by single events, speeds up and slows down @long", async ({ page, cluster }) => {
  const play = page.getByTestId("play")
  await play.click()
  await expect.poll(() => elapsedSeconds(page)).toBeGreaterThan(60)
  await play.click()
  await expect(play).toHaveAccessibleName("Play")
  const pausedAt = await elapsedSeconds(page)
  await cluster.waitForFrames(4)
  expect(await elapsedSeconds(page)).toBe(pausedAt)

  const eventNumber = async (): Promise<number> =>
    Number((await page.getByTestId("event-number").textContent())?.replace(/\D/g, ""))
  const first = await eventNumber()
  for (let i = 1; i <= 5; i++) {
    await clickControl(page, "step")
    await expect.poll(eventNumber).toBe(first + i)
  }
  const steppedTo = await elapsedSeconds(page)
  expect(steppedTo - pausedAt).toBeLessThan(10)

  await play.click()
  await expect(play).toHaveAccessibleName("Pause")
  await setSpeed(page, "100×")
  await expect.poll(() => elapsedSeconds(page)).toBeGreaterThan(steppedTo + 60)

  await setSpeed(page, "1/1,000×")
  const slowedAt = await elapsedSeconds(page)
  await expect.poll(() => elapsedSeconds(page)).toBeGreaterThan(slowedAt)
})

test("a machine can be crashed, inspected and restarted by keyboard @slow", async ({ page }) => {
  await EngineDriver.open(page)
  const node = diagramItem(page, "node-2")
  await pressShortcut(page, "d")
  await expect(diagramItem(page, "services/default/kubernetes")).toBeFocused()
  await press(diagramItem(page, "services/default/kubernetes"), "ArrowDown")
  await press(node, "m")
  await press(page.getByRole("menuitem", { name: /^Crash the machine/ }), "Enter")
  await expect(page.getByTestId("machine-node-2")).toContainText("machine off")
  await press(node, "n")
  await expect(node).toHaveAccessibleName(/Node status: Unknown/)
  await press(node, "Enter")
  await expect(page.getByTestId("believed")).toContainText("Unknown")
  await press(node, "Shift+F10")
  await press(page.getByRole("menuitem", { name: /^Restart the machine/ }), "Enter")
  await press(node, "Space")
  await expect(page.getByTestId("play")).toHaveAccessibleName("Pause")
  await press(node, "]", "]", "]", "]")
  await expect(page.getByTestId("speed")).toHaveText("20×")
  await expect(node).toHaveAccessibleName(/Node status: Ready/)
})
