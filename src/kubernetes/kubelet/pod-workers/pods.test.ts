import { describe, expect, it } from "vitest"
import type { Audit } from "../../apiserver/audit.ts"
import type { PodStatus } from "../../../core/api/kinds/core/pod/types.ts"
import { PodTranscript } from "../../../dev/testing/pod-transcript.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"

/**
 * Starts a cluster with one ready node, and returns a transcript of its Pods. By default, every image pull takes half a
 * second.
 */
function node(delays: { readonly pull?: string } = { pull: "500ms" }): PodTranscript {
  const script = new ClusterScript({ nodes: 1, without: ["scheduler"], delays })
  script.execute("run 12s")
  return new PodTranscript(script)
}

const path = "/api/v1/namespaces/default/pods"
const pod = (name: string, spec: object): string =>
  `POST ${path} ${JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name, uid: "" }, spec: { nodeName: "node-1", ...spec } })}`
const shell = (transcript: string, name = "main"): object => ({
  name,
  image: "busybox:1.37",
  command: ["sh", "-c", transcript],
})
const statusOf = ({ script }: PodTranscript, name: string): PodStatus =>
  (script.object(`pods/default/${name}`)?.["status"] ?? {}) as PodStatus
/** The delete requests that kubelets made, whether or not they succeeded. */
function kubeletDeletes({ script: { world } }: PodTranscript): string[] {
  const servers = world.kernels
    .flatMap(({ hosts }) => hosts)
    .flatMap((host) => host?.actors ?? [])
    .flatMap((actor) => (actor?.program === "kube-apiserver" ? [actor.state as { readonly audit: Audit }] : []))
  const entries = servers.flatMap(({ audit }) => audit.entries.values())
  return entries
    .filter(({ user, verb }) => user.startsWith("system:node:") && verb === "delete")
    .map(({ resource, name, code }) => `${resource} ${name} ${code}`)
}

/** The times, in seconds, of the transcript lines that match. */
const times = (text: string, pattern: RegExp): number[] =>
  text
    .split("\n")
    .filter((line) => pattern.test(line))
    .map((line) => Number(line.trim().split(" ")[0]))

describe("a Pod on a node", () => {
  it("starts in order: initial status, sandbox, image, container, then Running and Ready with an IP", () => {
    const transcript = node()
    expect(transcript.execute(`${pod("web", { containers: [{ name: "web", image: "nginx:1.27" }] })}\nrun 5s`))
      .toMatchInlineSnapshot(`
      "  12.05  web is created
        12.05  web: PodReadyToStartContainers False, Initialized True, Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), PodScheduled True, web ContainerCreating
        12.55  web/web Pulling: Pulling image "nginx:1.27"
        12.55  web: PodReadyToStartContainers True
        13.05  web/web Pulled: Successfully pulled image "nginx:1.27" in 500ms (500ms including waiting). Image size: 72000000 bytes.
        13.05  web/web Created: Container created
        13.10  web/web Started: Container started
        13.10  web: phase Running, Ready True, ContainersReady True, ip 10.244.0.2, web running ready"
    `)
    expect(statusOf(transcript, "web").containerStatuses?.[0]).toMatchObject({
      ready: true,
      started: true,
      restartCount: 0,
      image: "docker.io/library/nginx:1.27",
      imageID: expect.stringMatching(/^docker\.io\/library\/nginx@sha256:[0-9a-f]{64}$/) as string,
    })
  })

  it("stops its containers when deleted, reaches a terminal phase, and is then removed", () => {
    const transcript = node()
    transcript.execute(`${pod("web", { containers: [{ name: "web", image: "nginx:1.27" }] })}\nrun 5s`)
    expect(transcript.execute(`DELETE ${path}/web\nrun 3s`)).toMatchInlineSnapshot(`
      "  17.05  web: grace 30
        17.05  web/web Killing: Stopping container web
        17.15  web: phase Succeeded, PodReadyToStartContainers False, Initialized True(PodCompleted), Ready False(PodCompleted), ContainersReady False(PodCompleted), web ended(0 Completed)
        17.85  web: grace 0
        17.90  web is gone"
    `)
    expect(transcript.script.object("pods/default/web")).toBeUndefined()
  })

  it("fails after activeDeadlineSeconds, once its containers have stopped", () => {
    const transcript = node()
    expect(
      transcript.execute(
        `${pod("short", { activeDeadlineSeconds: 5, terminationGracePeriodSeconds: 2, containers: [{ name: "main", image: "busybox:1.37", command: ["sleep", "3600"] }] })}\nrun 15s`,
      ),
    ).toMatchInlineSnapshot(`
      "  12.05  short is created
        12.05  short: PodReadyToStartContainers False, Initialized True, Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), PodScheduled True, main ContainerCreating
        12.55  short/main Pulling: Pulling image "busybox:1.37"
        12.55  short: PodReadyToStartContainers True
        13.05  short/main Pulled: Successfully pulled image "busybox:1.37" in 500ms (500ms including waiting). Image size: 2200000 bytes.
        13.05  short/main Created: Container created
        13.10  short/main Started: Container started
        13.10  short: phase Running, Ready True, ContainersReady True, ip 10.244.0.2, main running ready
        17.70  short DeadlineExceeded: Pod was active on the node longer than the specified deadline
        17.70  short: Ready False(PodFailed), ContainersReady False(PodFailed)
        17.85  short DeadlineExceeded x2: Pod was active on the node longer than the specified deadline
        17.90  short/main Killing: Stopping container main
        19.85  short DeadlineExceeded x3: Pod was active on the node longer than the specified deadline
        19.90  short: phase Failed, PodReadyToStartContainers False, main ended(137 Error)
        20.85  short DeadlineExceeded x4: Pod was active on the node longer than the specified deadline"
    `)
    expect(statusOf(transcript, "short")).toMatchObject({
      phase: "Failed",
      reason: "DeadlineExceeded",
      message: "Pod was active on the node longer than the specified deadline",
    })
  })

  it("is removed by the API server without the kubelet if it has already finished @medium", () => {
    const transcript = node()
    transcript.execute(`${pod("done", { restartPolicy: "Never", containers: [shell("exit 0")] })}\nrun 8s`)
    expect(statusOf(transcript, "done").phase).toBe("Succeeded")
    transcript.execute(`DELETE ${path}/done\nrun 15s`)
    expect(transcript.script.object("pods/default/done")).toBeUndefined()
    expect(kubeletDeletes(transcript).filter((line) => line.includes("pods done"))).toEqual([])
  })

  it("is killed after its grace period if it ignores SIGTERM", () => {
    const transcript = node()
    transcript.execute(
      `${pod("stubborn", { terminationGracePeriodSeconds: 8, containers: [{ name: "main", image: "busybox:1.37", command: ["sleep", "3600"] }] })}\nrun 5s`,
    )
    expect(transcript.execute(`DELETE ${path}/stubborn\nrun 12s`)).toMatchInlineSnapshot(`
      "  17.05  stubborn: grace 8
        17.05  stubborn/main Killing: Stopping container main
        25.05  stubborn: phase Failed, PodReadyToStartContainers False, Ready False(PodFailed), ContainersReady False(PodFailed), main ended(137 Error)
        25.90  stubborn: grace 0
        25.90  stubborn is gone"
    `)
  })

  it("is still stopped after a force deletion", () => {
    const transcript = node()
    transcript.execute(
      `${pod("forced", { terminationGracePeriodSeconds: 8, containers: [{ name: "main", image: "nginx:1.27" }] })}\nrun 5s`,
    )
    expect(transcript.script.runs("node-1", "forced/main")).toBe(true)
    transcript.execute(`DELETE ${path}/forced {"gracePeriodSeconds":0}\nrun 3s`)
    expect(transcript.script.runs("node-1", "forced/main")).toBe(false)
  })

  it("completes or fails by the exit code of its container", () => {
    const transcript = node()
    expect(
      transcript.execute(
        `${pod("done", { restartPolicy: "Never", containers: [shell("sleep 2")] })}\nrun 5s\n${pod("bad", { restartPolicy: "Never", containers: [shell("sleep 2; exit 3")] })}\nrun 5s`,
      ),
    ).toMatchInlineSnapshot(`
      "  12.05  done is created
        12.05  done: PodReadyToStartContainers False, Initialized True, Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), PodScheduled True, main ContainerCreating
        12.55  done/main Pulling: Pulling image "busybox:1.37"
        12.55  done: PodReadyToStartContainers True
        13.05  done/main Pulled: Successfully pulled image "busybox:1.37" in 500ms (500ms including waiting). Image size: 2200000 bytes.
        13.05  done/main Created: Container created
        13.10  done/main Started: Container started
        13.10  done: phase Running, Ready True, ContainersReady True, ip 10.244.0.2, main running ready
        15.85  done: Initialized True(PodCompleted), Ready False(PodCompleted), ContainersReady False(PodCompleted), main ended(0 Completed)
        16.90  done: phase Succeeded, PodReadyToStartContainers False
        17.05  bad is created
        17.05  bad: PodReadyToStartContainers False, Initialized True, Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), PodScheduled True, main ContainerCreating
        17.55  bad/main Pulled: Container image "busybox:1.37" already present on machine and can be accessed by the pod
        17.55  bad: PodReadyToStartContainers True
        17.55  bad/main Created: Container created
        17.60  bad/main Started: Container started
        17.60  bad: phase Running, Ready True, ContainersReady True, ip 10.244.0.3, main running ready
        19.90  bad: Ready False(PodFailed), ContainersReady False(PodFailed), main ended(3 Error)
        20.85  bad: phase Failed, PodReadyToStartContainers False"
    `)
    expect([statusOf(transcript, "done").phase, statusOf(transcript, "bad").phase]).toEqual(["Succeeded", "Failed"])
    expect(statusOf(transcript, "bad").containerStatuses?.[0]?.state?.terminated).toMatchObject({
      exitCode: 3,
      reason: "Error",
    })
  })

  it("is restarted with increasing back-off after each exit @medium", () => {
    const transcript = node()
    const first = transcript.execute(`${pod("crash", { containers: [shell("sleep 1; exit 1")] })}\nrun 6s`)
    expect(first).toMatchInlineSnapshot(`
      "  12.05  crash is created
        12.05  crash: PodReadyToStartContainers False, Initialized True, Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), PodScheduled True, main ContainerCreating
        12.55  crash/main Pulling: Pulling image "busybox:1.37"
        12.55  crash: PodReadyToStartContainers True
        13.05  crash/main Pulled: Successfully pulled image "busybox:1.37" in 500ms (500ms including waiting). Image size: 2200000 bytes.
        13.05  crash/main Created: Container created
        13.10  crash/main Started: Container started
        13.10  crash: phase Running, Ready True, ContainersReady True, ip 10.244.0.2, main running ready
        14.85  crash/main Pulled: Container image "busybox:1.37" already present on machine and can be accessed by the pod
        14.90  crash: Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), main ended(1 Error)
        14.90  crash/main Created x2: Container created
        14.90  crash/main Started x2: Container started
        14.95  crash: Ready True, ContainersReady True, main running ready restarts=1
        16.85  crash/main BackOff: Back-off restarting failed container main in pod crash_default(UID)
        16.90  crash: Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), main ended(1 Error) restarts=1"
    `)
    const rest = transcript.execute("run 260s")
    const starts = times(`${first}\n${rest}`, / Started/)
    const waits = starts.slice(1).map((at, i) => at - (starts[i] ?? 0))
    // The first restart is immediate. The later ones come 10, 20, 40 and 80 s after the exit, with up to 50% jitter,
    // rounded up to the kubelet's one-second tick.
    ;[
      [1, 2.2],
      [11, 17.5],
      [21, 33],
      [41, 63],
      [81, 154],
    ].forEach(([min, max], i) => {
      expect(waits[i]).toBeGreaterThan(min ?? 0)
      expect(waits[i]).toBeLessThan(max ?? 0)
    })
    expect(statusOf(transcript, "crash").containerStatuses?.[0]?.restartCount).toBeGreaterThanOrEqual(4)
  })

  it("runs init containers in order, and fails if one fails and cannot be restarted @medium", () => {
    const transcript = node()
    const init = [shell("sleep 2", "i0"), shell("sleep 1", "i1")]
    expect(
      transcript.execute(
        `${pod("good", { initContainers: init, containers: [{ name: "main", image: "nginx:1.27" }] })}\nrun 9s`,
      ),
    ).toMatchInlineSnapshot(`
      "  12.05  good is created
        12.05  good: PodReadyToStartContainers False, Initialized False(ContainersNotInitialized), Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), PodScheduled True, i0 PodInitializing, i1 PodInitializing, main PodInitializing
        12.55  good/i0 Pulling: Pulling image "busybox:1.37"
        12.55  good: PodReadyToStartContainers True
        13.05  good/i0 Pulled: Successfully pulled image "busybox:1.37" in 500ms (500ms including waiting). Image size: 2200000 bytes.
        13.05  good/i0 Created: Container created
        13.10  good/i0 Started: Container started
        13.10  good: ip 10.244.0.2, i0 running
        15.85  good/i1 Pulled: Container image "busybox:1.37" already present on machine and can be accessed by the pod
        15.90  good: i0 ended(0 Completed) ready
        15.90  good/i1 Created: Container created
        15.90  good/i1 Started: Container started
        15.95  good: i1 running
        17.85  good/main Pulling: Pulling image "nginx:1.27"
        17.90  good: Initialized True, i1 ended(0 Completed) ready
        18.35  good/main Pulled: Successfully pulled image "nginx:1.27" in 500ms (500ms including waiting). Image size: 72000000 bytes.
        18.40  good/main Created: Container created
        18.40  good/main Started: Container started
        18.45  good: phase Running, Ready True, ContainersReady True, main running ready"
    `)
    transcript.execute(
      `${pod("never", { restartPolicy: "Never", initContainers: [shell("sleep 1; exit 2", "i0")], containers: [{ name: "main", image: "nginx:1.27" }] })}\nrun 6s`,
    )
    expect(statusOf(transcript, "never")).toMatchObject({
      phase: "Failed",
      containerStatuses: [{ state: { waiting: { reason: "PodInitializing" } } }],
    })
  })

  it("runs again in a new sandbox after its node restarts, and keeps its restart count @medium", () => {
    const transcript = node()
    transcript.execute(
      `${pod("web", { containers: [{ name: "web", image: "nginx:1.27" }] })}\nrun 5s\nrestart node-1\nrun 30s`,
    )
    expect(statusOf(transcript, "web")).toMatchObject({
      phase: "Running",
      containerStatuses: [
        { ready: true, restartCount: 1, lastState: { terminated: { exitCode: 255, reason: "Unknown" } } },
      ],
    })
  })

  it("keeps running while its kubelet is down, with its status unchanged afterwards @medium", () => {
    const transcript = node()
    transcript.execute(`${pod("web", { containers: [{ name: "web", image: "nginx:1.27" }] })}\nrun 5s`)
    const before = statusOf(transcript, "web")
    expect(transcript.execute("kill kubelet on node-1\nrun 30s")).toBe("")
    expect(transcript.script.runs("node-1", "web/web")).toBe(true)
    expect(statusOf(transcript, "web")).toEqual(before)
  })

  it("reports the exit code of a container that exited while the kubelet was down", () => {
    const transcript = node()
    transcript.execute(
      `${pod("done", { restartPolicy: "Never", containers: [shell("sleep 8; exit 4")] })}\nrun 5s\nkill kubelet on node-1\nrun 30s`,
    )
    expect(statusOf(transcript, "done")).toMatchObject({
      phase: "Failed",
      containerStatuses: [{ state: { terminated: { exitCode: 4, reason: "Error" } } }],
    })
  })
})

describe("an image", () => {
  it("that does not exist is retried with back-off until the Pod's image is changed @medium", () => {
    const transcript = node()
    expect(
      transcript.execute(
        `${pod("web", { containers: [{ name: "web", image: "ngnix" }] })}\nrun 40s\nPATCH ${path}/web {"spec":{"containers":[{"name":"web","image":"nginx:1.27"}]}}\nrun 3s`,
      ),
    ).toMatchInlineSnapshot(`
      "  12.05  web is created
        12.05  web: PodReadyToStartContainers False, Initialized True, Ready False(ContainersNotReady), ContainersReady False(ContainersNotReady), PodScheduled True, web ContainerCreating
        12.55  web/web Pulling: Pulling image "ngnix"
        12.55  web: PodReadyToStartContainers True
        13.05  web/web Failed: Failed to pull image "ngnix": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/ngnix:latest": failed to resolve reference "docker.io/library/ngnix:latest": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed
        13.05  web/web Failed: Error: ErrImagePull
        13.85  web/web BackOff: Back-off pulling image "ngnix"
        13.90  web: ip 10.244.0.2, web ErrImagePull
        13.90  web/web Failed: Error: ImagePullBackOff
        24.70  web/web Pulling x2: Pulling image "ngnix"
        24.70  web: web ImagePullBackOff
        25.20  web/web Failed x2: Failed to pull image "ngnix": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/ngnix:latest": failed to resolve reference "docker.io/library/ngnix:latest": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed
        25.20  web/web Failed x2: Error: ErrImagePull
        39.70  web/web BackOff x2: Back-off pulling image "ngnix"
        39.70  web: web ErrImagePull
        39.70  web/web Failed x2: Error: ImagePullBackOff
        52.05  web/web Pulling: Pulling image "nginx:1.27"
        52.05  web: web ImagePullBackOff
        52.55  web/web Pulled: Successfully pulled image "nginx:1.27" in 500ms (500ms including waiting). Image size: 72000000 bytes.
        52.55  web/web Created: Container created
        52.60  web/web Started: Container started
        52.60  web: phase Running, Ready True, ContainersReady True, web running ready"
    `)
    expect(statusOf(transcript, "web").phase).toBe("Running")
  })

  it("is pulled in a time that depends on its size, one pull at a time", () => {
    const transcript = node({})
    const lines = transcript.execute(
      `${pod("two", { containers: [{ name: "a", image: "nginx:1.27" }] })}\n${pod("one", { containers: [{ name: "a", image: "httpd:2.4" }] })}\nrun 5s`,
    )
    expect(lines.split("\n").filter((line) => line.includes("Successfully"))).toMatchInlineSnapshot(`
      [
        "  13.40  two/a Pulled: Successfully pulled image "nginx:1.27" in 848ms (848ms including waiting). Image size: 72000000 bytes.",
        "  14.10  one/a Pulled: Successfully pulled image "httpd:2.4" in 711ms (1.558s including waiting). Image size: 58000000 bytes.",
      ]
    `)
  })

  it("from a third party runs as a generic placeholder program that listens on the container's ports", () => {
    const transcript = node()
    transcript.execute(
      `${pod("shop", { containers: [{ name: "shop", image: "example.com/shop:1", ports: [{ containerPort: 8080 }], readinessProbe: { tcpSocket: { port: 8080 } } }] })}\nrun 5s`,
    )
    expect(statusOf(transcript, "shop").containerStatuses?.[0]?.ready).toBe(true)
  })

  it("that lacks the command's executable fails with StartError", () => {
    const transcript = node()
    transcript.execute(
      `${pod("odd", { containers: [{ name: "odd", image: "registry.k8s.io/pause:3.10", command: ["bash"] }] })}\nrun 5s`,
    )
    expect(
      statusOf(transcript, "odd").containerStatuses?.[0]?.lastState?.terminated ??
        statusOf(transcript, "odd").containerStatuses?.[0]?.state,
    ).toMatchObject({ exitCode: 128, reason: "StartError" })
  })
})

describe("a probe", () => {
  it("for readiness makes a Pod ready only when a process responds", () => {
    const transcript = node()
    const probe = (port: number): object => ({ readinessProbe: { httpGet: { path: "/", port }, periodSeconds: 5 } })
    transcript.execute(`${pod("ready", { containers: [{ name: "web", image: "nginx:1.27", ...probe(80) }] })}\nrun 5s`)
    expect(statusOf(transcript, "ready").containerStatuses?.[0]?.ready).toBe(true)
    const lines = transcript.execute(
      `${pod("deaf", { containers: [{ name: "web", image: "nginx:1.27", ...probe(81) }] })}\nrun 8s`,
    )
    expect(
      lines
        .split("\n")
        .find((line) => line.includes("Unhealthy"))
        ?.slice(9),
    ).toMatchInlineSnapshot(
      `"deaf/web Unhealthy: Readiness probe failed: Get "http://10.244.0.3:81/": dial tcp 10.244.0.3:81: connect: connection refused"`,
    )
    expect(statusOf(transcript, "deaf")).toMatchObject({
      phase: "Running",
      containerStatuses: [{ ready: false, started: true }],
    })
  })

  it("for readiness runs on every sync while the Pod is not ready, and restarts its period from there @medium", () => {
    const transcript = node()
    const probe = {
      readinessProbe: { exec: { command: ["cat", "/tmp/ready"] }, periodSeconds: 4, failureThreshold: 2 },
    }
    const lines = transcript.execute(
      `${pod("late", { terminationGracePeriodSeconds: 1, containers: [{ ...shell("sleep 6; touch /tmp/ready; sleep 6; rm /tmp/ready; sleep 600"), ...probe }] })}\nrun 25s`,
    )
    // The probe runs when the container is first seen running and again on the next sync, then every 4 s, and
    // immediately after its result changes.
    expect(
      lines
        .split("\n")
        .filter((line) => /Unhealthy|Started|ready/.test(line))
        .join("\n"),
    ).toMatchInlineSnapshot(`
      "  13.10  late/main Started: Container started
        13.10  late/main Unhealthy: Readiness probe failed: cat: can't open '/tmp/ready': No such file or directory
        13.90  late/main Unhealthy x2: Readiness probe failed: cat: can't open '/tmp/ready': No such file or directory
        17.90  late/main Unhealthy x3: Readiness probe failed: cat: can't open '/tmp/ready': No such file or directory
        21.90  late: Ready True, ContainersReady True, main running ready
        25.90  late/main Unhealthy x4: Readiness probe failed: cat: can't open '/tmp/ready': No such file or directory
        29.90  late/main Unhealthy x5: Readiness probe failed: cat: can't open '/tmp/ready': No such file or directory
        29.90  late/main Unhealthy x6: Readiness probe failed: cat: can't open '/tmp/ready': No such file or directory
        33.90  late/main Unhealthy x7: Readiness probe failed: cat: can't open '/tmp/ready': No such file or directory"
    `)
  })

  it("for readiness does not run before its initial delay has passed", () => {
    const transcript = node()
    const lines = transcript.execute(
      `${pod("late", { containers: [{ ...shell("sleep 600"), readinessProbe: { exec: { command: ["false"] }, initialDelaySeconds: 6, periodSeconds: 4 } }] })}\nrun 12s`,
    )
    expect(
      lines
        .split("\n")
        .filter((line) => /Unhealthy|Started/.test(line))
        .join("\n"),
    ).toMatchInlineSnapshot(`
      "  13.10  late/main Started: Container started
        21.90  late/main Unhealthy: Readiness probe failed: "
    `)
  })

  it("for liveness kills a failing container, which is then restarted @medium", () => {
    const transcript = node()
    const probe = {
      livenessProbe: { exec: { command: ["cat", "/tmp/healthy"] }, initialDelaySeconds: 5, periodSeconds: 5 },
    }
    const lines = transcript.execute(
      `${pod("live", { terminationGracePeriodSeconds: 5, containers: [{ ...shell("touch /tmp/healthy; sleep 20; rm -f /tmp/healthy; sleep 600"), ...probe }] })}\nrun 60s`,
    )
    expect(
      lines
        .split("\n")
        .filter((line) => /Unhealthy|Killing|Started/.test(line))
        .join("\n"),
    ).toMatchInlineSnapshot(`
      "  13.10  live/main Started: Container started
        37.05  live/main Unhealthy: Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory
        42.05  live/main Unhealthy x2: Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory
        47.05  live/main Unhealthy x3: Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory
        47.05  live/main Killing: Container main failed liveness probe, will be restarted
        52.10  live/main Started x2: Container started"
    `)
    expect(statusOf(transcript, "live").containerStatuses?.[0]).toMatchObject({
      restartCount: 1,
      lastState: { terminated: { exitCode: 137 } },
    })
  })

  it("for startup blocks the other probes until it succeeds", () => {
    const transcript = node()
    const get = { httpGet: { path: "/", port: 80 } }
    transcript.execute(
      `${pod("slow", { containers: [{ name: "web", image: "nginx:1.27", startupProbe: { ...get, initialDelaySeconds: 5, periodSeconds: 2 }, readinessProbe: get }] })}\nrun 4s`,
    )
    expect(statusOf(transcript, "slow").containerStatuses?.[0]).toMatchObject({ started: false, ready: false })
    transcript.execute("run 6s")
    expect(statusOf(transcript, "slow").containerStatuses?.[0]).toMatchObject({ started: true, ready: true })
  })
})
