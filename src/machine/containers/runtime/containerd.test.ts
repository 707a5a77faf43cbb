import { describe, expect, it } from "vitest"
import { PodTranscript } from "../../../dev/testing/pod-transcript.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"
import { conditionsOf } from "../../../kubernetes/kubelet/node-status/node-status.ts"

const path = "/api/v1/namespaces/default/pods"
const pod = (name: string): string =>
  `POST ${path} ${JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name }, spec: { nodeName: "node-1", containers: [{ name: "web", image: "nginx:1.27" }] } })}`

/** A ready node with one Pod. */
function node(): PodTranscript {
  const script = new ClusterScript({ nodes: 1, without: ["scheduler"], delays: { pull: "500ms" } })
  script.execute("run 12s")
  const transcript = new PodTranscript(script)
  transcript.execute(`${pod("web")}\nrun 20s`)
  return transcript
}

/** The status and message of the node's Ready condition. */
function readiness({ script }: PodTranscript): string {
  const ready = conditionsOf(script.object("nodes/node-1")).find(({ type }) => type === "Ready")
  return `${ready?.status}: ${ready?.message}`
}

const servers = ({ script }: PodTranscript): number =>
  (script.world.kernels[0]?.hosts ?? [])
    .flatMap(({ actors }) => actors)
    .filter((actor) => actor?.program === "web-server" && actor.condition !== "ended").length

describe("a node without its container runtime", () => {
  it("keeps containers running but starts and stops none, is NotReady after 30 s, and catches up when the runtime returns @medium", () => {
    const transcript = node()
    expect(transcript.execute(`stop containerd on node-1\nrun 5s\n${pod("late")}\nDELETE ${path}/web\nrun 40s`))
      .toMatchInlineSnapshot(`
      "  37.05  late is created
        37.05  web: grace 30
        37.05  web/web Killing: Stopping container web
        37.05  late: PodReadyToStartContainers False, Initialized True, Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), PodScheduled True, web ContainerCreating
        37.15  web FailedKillPod: error killing pod: failed to "KillPodSandbox" with KillPodSandboxError: "rpc error: code = Unavailable desc = connection error: desc = \\"transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused\\""
        37.55  late FailedCreatePodSandBox: Failed to create pod sandbox: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused""
    `)
    expect([servers(transcript), readiness(transcript)]).toEqual([1, "False: container runtime is down"])
    transcript.execute("run 180s")
    expect(readiness(transcript)).toMatch(
      /^False: \[container runtime is down, PLEG is not healthy: pleg was last seen active 3m\d+\.\d+s ago; threshold is 3m0s\]$/,
    )
    expect(transcript.execute("start containerd on node-1\nrun 20s")).toMatchInlineSnapshot(`
      " 260.65  web/web Killing x2: Stopping container web
       260.75  web: phase Succeeded, PodReadyToStartContainers False, Initialized True(PodCompleted), Ready False(PodCompleted), ContainersReady False(PodCompleted), web ended(0 Completed)
       260.90  web: grace 0
       260.90  web is gone
       261.10  late/web Pulled: Container image "nginx:1.27" already present on machine and can be accessed by the pod
       261.15  late: PodReadyToStartContainers True
       261.15  late/web Created: Container created
       261.15  late/web Started: Container started
       261.20  late: phase Running, Ready True, ContainersReady True, ip 10.244.0.3, web running ready"
    `)
    expect([servers(transcript), readiness(transcript)]).toEqual([1, "True: kubelet is posting ready status"])
  })

  it("is unaffected by a quick restart of the runtime", () => {
    const transcript = node()
    expect(transcript.execute("kill containerd on node-1\nrun 60s")).toBe("")
    expect(readiness(transcript)).toBe("True: kubelet is posting ready status")
  })

  it("detects, once the runtime returns, that a container exited in the meantime @medium", () => {
    const transcript = node()
    expect(transcript.execute("stop containerd on node-1\nrun 1s\nkill web/web on node-1\nrun 20s")).toBe("")
    expect(transcript.execute("start containerd on node-1\nrun 5s")).toMatchInlineSnapshot(`
      "  53.85  web/web Pulled: Container image "nginx:1.27" already present on machine and can be accessed by the pod
        53.90  web: Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), web ended(137 Error)
        53.90  web/web Created x2: Container created
        53.90  web/web Started x2: Container started
        53.95  web: Ready True, ContainersReady True, web running ready restarts=1"
    `)
  })

  it("waits two minutes for a runtime that hangs @medium", () => {
    const transcript = node()
    expect(transcript.execute(`hang containerd on node-1\nrun 1s\n${pod("late")}\nrun 130s`)).toMatchInlineSnapshot(`
      "  33.05  late is created
        33.05  late: PodReadyToStartContainers False, Initialized True, Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), PodScheduled True, web ContainerCreating
       152.05  late FailedCreatePodSandBox: Failed to create pod sandbox: rpc error: code = DeadlineExceeded desc = context deadline exceeded"
    `)
    expect(readiness(transcript)).toBe("False: container runtime is down")
    expect(transcript.execute("resume containerd on node-1\nrun 15s")).toMatchInlineSnapshot(`
      " 165.60  late/web Pulled: Container image "nginx:1.27" already present on machine and can be accessed by the pod
       165.65  late: PodReadyToStartContainers True, ip 10.244.0.3
       165.65  late/web Created: Container created
       165.65  late/web Started: Container started
       165.70  late: phase Running, Ready True, ContainersReady True, web running ready"
    `)
  })

  it("cannot start its kubelet until the runtime returns @medium", () => {
    const transcript = node()
    transcript.execute("stop containerd on node-1\nrun 1s\nkill kubelet on node-1\nrun 35s")
    expect(transcript.script.runs("node-1", "kubelet")).toBe(false)
    transcript.execute("start containerd on node-1\nrun 15s")
    expect([transcript.script.runs("node-1", "kubelet"), servers(transcript)]).toEqual([true, 1])
  })
})
