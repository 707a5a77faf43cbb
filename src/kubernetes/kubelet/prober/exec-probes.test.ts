import { expect, it } from "vitest"
import type { PodStatus } from "../../../core/api/kinds/core/pod/types.ts"
import { PodTranscript } from "../../../dev/testing/pod-transcript.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"

const path = "/api/v1/namespaces/default/pods"

/**
 * Runs a Pod whose readiness probe is the given shell script. Returns its transcript (`story`) and the lines recorded
 * so far.
 */
function probed(
  script: string,
  probe: object,
  seconds: number,
): { readonly story: PodTranscript; readonly lines: readonly string[] } {
  const cluster = new ClusterScript({ nodes: 1, without: ["scheduler"] })
  cluster.execute("run 12s")
  const transcript = new PodTranscript(cluster)
  const readinessProbe = { exec: { command: ["sh", "-c", script] }, ...probe }
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "web" },
    spec: { nodeName: "node-1", containers: [{ name: "web", image: "nginx:1.27", readinessProbe }] },
  }
  return {
    story: transcript,
    lines: transcript
      .execute(`POST ${path} ${JSON.stringify(pod)}\nrun ${seconds}s`)
      .split("\n")
      .map((line) => line.trim()),
  }
}
const isReady = ({ script }: PodTranscript): boolean =>
  (script.object("pods/default/web")?.["status"] as PodStatus | undefined)?.containerStatuses?.[0]?.ready ?? false

it("an exec probe that exceeds its timeout fails, and its command is killed", () => {
  const { story: transcript, lines } = probed("sleep 3600", { timeoutSeconds: 2, periodSeconds: 5 }, 30)
  expect(isReady(transcript)).toBe(false)
  expect(lines.filter((line) => line.includes("Unhealthy"))[0]).toMatch(
    /Readiness probe failed: command timed out: "sh -c sleep 3600" timed out after 2s$/,
  )
  const process = transcript.script.world.kernels[0]?.hosts
    .flatMap(({ actors }) => actors)
    .find((actor) => actor?.name === "web/web" && actor.condition !== "ended")
  const state = process?.state as { readonly processes: { readonly active: { readonly size: number } } } | undefined
  expect(state?.processes.active.size).toBeLessThanOrEqual(1)
})

it("a probe that takes longer than its period is not run again until it finishes", () => {
  expect(isReady(probed("sleep 4", { timeoutSeconds: 6, periodSeconds: 1 }, 12).story)).toBe(true)
})
