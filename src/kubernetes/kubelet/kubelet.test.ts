import { describe, expect, it } from "vitest"
import type { Micros } from "../../core/base/time.ts"
import { ClusterScript } from "../../dev/testing/transcript.ts"
import type { KubeletState } from "./kubelet-state.ts"

const quiet = / {2}apiserver | namespaces|holder apiserver|kube-|-controller/

function cluster(hide: RegExp = quiet): ClusterScript {
  return new ClusterScript({ nodes: 1, without: ["scheduler"] }, { hide })
}

interface HeartbeatObject {
  readonly spec: { readonly renewTime: string }
  readonly status: { readonly conditions: readonly { readonly type: string; readonly lastHeartbeatTime: string }[] }
}

const objectAt = (script: ClusterScript, key: string): HeartbeatObject =>
  script.object(key) as unknown as HeartbeatObject
const renewedAt = (script: ClusterScript): number =>
  Date.parse(objectAt(script, "leases/kube-node-lease/node-1").spec.renewTime) / 1000
const heartbeatAt = (script: ClusterScript): number =>
  Date.parse(
    objectAt(script, "nodes/node-1").status.conditions.find(({ type }) => type === "Ready")?.lastHeartbeatTime ?? "",
  ) / 1000

/** Runs the cluster, samples `of` every second, and returns each new value. */
function values(script: ClusterScript, forSeconds: number, of: (script: ClusterScript) => number): readonly number[] {
  const seen: number[] = []
  for (let i = 0; i < forSeconds; i++) {
    script.execute("run 1s")
    const value = of(script)
    if (value !== seen.at(-1)) seen.push(value)
  }
  return seen
}

const gaps = (times: readonly number[]): readonly number[] => times.slice(1).map((time, i) => time - (times[i] ?? 0))

describe("a kubelet", () => {
  it("records its startup events, creates the Node and the CSINode, and becomes Ready once both exist and the network is ready", () => {
    expect(cluster().execute("run 12s")).toMatchInlineSnapshot(`
      "   1.9  kubelet:node-1     create events Starting: Starting kubelet.
         1.9  kubelet:node-1     create events NodeHasSufficientMemory: Node node-1 status is now: NodeHasSufficientMemory
         1.9  kubelet:node-1     create events NodeHasNoDiskPressure: Node node-1 status is now: NodeHasNoDiskPressure
         1.9  kubelet:node-1     create events NodeHasSufficientPID: Node node-1 status is now: NodeHasSufficientPID
         2.0  kubelet:node-1     create nodes node-1: ready False +not-ready:NoSchedule
         2.0  kubelet:node-1     patch events NodeHasSufficientMemory: Node node-1 status is now: NodeHasSufficientMemory x2
         2.0  kubelet:node-1     patch events NodeHasNoDiskPressure: Node node-1 status is now: NodeHasNoDiskPressure x2
         2.0  kubelet:node-1     patch events NodeHasSufficientPID: Node node-1 status is now: NodeHasSufficientPID x2
         2.2  kubelet:node-1     create csinodes node-1
         2.3  kubelet:node-1     patch nodes/status node-1: ready True
         2.3  kubelet:node-1     create events NodeReady: Node node-1 status is now: NodeReady
        11.9  kubelet:node-1     create leases node-1: holder node-1"
    `)
  })

  it("renews its Lease every 10 s, with up to 4% jitter @medium", () => {
    const script = cluster()
    script.execute("run 20s")
    const between = gaps(values(script, 300, renewedAt))
    expect(between.length).toBeGreaterThanOrEqual(28)
    expect(Math.min(...between)).toBeGreaterThanOrEqual(10)
    expect(Math.max(...between)).toBeLessThan(10.41)
    expect(new Set(between).size).toBeGreaterThan(20)
  })

  it("reports an unchanged status every five minutes, with 50% jitter on the first interval @slow", () => {
    const script = cluster()
    script.execute("run 20s")
    const [first = 0, ...later] = gaps(values(script, 1_500, heartbeatAt))
    expect(first).toBeGreaterThanOrEqual(150)
    expect(first).toBeLessThanOrEqual(460)
    expect(later.length).toBeGreaterThanOrEqual(2)
    for (const gap of later) expect(Math.abs(gap - 300)).toBeLessThanOrEqual(10)
  })

  it("resumes renewing its Lease after being frozen with a request in flight", () => {
    const script = cluster()
    script.execute("run 30s")
    const calls = (): string | undefined => script.state<KubeletState>("node-1", "kubelet").lease.call
    while (calls() === undefined) script.world.run((script.world.now + 300) as Micros)
    const requestedAt = script.world.now
    script.execute("hang kubelet on node-1\nrun 30s")
    expect(calls()).toBe("update")
    // The response arrived long ago but is only read now, so the next renewal is timed from now.
    script.execute("resume kubelet on node-1\nrun 1s")
    expect(calls()).toBeUndefined()
    const between = gaps(values(script, 60, renewedAt))
    expect(renewedAt(script)).toBeGreaterThan(1_767_268_800 + requestedAt / 1e6 + 40)
    expect(between.slice(1).every((gap) => gap >= 10 && gap < 10.41)).toBe(true)
  })

  it("survives a long API server outage: renews within seconds of recovery and sends the events that it missed @medium", () => {
    const script = cluster()
    script.execute("run 30s\nstop kube-apiserver on control-plane\nrun 20s\nkill kubelet on node-1\nrun 40s")
    const transcript = script.execute("start kube-apiserver on control-plane\nrun 30s")
    expect(transcript).toContain("Starting: Starting kubelet.")
    const back = values(script, 30, renewedAt)
    expect(gaps(back).every((gap) => gap >= 10 && gap < 10.41)).toBe(true)
  })

  it("restores its status on the next tick after another client overwrites it", () => {
    const script = cluster(/events|-controller/)
    script.execute("run 30s")
    const transcript = script.execute(`
      PATCH /api/v1/nodes/node-1/status {"status":{"conditions":[{"type":"Ready","status":"False","reason":"Somebody","message":"said so"}]}}
      run 11s
    `)
    expect(transcript.split("\n").map((line) => line.slice(8))).toEqual([
      "admin              patch nodes/status node-1: ready False",
      "kubelet:node-1     patch nodes/status node-1: ready True",
    ])
  })
})
