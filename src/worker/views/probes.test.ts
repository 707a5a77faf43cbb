import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { everything, openCluster } from "../fixtures/diagram.ts"

const web = readFileSync("e2e/inputs/figure/web.yaml", "utf8").replace("replicas: 3", "replicas: 1")
const apply = "sleep 8; kubectl apply -f -"
const breakPod = "kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html"
const cards = { ...everything, parts: ["graph", "pod"] } as const

test("the Pod view counts failed probes while the Pod is ready, unless machines' real state is hidden @slow", async () => {
  const { run, look, page, diagram } = await openCluster({ nodes: 1 }, cards)
  await run(apply, 30, web)
  expect(diagram.pod?.containers[0]?.probes).toEqual([{ type: "readiness", action: "GET :80/", passing: true }])
  for (const times of [1, 2, 3]) {
    await run(times === 1 ? breakPod : "true", 10)
    expect(diagram.pod?.containers[0]).toMatchObject({
      look: times < 3 ? "ready" : "notReady",
      probes: [{ passing: false, streak: { times, threshold: 3 } }],
    })
  }
  page.send({ type: "knowledge", level: "API", run: null })
  await look()
  expect(diagram.pod?.containers[0]?.probes).toEqual([{ type: "readiness", action: "GET :80/", passing: false }])
})

test("the Sequence view follows an action through the probes that it started @slow", async () => {
  const { run, look, diagram } = await openCluster({ nodes: 1 }, cards)
  await run(apply, 60, web.replace(/readinessProbe.*/, "livenessProbe: {tcpSocket: {port: 81}}"))
  for (let frame = 0; frame < 5; frame++) await look({ parts: ["sequence"] })
  expect(diagram.sequence?.messages.map(({ label }) => label).join()).toContain("StopContainer")
  expect(diagram.sequence?.truncated).toBe(false)
})

test("a card says that a liveness probe restarted its container, but not after a rewind @slow", async () => {
  const { run, look, page, diagram } = await openCluster({ nodes: 1 }, cards)
  const before = await run(apply, 30, web.replace("readinessProbe", "livenessProbe"))
  const after = await run(breakPod, 40)
  for (const { now } of [after, before, after]) {
    page.send({ type: "seek", at: now })
    await page.advance()
    await look()
    expect(diagram.graph?.objects.find(({ pod }) => pod)?.lastRestart).toEqual(
      now === after.now ? { say: "afterLiveness" } : undefined,
    )
  }
})

test.each([
  ["livenessProbe", "stoppedByLiveness"],
  ["startupProbe", "stoppedByStartup"],
])("cards name the %s behind a crash loop, unless causes are hidden @slow", async (probe, say) => {
  const { run, look, page, diagram } = await openCluster({ nodes: 1 }, cards)
  await run(apply, 600, web.replace(/readinessProbe.*/, `${probe}: {tcpSocket: {port: 81}, periodSeconds: 1}`))
  const problems = (): readonly unknown[] =>
    [diagram.graph?.objects.find(({ pod }) => pod), diagram.pod?.object, diagram.pod?.containers[0]].map(
      (card) => card?.problem,
    )
  expect(problems()).toMatchObject([{ say }, { say }, { say }])
  expect(diagram.pod?.containers[0]?.probes[0]?.streak).toEqual({ times: 3, threshold: 3 })
  page.send({ type: "direction", causes: "hidden" })
  await look()
  expect(problems()).toEqual([undefined, undefined, undefined])
  expect(diagram.pod?.containers[0]?.probes[0]?.streak).toBeUndefined()
})
