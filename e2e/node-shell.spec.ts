import { test } from "./support/fixtures.ts"
import { focusAndPress } from "./support/keyboard.ts"
import { nodeWithStatus, openMenuByKeyboard } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"

test("a node shell opens by keyboard, stops and starts the kubelet, and lists the Service rules @long", async ({
  page,
  cluster,
}) => {
  const terminal = new Terminal(page, cluster)
  await openMenuByKeyboard(page, "node-2")
  await focusAndPress(page.getByTestId("open-shell"), "Enter")
  await terminal.waitForOutput(/root@node-2:~#/)
  await terminal.run("systemctl stop kubelet")
  await cluster.advanceUntil(nodeWithStatus(page, "node-2", "Unknown"), 30)
  await terminal.run("iptables-save | grep 'default/kubernetes:https cluster IP'")
  await terminal.expectText(/^-A KUBE-SVC-NPX46M4PTM/m)
  await terminal.run("systemctl start kubelet")
  await cluster.advanceUntil(nodeWithStatus(page, "node-2", "Ready"), 10)
})
