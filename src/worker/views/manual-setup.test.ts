import { expect, test } from "vitest"
import { seconds, type Micros } from "../../core/base/time.ts"
import { FakePage } from "../fixtures/page.ts"
import type { Frame } from "../protocol/protocol.ts"

test("the page shows machines that form no cluster yet, and then the cluster that kubeadm creates @slow", async () => {
  const page = await new FakePage(1).boot(1, { setup: "manual", nodes: 1 })
  const look = async (): Promise<Frame> => {
    const parts = ["graph", "etcd", "controlPlane", "pod", "sequence"] as const
    page.send({ type: "frame", watch: [], diagram: { parts, hiddenNamespaces: [] } })
    await page.advance()
    return page.last("frame") as Frame
  }
  const before = await look()
  expect(before.diagram?.graph?.objects).toEqual([])

  const line = "ssh control-plane kubeadm init"
  page.send(
    { type: "run", run: line, line, stdin: "", follow: false },
    { type: "seek", at: (before.now + seconds(30)) as Micros, beyond: true },
  )
  await page.advance()
  const keys = (await look()).diagram?.graph?.objects.map(({ key }) => key)
  expect(keys).toContain("pods/kube-system/kube-apiserver-control-plane")

  // Without a Pod network, both CoreDNS Pods wait for the scheduler, whether or not their namespace is shown.
  page.send({ type: "frame", watch: [], diagram: { parts: ["graph"], hiddenNamespaces: ["kube-system"] } })
  await page.advance()
  expect((page.last("frame") as Frame).diagram?.graph?.unscheduled).toBe(2)
})
