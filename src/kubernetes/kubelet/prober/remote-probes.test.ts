import { expect, it } from "vitest"
import { textAt } from "../../../core/base/json-path.ts"
import { PodTranscript } from "../../../dev/testing/pod-transcript.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"

function create(name: string, nodeName: string, readinessProbe?: object): string {
  const spec = { nodeName, hostNetwork: true, containers: [{ name, image: "nginx:1.27", readinessProbe }] }
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name }, spec }
  return `POST /api/v1/namespaces/default/pods ${JSON.stringify(pod)}\nrun 20s`
}

/** Runs the Pod web, whose probe goes to the Pod other on another node. */
function probingAnotherHost(): PodTranscript {
  const cluster = new ClusterScript({ nodes: 2, without: ["scheduler"] })
  cluster.execute("run 12s")
  const transcript = new PodTranscript(cluster)
  transcript.execute(create("other", "node-2"))
  const host = textAt(cluster.object("pods/default/other") ?? {}, "status", "podIP")
  transcript.execute(create("web", "node-1", { httpGet: { host, port: 80 }, periodSeconds: 2, timeoutSeconds: 10 }))
  return transcript
}

it("a probe of another host succeeds while its own container is frozen @medium", () => {
  expect(probingAnotherHost().execute("hang web/web on node-1\nrun 20s")).not.toContain("Unhealthy")
})

it("a probe of another host still times out after its own container has resumed @medium", () => {
  const transcript = probingAnotherHost()
  transcript.execute("hang other/other on node-2\nrun 3s\nhang web/web on node-1\nrun 1s")
  expect(transcript.execute("resume web/web on node-1\nrun 20s")).toContain("context deadline exceeded")
})
