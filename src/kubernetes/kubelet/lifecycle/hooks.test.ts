import { describe, expect, it } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { PodTranscript } from "../../../dev/testing/pod-transcript.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"
import { containerLog } from "../../../machine/containers/log-lines.ts"

const path = "/api/v1/namespaces/default/pods"
const container = (name: string, preStop: object, image = "nginx:1.27"): object => ({
  name,
  image,
  lifecycle: { preStop },
})
const exec = (script: string): object => ({ exec: { command: ["sh", "-c", script] } })

/**
 * Starts a node and a Pod with this spec. Returns the transcript, for running more commands (`story`), and the text
 * that it recorded during the Pod's startup (`told`).
 */
function startPod(spec: object, seconds = 8): { readonly story: PodTranscript; readonly told: string } {
  const script = new ClusterScript({ nodes: 1, without: ["scheduler"] })
  script.execute("run 12s")
  const transcript = new PodTranscript(script)
  return {
    story: transcript,
    told: transcript.execute(
      `POST ${path} ${JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec: { nodeName: "node-1", ...spec } })}\nrun ${seconds}s`,
    ),
  }
}

/** The transcript of deleting a Pod with this spec. */
const deletePod = (spec: object, seconds = 12): string =>
  startPod(spec).story.execute(`DELETE ${path}/web\nrun ${seconds}s`)

describe("a preStop hook", () => {
  it("runs to completion before the stop signal, in parallel with other containers' hooks, and a sleep hook lasts as configured", () => {
    expect(
      deletePod({
        containers: [
          container("web", exec("sleep 3")),
          container("log", exec("sleep 2"), "redis:7"),
          container("nap", { sleep: { seconds: 4 } }, "memcached:1"),
        ],
      }),
    ).toMatchInlineSnapshot(`
      "  20.05  web: grace 30
        20.05  web/web Killing: Stopping container web
        20.05  web/log Killing: Stopping container log
        20.05  web/nap Killing: Stopping container nap
        24.05  web: phase Succeeded, PodReadyToStartContainers False, Initialized True(PodCompleted), Ready False(PodCompleted), ContainersReady False(PodCompleted), log ended(0 Completed), nap ended(0 Completed), web ended(0 Completed)
        24.90  web: grace 0
        24.90  web is gone"
    `)
  })

  it("is cut off when the grace period expires, after which the container gets two more seconds", () => {
    expect(
      deletePod({
        terminationGracePeriodSeconds: 3,
        containers: [{ ...container("web", exec("sleep 60"), "busybox:1.37"), command: ["sleep", "3600"] }],
      }),
    ).toMatchInlineSnapshot(`
      "  20.05  web: grace 3
        20.05  web/web Killing: Stopping container web
        25.05  web: phase Failed, PodReadyToStartContainers False, Ready False(PodFailed), ContainersReady False(PodFailed), web ended(137 Error)
        25.90  web: grace 0
        25.90  web is gone"
    `)
  })

  it("records an Event when it fails, and does not block termination", () => {
    expect(deletePod({ containers: [container("web", exec("exit 3"))] }, 2)).toMatchInlineSnapshot(`
      "  20.05  web: grace 30
        20.05  web/web Killing: Stopping container web
        20.05  web/web FailedPreStopHook: PreStopHook failed
        20.15  web: phase Succeeded, PodReadyToStartContainers False, Initialized True(PodCompleted), Ready False(PodCompleted), ContainersReady False(PodCompleted), web ended(0 Completed)
        20.90  web: grace 0
        20.90  web is gone"
    `)
  })

  it("can be an HTTP request, which succeeds with any response and fails without one", () => {
    const { story: transcript } = startPod({
      containers: [
        container("web", { httpGet: { path: "/bye", port: 80 } }),
        container("log", { httpGet: { port: 81 } }, "redis:7"),
      ],
    })
    const { uid = "" } = (transcript.script.object("pods/default/web") as Pod).metadata
    expect(transcript.execute(`DELETE ${path}/web\nrun 500ms`)).toMatchInlineSnapshot(`
      "  20.05  web: grace 30
        20.05  web/web Killing: Stopping container web
        20.05  web/log Killing: Stopping container log
        20.05  web/log FailedPreStopHook: PreStopHook failed
        20.15  web: phase Succeeded, PodReadyToStartContainers False, Initialized True(PodCompleted), Ready False(PodCompleted), ContainersReady False(PodCompleted), log ended(0 Completed), web ended(0 Completed)"
    `)
    const host = transcript.script.world.kernels[0]?.hosts.find(({ spec }) => spec.name === "node-1")
    expect(host && containerLog(host, { uid }, "web", 0)).toContainEqual(
      expect.stringMatching(/"GET \/bye HTTP\/1\.1" 404 .*kube-lifecycle\/1\.36/),
    )
  })
})

describe("a postStart hook", () => {
  const relevantLines = (lines: string): string =>
    lines
      .split("\n")
      .filter((line) => /Started|Hook|Killing|running|ended|BackOff/.test(line))
      .join("\n")

  it("finishes before the container counts as running and before the next container starts", () => {
    const first = {
      name: "first",
      image: "busybox:1.37",
      command: ["sleep", "3600"],
      lifecycle: { postStart: exec("sleep 3; echo ready > /ready") },
    }
    expect(
      relevantLines(
        startPod({
          containers: [
            first,
            { name: "second", image: "nginx:1.27", lifecycle: { postStart: { httpGet: { path: "/", port: 80 } } } },
          ],
        }).told,
      ),
    ).toMatchInlineSnapshot(`
      "  12.75  web/first Started: Container started
        16.65  web/second Started: Container started
        16.65  web: phase Running, Ready True, ContainersReady True, ip 10.244.0.2, first running ready, second running ready"
    `)
  })

  it("kills the container when it fails, and runs again after the restart", () => {
    const { story: script, told: transcript } = startPod({
      terminationGracePeriodSeconds: 1,
      containers: [{ name: "web", image: "nginx:1.27", lifecycle: { postStart: exec("echo no; exit 3") } }],
    })
    expect(relevantLines(transcript)).toMatchInlineSnapshot(`
      "  13.45  web/web Started: Container started
        13.45  web/web FailedPostStartHook: PostStartHook failed
        13.45  web/web Killing: FailedPostStartHook
        13.90  web: phase Running, ip 10.244.0.2, web PostStartHookError
        13.90  web/web Started x2: Container started
        13.95  web/web FailedPostStartHook x2: PostStartHook failed
        13.95  web/web Killing x2: FailedPostStartHook
        14.85  web/web BackOff: Back-off restarting failed container web in pod web_default(UID)
        14.90  web: web PostStartHookError restarts=1"
    `)
    const { metadata, status } = script.script.object("pods/default/web") as Pod
    expect(
      status.containerStatuses?.[0]?.state?.waiting?.message?.replace(metadata.uid ?? "", "UID"),
    ).toMatchInlineSnapshot(
      `"Exec lifecycle hook ([sh -c echo no; exit 3]) for Container "web" in Pod "web_default(UID)" failed - error: command 'sh -c echo no; exit 3' exited with 3: , message: "no\\n""`,
    )
  })
})

it("a single sync can start a Pod with many containers @medium", () => {
  const script = new ClusterScript({ nodes: 1, without: ["scheduler"] })
  script.execute("run 12s")
  const containers = Array.from({ length: 40 }, (_, i) => ({
    name: `c${i}`,
    image: "busybox:1.37",
    command: ["sleep", "3600"],
  }))
  script.execute(
    `POST ${path} ${JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "many" }, spec: { nodeName: "node-1", containers } })}\nrun 20s`,
  )
  expect(script.object("pods/default/many")?.["status"]).toMatchObject({
    phase: "Running",
    conditions: expect.arrayContaining([expect.objectContaining({ type: "Ready", status: "True" })]) as unknown,
  })
})
