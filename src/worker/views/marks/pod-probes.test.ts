import { expect, test } from "vitest"
import { everything, openCluster } from "../../fixtures/diagram.ts"

const key = "pods/default/web"
const manifest = `---
{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { containers: [{ name: web, image: "nginx:1.27",
  readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 5 }, livenessProbe: { tcpSocket: { port: 80 } } }] } }`

test("failed probes count up to their threshold, and passing ones show only on request @medium", async () => {
  const cards = { ...everything, parts: ["graph"], marks: { probes: "faults" } } as const
  const { run, look, page, object, diagram } = await openCluster({ nodes: 1 }, cards)
  await run("sleep 8; kubectl apply -f -", 30, manifest)
  expect(object(key)).not.toHaveProperty("probes")
  await look({ marks: { probes: "all" } })
  expect(object(key)?.probes).toMatchObject([
    { kind: "readiness", state: "passing" },
    { kind: "liveness", state: "passing" },
  ])
  const runs = (): number => diagram.probeRuns?.[`${key}/web/readiness`] ?? 0
  const before = runs()

  await run("kubectl exec web -- rm /usr/share/nginx/html/index.html", 10)
  expect(runs()).toBe(before + 2)
  expect(object(key)).toMatchObject({
    look: "ready",
    probes: [{ state: "failing", streak: { times: 2, threshold: 3 } }],
  })
  await run("true", 20)
  expect(object(key)).toMatchObject({ look: "notReady", detail: undefined, probes: [{ streak: { times: 3 } }] })

  await look({ marks: {} })
  expect([object(key)?.probes, object(key)?.detail]).toEqual([undefined, { say: "readinessFailing" }])
  page.send({ type: "direction", causes: "hidden" })
  await look()
  expect([object(key)?.probes, diagram.probeRuns]).toEqual([undefined, {}])
})

test("a card says that its probe's command is not a program, unless causes are hidden @slow", async () => {
  const { run, look, page, object } = await openCluster({ nodes: 1 }, { ...everything, parts: ["graph"] })
  const builtin = manifest.replace("httpGet: { path: /, port: 80 }", 'exec: { command: [exit, "0"] }')
  await run("sleep 8; kubectl apply -f -", 30, builtin)
  expect(object(key)?.problem).toMatchObject({ say: "probeNotAProgram", about: { file: "exit" } })
  page.send({ type: "direction", causes: "hidden" })
  await look()
  expect(object(key)?.problem).toBeUndefined()
})
