import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { applyObjects, objectsOfWorkload } from "../../dev/testing/systems.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { evidenceLines, pathText } from "../../messages/path-text.ts"
import { endOf } from "../../teaching/path/contract.ts"
import { boot } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { pathOfCommand } from "../fixtures/paths.ts"

openCatalogue()
const cinema = boot(defaultTopology)
cinema.enter("kubectl apply -f cinema.yaml")
cinema.run(seconds(60))

function pathAfter(command, stdin) {
  const cluster = cinema.fork()
  cluster.enter(command, stdin)
  cluster.run(seconds(30))
  return pathOfCommand(cluster, () => cluster.command("curl web"))
}

const stopsOf = ({ tracks }) => tracks.map((track) => `${track.label}: ${endOf(track)?.name}`)
const callsAt = ({ gates }) =>
  evidenceLines(gates.at(-1).evidence)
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
  expect(callsAt(pathAfter("true").tracks[0])).toEqual([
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
  expect(endOf(path.tracks[0]).evidence.field).toMatchObject({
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
  expect(endOf(path.tracks[0]).evidence.field).toMatchObject({ kind: "NetworkPolicy", name: "no-dns" })
})

test("the failed call is found after 30 others with long names @slow", () => {
  const cluster = boot({ ...defaultTopology, nodes: 1 })
  const paths = Array.from({ length: 30 }, (_, i) => `http://any.default.svc.cluster.local:${1000 + i}`)
  const [deployment, service] = objectsOfWorkload({ name: "any", port: 80, container: { ports: [] } })
  const ports = paths.map((_, i) => ({ name: `p${i}`, port: 1000 + i }))
  const web = objectsOfWorkload({ name: "web", port: 80, env: { ORRERY_CALLS: `${paths.join()},gone` } })
  applyObjects(cluster, [deployment, { ...service, spec: { ...service.spec, ports } }, ...web])
  cluster.run(seconds(20))
  expect(stopsOf(pathOfCommand(cluster, () => cluster.command("curl web")))).toEqual([
    "web → gone: name",
    "GET web/: response",
  ])
})
