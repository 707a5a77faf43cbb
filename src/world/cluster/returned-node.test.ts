import { describe, expect, it } from "vitest"
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import { deployments, Lab, nginx } from "../../dev/testing/lab.ts"

const node2 = 3
const agent = {
  apiVersion: "apps/v1",
  kind: "DaemonSet",
  metadata: { name: "agent" },
  spec: {
    selector: { matchLabels: { app: "agent" } },
    template: {
      metadata: { labels: { app: "agent" } },
      spec: { containers: [{ name: "agent", image: "nginx:1.27" }] },
    },
  },
}

interface PodView {
  readonly metadata: { readonly name: string; readonly namespace: string; readonly deletionTimestamp?: string }
  readonly spec: { readonly nodeName?: string }
  readonly status: {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[]
    readonly containerStatuses?: readonly { readonly restartCount: number }[]
  }
}

/**
 * Summarizes each Pod on the node (workload, readiness, restart count, and whether it is terminating) and the number of
 * running containers.
 */
function nodeSummary(lab: Lab): string {
  const pods = (lab.all("Pod") as unknown as readonly PodView[]).filter(
    ({ metadata, spec }) => metadata.namespace === "default" && spec.nodeName === "node-2",
  )
  const summaries = pods.map(({ metadata, status }) => {
    const ready = status.conditions?.some(({ type, status: is }) => type === "Ready" && is === "True")
      ? "ready"
      : "not ready"
    return `${metadata.name.replace(/-.*/, "")} ${ready} ${status.containerStatuses?.[0]?.restartCount}${metadata.deletionTimestamp ? " going" : ""}`
  })
  const running = (lab.world.kernels[0]?.hosts[node2 - 1]?.actors ?? []).filter(
    (actor) => actor?.program === "web-server" && actor.condition !== "ended",
  )
  return `${summaries.join(", ")}; ${running.length} run`
}

/**
 * Takes a node with a Deployment Pod and a DaemonSet Pod down for `away`. Returns its summary at the end of the outage
 * and a minute after its return.
 */
function runOutage(
  down: readonly [fault: string, process?: string],
  up: readonly [fault: string, process?: string],
  away: Micros,
): readonly string[] {
  const lab = new Lab()
  lab.request("POST", deployments, nginx())
  lab.request("POST", "/apis/apps/v1/namespaces/default/daemonsets", agent)
  lab.run(seconds(20))
  expect(nodeSummary(lab)).toBe("agent ready 0, web ready 0; 2 run")
  lab.fault(node2, ...down)
  lab.run(away)
  const before = nodeSummary(lab)
  lab.fault(node2, ...up)
  lab.run(seconds(65))
  return [before, nodeSummary(lab)]
}

const machine = [["host/crash"], ["host/restart"]] as const
const frozen = [["host/hang"], ["host/resume"]] as const
const runtime = [
  ["process/stop", "containerd"],
  ["process/start", "containerd"],
] as const
const kubelet = [
  ["process/stop", "kubelet"],
  ["process/start", "kubelet"],
] as const

describe("a node that returns after an outage @slow", () => {
  it.each([
    [
      "powered off within the grace period: its Pods stay Ready and restart",
      machine,
      seconds(20),
      "agent ready 0, web ready 0; 0 run",
      "agent ready 1, web ready 1; 2 run",
    ],
    [
      "powered off within the toleration: its Pods restart",
      machine,
      minutes(2),
      "agent not ready 0, web not ready 0; 0 run",
      "agent ready 1, web ready 1; 2 run",
    ],
    [
      "powered off beyond the toleration: the evicted Pod is gone, and the DaemonSet Pod stays",
      machine,
      minutes(8),
      "agent not ready 0, web not ready 0 going; 0 run",
      "agent ready 1; 1 run",
    ],
    [
      "kubelet down within the toleration: its containers keep running and are adopted",
      kubelet,
      minutes(2),
      "agent not ready 0, web not ready 0; 2 run",
      "agent ready 0, web ready 0; 2 run",
    ],
    [
      "kubelet down beyond the toleration: the evicted Pod keeps running, then is stopped",
      kubelet,
      minutes(8),
      "agent not ready 0, web not ready 0 going; 2 run",
      "agent ready 0; 1 run",
    ],
    [
      "frozen within the toleration: its Pods are ready again",
      frozen,
      minutes(2),
      "agent not ready 0, web not ready 0; 2 run",
      "agent ready 0, web ready 0; 2 run",
    ],
    [
      "frozen beyond the toleration: the evicted Pod is stopped",
      frozen,
      minutes(8),
      "agent not ready 0, web not ready 0 going; 2 run",
      "agent ready 0; 1 run",
    ],
    [
      "runtime down within the toleration: its containers keep running and are adopted",
      runtime,
      minutes(2),
      "agent ready 0, web ready 0; 2 run",
      "agent ready 0, web ready 0; 2 run",
    ],
    [
      "runtime down beyond the toleration: the evicted Pod keeps running, then is stopped",
      runtime,
      minutes(8),
      "agent ready 0, web ready 0 going; 2 run",
      "agent ready 0; 1 run",
    ],
  ] as const)("%s", (_what, [down, up], away, meanwhile, then) => {
    expect(runOutage(down, up, away)).toEqual([meanwhile, then])
  })

  it("has its containers adopted by a killed and restarted kubelet, with no visible effect", () => {
    expect(runOutage(["process/kill", "kubelet"], ["process/start", "kubelet"], minutes(2))).toEqual([
      "agent ready 0, web ready 0; 2 run",
      "agent ready 0, web ready 0; 2 run",
    ])
  })
})
