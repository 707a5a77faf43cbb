import { describe, expect, it } from "vitest"
import type { Micros } from "../../core/base/time.ts"
import { ClusterScript } from "../../dev/testing/transcript.ts"
import type { Election } from "./leader-election.ts"

const hide = /^(?!.*(kube-controller-manager|kube-scheduler)[^/]*$)|namespaces| events /

/** A control plane, plus a spare host that runs a second replica of the component. */
function twoCandidates(component: string, seed = 1): ClusterScript {
  const script = new ClusterScript(
    { nodes: 0, without: component === "kube-scheduler" ? ["controllers"] : ["scheduler"] },
    { hide, spare: [component], seed },
  )
  script.execute("run 30s")
  return script
}

/** The hosts on which the component is running and considers itself the leader. */
function leaders(script: ClusterScript, component: string): readonly string[] {
  return ["control-plane", "spare"].filter(
    (host) =>
      script.runs(host, component) &&
      script.state<{ readonly election?: Election }>(host, component).election?.state === "leader",
  )
}

/** Runs in steps of 100 ms, and returns the highest number of simultaneous leaders. */
function mostAtOnce(script: ClusterScript, component: string, forSeconds: number): number {
  let most = 0
  for (let i = 0; i < forSeconds * 10; i++) {
    script.execute("run 100ms")
    most = Math.max(most, leaders(script, component).length)
  }
  return most
}

describe("two candidates", () => {
  it("elect one leader, and fail over once the Lease has been unchanged for 15 s", () => {
    const script = twoCandidates("kube-controller-manager")
    expect(script.execute("run 60s")).toBe("")
    expect(leaders(script, "kube-controller-manager")).toEqual(["control-plane"])
    script.execute("kill kube-controller-manager on control-plane\nstop kube-controller-manager on control-plane")
    const [line = ""] = script.execute("run 30s").split("\n")
    expect(line).toMatch(/holder spare$/)
    const seconds = Number(line.trim().split(" ")[0]) - 90
    expect(seconds).toBeGreaterThan(13)
    expect(seconds).toBeLessThan(20)
  })

  it("fail over immediately when the leader releases the Lease on shutdown", () => {
    const script = twoCandidates("kube-scheduler")
    expect(script.execute("stop kube-scheduler on control-plane\nrun 10s")).toMatchInlineSnapshot(`
      "  30.0  kube-scheduler     update leases kube-scheduler: holder nobody
        32.0  kube-scheduler     update leases kube-scheduler: holder spare"
    `)
    expect(script.runs("control-plane", "kube-scheduler")).toBe(false)
  })

  it("never both lead during a partition, and the partitioned leader exits after 12 s @medium", () => {
    for (const seed of [1, 2, 3]) {
      const script = twoCandidates("kube-controller-manager", seed)
      const [leader] = leaders(script, "kube-controller-manager")
      // Move leadership to the spare host, the only one that can be partitioned from the API server.
      if (leader === "control-plane")
        script.execute(
          "stop kube-controller-manager on control-plane\nrun 25s\nstart kube-controller-manager on control-plane\nrun 5s",
        )
      expect(leaders(script, "kube-controller-manager")).toEqual(["spare"])
      script.execute("cut spare")
      expect(mostAtOnce(script, "kube-controller-manager", 11)).toBe(1)
      expect(mostAtOnce(script, "kube-controller-manager", 1.5)).toBeLessThanOrEqual(1)
      expect(leaders(script, "kube-controller-manager")).toEqual([])
      expect(mostAtOnce(script, "kube-controller-manager", 15)).toBe(1)
      expect(leaders(script, "kube-controller-manager")).toEqual(["control-plane"])
      script.execute("heal spare")
      expect(mostAtOnce(script, "kube-controller-manager", 30)).toBe(1)
    }
  })

  it("do not both lead after the leader hangs: it exits as soon as it resumes", () => {
    const script = twoCandidates("kube-controller-manager")
    script.execute("hang kube-controller-manager on control-plane\nrun 40s")
    expect(leaders(script, "kube-controller-manager")).toContain("spare")
    script.execute("resume kube-controller-manager on control-plane\nrun 10ms")
    expect(leaders(script, "kube-controller-manager")).toEqual(["spare"])
  })

  it("count a renewal from when it was sent, not from when the response arrived", () => {
    const script = twoCandidates("kube-controller-manager")
    const self = (): Election =>
      script.state<{ readonly election: Election }>("control-plane", "kube-controller-manager").election
    while (!self().busy) script.world.run((script.world.now + 100) as Micros)
    const sentAt = script.world.now
    script.execute("hang kube-apiserver on control-plane\nrun 4s\nresume kube-apiserver on control-plane\nrun 500ms")
    expect(self().busy).toBe(false)
    expect(self().renewedAt).toBeLessThanOrEqual(sentAt)
    expect(self().state).toBe("leader")
  })

  it("keep their leader through a short API server outage, but not a long one", () => {
    const script = twoCandidates("kube-controller-manager")
    const before = script.state<{ readonly election: Election }>("control-plane", "kube-controller-manager").election
      .identity
    script.execute("kill kube-apiserver on control-plane\nrun 20s")
    expect(
      script.state<{ readonly election: Election }>("control-plane", "kube-controller-manager").election.identity,
    ).toBe(before)
    expect(leaders(script, "kube-controller-manager")).toEqual(["control-plane"])
    script.execute("stop kube-apiserver on control-plane\nrun 14s")
    expect(leaders(script, "kube-controller-manager")).toEqual([])
    script.execute("start kube-apiserver on control-plane\nrun 60s")
    expect(leaders(script, "kube-controller-manager")).toHaveLength(1)
  })
})
