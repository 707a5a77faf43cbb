import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { openCluster } from "../fixtures/diagram.ts"
import type { WorkerRequest } from "../protocol/protocol.ts"

const command = (line: string): WorkerRequest => ({ type: "run", run: line, line, stdin: "", follow: false })

test.each<[string, WorkerRequest]>([
  ["a crash", { type: "act", action: { type: "host/crash", host: "node-2" } }],
  ["a partition", { type: "act", action: { type: "link/partition", host: "node-2" } }],
  ["a stopped kubelet", command("ssh node-2 systemctl stop kubelet")],
])(
  "the sequence follows %s to its eviction and the new Pod, and leaves out another node's @slow",
  async (_, request) => {
    const { run, after, look, diagram } = await openCluster({ nodes: 4 }, { parts: [], hiddenNamespaces: [] })
    const { now: start } = await run("kubectl create deployment web --image=nginx:1.27 --replicas=4")
    await after(request, 30)
    await after({ type: "act", action: { type: "host/crash", host: "node-3" } }, 450)
    for (let frame = 0; frame < 20; frame++) await look({ parts: ["sequence"], action: 2 })
    const essentials = diagram.sequence?.messages.filter(({ essential }) => essential) ?? []
    const late = essentials.filter(({ sentAt }) => sentAt > start + seconds(300)).map(({ label }) => label)
    expect(late.filter((label) => /^DELETE pods.*web/.test(label))).toHaveLength(1)
    expect(late.join()).toMatch(/DELETE pods.*POST pods.*binding.*StartContainer/)
    expect(essentials.map(({ label }) => label).join()).not.toContain("node-3")
    expect(diagram.sequence?.truncated).toBe(false)
  },
)
