import { expect, test } from "vitest"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { everything, openCluster, type DrawnCluster } from "../../fixtures/diagram.ts"

const cards = { ...everything, parts: ["graph"] } as const
const key = "pods/default/web"
const manifest = `---
{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { terminationGracePeriodSeconds: 20, containers: [{
  name: web, image: "busybox:1.37", command: [sleep, "9999"], lifecycle: { preStop: { sleep: { seconds: 5 } } },
  readinessProbe: { exec: { command: [ls, /etc] }, initialDelaySeconds: 2, periodSeconds: 1, failureThreshold: 1 } }] } }`

async function wait({ page, look }: DrawnCluster, duration: number): Promise<void> {
  const { now } = await look()
  page.send({ type: "seek", at: (now + seconds(duration)) as Micros, beyond: true })
  await page.advance()
  await look()
}

test("a Pod goes through the stages of starting and stopping, and the API alone shows only its grace period @medium", async () => {
  const cluster = await openCluster({ nodes: 1 }, cards)
  const { run, look, page, object } = cluster
  await wait(cluster, 15)
  await run("kubectl apply -f -", 0.1, manifest)
  const stages = new Set<string>()
  for (let i = 0; i < 100 && object(key)?.look !== "ready"; i++) {
    const progress = object(key)?.progress
    if (progress?.type === "starting") stages.add(`${progress.stage} ${progress.step}/${progress.steps}`)
    await wait(cluster, 0.1)
  }
  expect([...stages].slice(-3)).toEqual(["pulling 1/3", "starting 2/3", "readinessProbe 3/3"])
  expect(object(key)).not.toHaveProperty("progress")

  await run("kubectl delete pod web --wait=false", 2)
  const hook = object(key)?.progress
  expect(hook).toMatchObject({ stage: "preStop", graceSeconds: 20 })
  await wait(cluster, 5)
  expect(object(key)?.progress).toEqual({ ...hook, stage: "sigterm" })
  const until = (hook?.type === "stopping" && hook.until) || 0
  await wait(cluster, (until - (await look()).now) / 1e6 - 0.01)
  expect(object(key)?.progress?.stage).toBe("sigterm")
  await wait(cluster, 0.02)
  expect(object(key)?.progress?.stage).toBe("stopped")
  await wait(cluster, -5)
  page.send({ type: "knowledge", level: "API", run: null })
  await look()
  expect(object(key)?.progress).toMatchObject({ stage: "grace", graceSeconds: 20 })
})

test("a Pod that fails to start, or that was ready before, is not starting @medium", async () => {
  const { run, object } = await openCluster({ nodes: 1 }, cards)
  const apply = "sleep 8; kubectl run typo --image=nginx:nope; kubectl apply -f -; sleep 15"
  await run(
    `${apply}; kubectl exec web -- rm -r /tmp/ok`,
    30,
    manifest.replace("[ls, /etc]", "[ls, /tmp/ok]").replace('[sleep, "9999"]', '[sh, -c, "touch /tmp/ok; sleep 9999"]'),
  )
  expect([object(key)?.look, object(key)?.progress]).toEqual(["notReady", undefined])
  expect([object("pods/default/typo")?.look, object("pods/default/typo")?.progress]).toEqual(["failed", undefined])
})
