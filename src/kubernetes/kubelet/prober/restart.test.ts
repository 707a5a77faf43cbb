import { expect, it } from "vitest"
import { PodTranscript } from "../../../dev/testing/pod-transcript.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"

it("the timeout of a probe does not count against the container's next instance @medium", () => {
  const cluster = new ClusterScript({ nodes: 1, without: ["scheduler"] })
  cluster.execute("run 12s")
  const container = {
    name: "web",
    image: "nginx:1.27",
    livenessProbe: { httpGet: { port: 80 }, periodSeconds: 2 },
    readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2, initialDelaySeconds: 30, timeoutSeconds: 25 },
  }
  const spec = { nodeName: "node-1", hostNetwork: true, terminationGracePeriodSeconds: 1, containers: [container] }
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec }
  const transcript = new PodTranscript(cluster)
  transcript.execute(`POST /api/v1/namespaces/default/pods ${JSON.stringify(pod)}\nrun 50s`)

  expect(transcript.execute("hang web/web on node-1\nrun 20s")).toContain("Started")
  expect(transcript.execute("run 40s")).not.toContain("Readiness probe failed")
})
