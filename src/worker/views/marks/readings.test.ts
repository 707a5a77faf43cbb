import { expect, test } from "vitest"
import { readingFacts, type ReadingFact } from "../../../world/scenarios/direction.ts"
import { everything, openCluster } from "../../fixtures/diagram.ts"
import type { Reading } from "../../protocol/marks.ts"

const cardsWith = (...readings: readonly ReadingFact[]) =>
  ({ ...everything, parts: ["graph"], marks: { readings } }) as const

const valuesOf = (readings: readonly Reading[] = []): readonly string[] =>
  readings.map(({ value }) =>
    typeof value === "string" ? value : [value.say, value.about?.["node"] ?? []].flat().join(" "),
  )

const pod = (name: string, spec: string, container: string): string =>
  `{ apiVersion: v1, kind: Pod, metadata: { name: ${name} }, spec: { ${spec}
    containers: [{ name: c, image: "busybox:1.37", command: [sleep, "9999"], ${container} }] } }`

test("a Pod lists the resolver, the privileges and the token that its containers really have @medium", async () => {
  const { page, run, look, object } = await openCluster({ nodes: 1 }, cardsWith(...readingFacts))
  const restricted = `securityContext: { runAsUser: 7, capabilities: { drop: [ALL] }, readOnlyRootFilesystem: true,
      seccompProfile: { type: RuntimeDefault } }`
  const hardened = pod("hardened", "hostNetwork: true, automountServiceAccountToken: false,", restricted)
  const sidecar = `{ name: s, image: "busybox:1.37", command: [sleep, "9999"], restartPolicy: Always, ${restricted} }`
  const mixed = pod("mixed", `initContainers: [${sidecar}],`, "")
  await run("sleep 8; kubectl apply -f -", 30, [pod("plain", "", ""), hardened, mixed].join("\n---\n"))
  const valuesIn = (name: string): string => valuesOf(object(`pods/default/${name}`)?.readings).join(" ")
  expect(valuesIn("plain")).toBe("clusterDns 3 5 root 14 writable off mounted")
  expect(valuesIn("hardened")).toBe("nodeResolver 0 1 7 0 readOnly on notMounted")
  expect(valuesIn("mixed")).toBe(valuesIn("plain"))
  page.send({ type: "direction", causes: "hidden" })
  await look()
  expect(valuesIn("plain")).toBe("")
})

test("a node lists its routes to Pods @medium", async () => {
  const { run, diagram } = await openCluster({ nodes: 2 }, cardsWith("routes"))
  await run("true", 20)
  const routes = valuesOf(diagram.graph?.nodeMarks?.["node-1"]?.readings)
  expect(routes).toEqual(["via control-plane", "ownPods", "via node-2"])
})

test("a workload lists the managers of its replicas and its template @medium", async () => {
  const { run, object } = await openCluster({ nodes: 1 }, cardsWith("managers"))
  await run("sleep 8; kubectl create deployment web --image=nginx:1.27 --field-manager=pipeline", 15)
  await run(`kubectl patch deployment web --field-manager=on-call -p '{"spec": {"replicas": 2}}'`, 5)
  expect(valuesOf(object("deployments/default/web")?.readings)).toEqual(["on-call", "pipeline"])
})
