import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { applyObjects, objectsOfWorkload } from "../../dev/testing/systems.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { evidenceLines, pathText, wordsText } from "../../messages/path-text.ts"
import type { Evidence } from "../../teaching/diagnosis/evidence.ts"
import { endOf, focusOf, type Path } from "../../teaching/path/contract.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { pathOfCommand, pathOfObject } from "../fixtures/paths.ts"

openCatalogue()
const cinema = boot(defaultTopology)
cinema.enter("kubectl apply -f cinema.yaml")
cinema.run(seconds(60))

const pathOfCurl = (cluster: HeadlessCluster) => pathOfCommand(cluster, () => cluster.command("curl web")) as Path

function pathAfter(command: string, stdin?: string) {
  const cluster = cinema.fork()
  cluster.enter(command, stdin)
  cluster.run(seconds(30))
  return pathOfCurl(cluster)
}

const stopsOf = ({ tracks }: Path) => tracks.map((track) => `${wordsText(track.label)}: ${endOf(track)?.name}`)
const evidenceOf = ({ tracks: [track] }: Path) => (track && focusOf(track)?.evidence) as Evidence
const callsAt = (path: Path) =>
  evidenceLines(evidenceOf(path))
    .join("\n")
    .match(/\w+ → .*/g)

test("a path has a track for each call on the way to the cause, although an optional call fails too @medium", () => {
  const path = pathAfter("kubectl scale deployment seats-db suggestions --replicas=0")
  expect(stopsOf(path)).toEqual([
    "seats → seats-db:5432: pods",
    "bookings → seats: response",
    "web → bookings: response",
    "GET web/: response",
  ])
})

test("the response lists each call @medium", () => {
  expect(callsAt(pathAfter("true"))).toEqual([
    "web → suggestions: 200",
    "suggestions → films: 200",
    "films → cache:6379: connected",
    "web → films: 200",
    "films → cache:6379: connected",
    "web → bookings: 200",
    "bookings → seats: 200",
    "seats → seats-db:5432: connected",
    "bookings → queue:5672: connected",
  ])
})

test("a misspelt name leads to its variable @medium", () => {
  const path = pathAfter("kubectl set env deployment/seats DB_HOST=seats-bd")
  expect(pathText(path)).toContain("The host seats-bd in DB_HOST does not resolve")
  expect(evidenceOf(path).field).toMatchObject({
    name: "seats",
    path: "spec.template.spec.containers[seats].env[DB_HOST].value",
  })
})

test("a lookup that a policy drops names the policy @medium", () => {
  const spec = {
    podSelector: { matchLabels: { app: "web" } },
    policyTypes: ["Egress"],
    egress: [{ to: [{ podSelector: {} }] }],
  }
  const policy = { apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", metadata: { name: "no-dns" }, spec }
  const path = pathAfter("kubectl apply -f -", JSON.stringify(policy))
  expect(stopsOf(path)).toEqual(["web → films: name", "GET web/: response"])
  expect(evidenceOf(path).field).toMatchObject({ kind: "NetworkPolicy", name: "no-dns" })
})

test("the failed call is found after 30 others with long names @slow", () => {
  const cluster = boot({ ...defaultTopology, nodes: 1 })
  const paths = Array.from({ length: 30 }, (_, i) => `http://any.default.svc.cluster.local:${1000 + i}`)
  const any = objectsOfWorkload({ name: "any" })
  const ports = paths.map((_, i) => ({ name: `p${i}`, port: 1000 + i }))
  const web = objectsOfWorkload({ name: "web", port: 80, env: { ORRERY_CALLS: `${paths.join()},gone` } })
  applyObjects(cluster, [
    ...any,
    { apiVersion: "v1", kind: "Service", metadata: { name: "any" }, spec: { selector: { app: "any" }, ports } },
    ...web,
  ])
  cluster.run(seconds(20))
  expect(stopsOf(pathOfCurl(cluster))).toEqual(["web → gone: name", "GET web/: response"])
})

describe("the path of a ready front end @medium", () => {
  function stopsAfter(command: string) {
    const cluster = cinema.fork()
    expect(cluster.enter(command)).toBe("")
    cluster.run(seconds(30))
    return stopsOf(pathOfObject(cluster, "deployments/default/web") as Path).slice(1)
  }
  const deny =
    "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {matchLabels: {app: seats}}}}"

  test.each([
    ["kubectl scale deployment seats-db --replicas=0", "seats → seats-db: pods"],
    ["kubectl delete service seats-db", "seats → seats-db: name"],
    ["kubectl set env deployment/seats DB_PORT=5433", "seats → seats-db: service"],
    [`echo '--- ${deny}' | kubectl apply -f -`, "bookings → seats: policy"],
    [
      "kubectl delete service cache && kubectl expose deployment cache --cluster-ip=None && kubectl set env deployment/films CACHE_ADDR=cache:6380",
      "films → cache: port",
    ],
  ])("goes on to the call that is broken by %s", (command, stop) => expect(stopsAfter(command)).toEqual([stop]))

  test("ignores an optional call", () => {
    expect(stopsAfter("kubectl scale deployment suggestions --replicas=0")).toEqual([])
  })

  test("ignores a changed ConfigMap until the Pod restarts", () => {
    const use =
      "kubectl create configmap db --from-literal=DB_HOST=seats-db && kubectl set env deployment/seats --from=configmap/db"
    const change = `${use} && sleep 20 && kubectl patch configmap db -p 'data: {DB_HOST: seats-bd}'`
    expect(stopsAfter(change)).toEqual([])
    expect(stopsAfter(`${change} && kubectl rollout restart deployment/seats`)).toEqual(["seats → seats-bd: name"])
  })
})
