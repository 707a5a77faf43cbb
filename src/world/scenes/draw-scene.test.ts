import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { runForAuthor } from "../experiments/author-run.ts"
import { readExperiment, type ExperimentSetup } from "../experiments/read-experiment.ts"
import type { Scene } from "./contract.ts"
import { dotsOf, tallyAt } from "./dots.ts"

const app = readFileSync("public/rollout/period-app.yaml", "utf8").replace("{{ period }}", "5")
const users = { name: "users", to: "svc/web", rps: 4 }
const at = (seconds: number, run: string) => ({ name: `at-${seconds}`, at: `${seconds}s`, do: { run } })

function play(more: object, manifest = app) {
  const spec = { cluster: { profile: 6 }, manifests: ["app.yaml"], experiment: { duration: "12s" }, ...more }
  const text = JSON.stringify({ apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "a" }, spec })
  const setup = readExperiment({ file: "a.yaml", files: { "a.yaml": text, "app.yaml": manifest } }) as ExperimentSetup
  expect(setup).not.toHaveProperty("problems")
  const { scene, results } = runForAuthor(setup).figure
  const { axis } = setup.experiment.figure
  return { ...(scene as Scene), result: results[0]?.value, tally: tallyAt(dotsOf(scene?.traffic, axis), axis.until) }
}

test("the counter leaves out the requests that were timing out before the run, as the result does @medium", () => {
  const { tally, result } = play({ traffic: [{ ...users, to: "10.96.99.99:80" }] })
  expect(tally.failed).toBeGreaterThan(20)
  expect(tally.failed).toBe(result)
})

test("a Service that the run deletes has its lines until then @medium", () => {
  const { traffic, pods } = play({ traffic: [users], timeline: [at(5, "kubectl delete service web")] })
  expect(traffic?.entrance).toEqual({ kind: "Service", name: "web", hasRules: true })
  expect(pods[0]?.routed).toEqual([{ from: 0, until: expect.closeTo(5.5, -0.5) }])
})

test("two Services have no common number of endpoints @medium", () => {
  const other = `${app}\n---\n{apiVersion: v1, kind: Service, metadata: {name: api}, spec: {selector: {app: api}, ports: [{port: 80}]}}`
  const { traffic } = play({ traffic: [users, { ...users, name: "others", to: "svc/api" }] }, other)
  expect(traffic?.entrance).toEqual({ kind: "Service", name: "web, api" })
})

test("a Pod that has failed reserves nothing @medium", () => {
  const pod = `{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {restartPolicy: Never, containers: [{name: p, image: "busybox:1.37", command: [sh, -c, "sleep 4; exit 1"], resources: {requests: {cpu: 1}}}]}}`
  const [own] = play({}, pod).pods
  expect([own?.requests, own?.spans[0]?.requests, own?.spans.at(-1)?.requests]).toEqual([{ cpu: 1 }, undefined, {}])
})

test("behind an Ingress, each request reaches a Pod that has a line @slow", () => {
  const backend = { service: { name: "web", port: { number: 80 } } }
  const rules = [{ host: "shop.example", http: { paths: [{ path: "/", pathType: "Prefix", backend }] } }]
  const ingress = {
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata: { name: "main" },
    spec: { ingressClassName: "nginx", rules },
  }
  const addons = ["ingress-nginx"]
  const { traffic, pods, tally } = play(
    { addons, traffic: [{ ...users, to: "ingress/main", host: "shop.example" }] },
    `${app}\n---\n${JSON.stringify(ingress)}`,
  )
  const served = traffic?.outcomes.filter(({ outcome }) => outcome === "served") ?? []
  expect([traffic?.entrance, tally.served > 20]).toEqual([{ kind: "Ingress", name: "main" }, true])
  expect(served.map(({ pod = -1 }) => [pods[pod]?.workload, pods[pod]?.routed?.length])).toEqual(
    [1, 2, 3].map(() => ["web", 1]),
  )
})

test.each([
  [
    "networkPolicy",
    `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}' | sed 's/^/--- /' | kubectl apply -f -`,
  ],
  [
    "disruptionBudget",
    "kubectl create pdb web --selector=app=web --min-available=3; sleep 1; kubectl drain node-1 --ignore-daemonsets &",
  ],
])("a Pod says that a %s is in its way @medium", (obstacle, command) => {
  const { pods } = play({ traffic: [users], timeline: [at(2, command)] })
  expect(pods.flatMap(({ notes = [] }) => notes)).toContainEqual(expect.objectContaining({ obstacle }))
})
