import { expect, test } from "vitest"
import { base64 } from "../../core/base/base64.ts"
import { runSlices } from "../../core/base/slices.ts"
import { micros, seconds } from "../../core/base/time.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { boot, type HeadlessCluster } from "../cluster/headless-cluster.ts"
import { savedAt } from "../cluster/recording/saved-at.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { filteredCopy } from "./filtered-copy.ts"
import { allInputsOf, textsOf } from "./user-texts.ts"

function clusterAfter(...lines: string[]): HeadlessCluster {
  const cluster = boot(defaultTopology)
  for (const line of lines) expect(cluster.enter(line)).toBe("")
  return cluster
}

const savedOf = (cluster: HeadlessCluster): Saved => ({ ...savedAt(cluster.recording, cluster.now), hash: "original" })
const copyOf = (cluster: HeadlessCluster) => runSlices(filteredCopy(savedOf(cluster)))
const linesOf = ({ saved }: { readonly saved: Saved }) => allInputsOf(saved).flatMap(textsOf)

test("a recording without private values is shared as it is, and is not replayed @medium", () => {
  const saved = savedOf(clusterAfter("kubectl create deployment web --image=nginx"))
  expect(filteredCopy(saved).next()).toEqual({
    done: true,
    value: { saved, view: {}, replaced: [], authors: [], differences: [] },
  })
})

test("a Secret that was made from a file is found, also after it was deleted", () => {
  const copy = copyOf(
    clusterAfter(
      "echo comet-42 > a.txt",
      "kubectl create secret generic db --from-file=a.txt",
      "kubectl delete secret db",
    ),
  )
  expect(linesOf(copy)[0]).toBe("echo hidden1 > a.txt")
  expect(copy).toMatchObject({ replaced: ["Secret db"], differences: [] })
  expect(copy.saved.hash).toBeUndefined()
})

test("a database still accepts its password, and commands reach its renamed Pod @slow", () => {
  const cluster = clusterAfter(
    "kubectl create deployment db --image=postgres:17 --replicas=0",
    "kubectl set env deployment/db POSTGRES_PASSWORD=comet-42",
    "kubectl scale deployment/db --replicas=1 && kubectl expose deployment db --port=5432",
  )
  cluster.run(seconds(60))
  const pod = cluster.command("kubectl get pods -o name").output.trim()
  expect(cluster.enter(`kubectl exec ${pod} -- psql postgres://postgres:comet-42@db -c 'select 1'`)).toBe("")
  const copy = runSlices(filteredCopy(savedOf(cluster), { view: { selection: pod } }))
  expect(copy.differences).toEqual([])
  expect(linesOf(copy).at(-1)).toContain(copy.view["selection"])
  expect(linesOf(copy).at(-1)).toMatch(/^kubectl exec pod\/db-\S+ -- psql postgres:\/\/postgres:hidden1@db/)
  expect(linesOf(copy).at(-1)).not.toContain(pod)
})

test("a copy that turns out differently says how @slow", () => {
  const volume = { name: "site", secret: { secretName: "site" } }
  const container = { name: "web", image: "nginx", volumeMounts: [{ name: "site", mountPath: "/etc/nginx/conf.d" }] }
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "web" },
    spec: { containers: [container], volumes: [volume] },
  }
  const cluster = clusterAfter("kubectl create secret generic site --from-literal=a.conf='server { listen 80; }'")
  cluster.enter("kubectl apply -f -", JSON.stringify(pod))
  cluster.run(seconds(30))
  expect(copyOf(cluster).differences).toEqual([{ subject: "Pod default/web", recorded: "ready", replayed: "failed" }])
})

test("a copy whose image has the replaced password built in says that logins are refused @slow", () => {
  const cluster = clusterAfter(
    "kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=postgres --port=5432 --expose",
    "kubectl run worker --image=dockersamples/examplevotingapp_worker",
  )
  cluster.run(seconds(60))
  expect(copyOf(cluster).differences).toEqual([
    { subject: "Logins", recorded: "none is refused", replayed: "some are refused" },
  ])
})

test("a token that the cluster has printed is not the user's, and stays", () => {
  const cluster = clusterAfter()
  const token = cluster.command("kubectl create token default").output.trim()
  cluster.enter(`kubectl --token=${token} auth whoami`)
  expect(copyOf(cluster).replaced).toEqual([])
})

test("a scenario's Secret stays, also where the user has typed its value, and is named", () => {
  const cluster = clusterAfter()
  const text = `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata: {password: ${base64("comet-42")}}`
  cluster.sendToRunner({ type: "play/start", script: { manifests: [{ name: "db.yaml", text }] } })
  cluster.enter("PASSWORD=comet-42 OWN_PASSWORD=comet-43")
  const copy = copyOf(cluster)
  expect(copy).toMatchObject({ replaced: ["OWN_PASSWORD"], authors: ["Secret db"] })
  expect(linesOf(copy)).toEqual(["PASSWORD=comet-42 OWN_PASSWORD=hidden1"])
})

test("other branches, their names and a lecture's notes are filtered too", () => {
  const main = savedOf(clusterAfter("true"))
  const other = clusterAfter("true", "kubectl create secret generic db --from-literal=a=comet-42")
  const branch = { id: 2, name: "a: comet-42", parent: 1, forkedAt: main.now, shared: 1, end: other.now }
  const { saved } = runSlices(
    filteredCopy({
      ...main,
      branches: [...main.branches, { ...branch, inputs: other.recording.inputs.slice(1) }],
      moments: [{ name: "Start", branch: 1, at: micros(1), notes: "Log in with comet-42", view: {} }],
    }),
  )
  expect(JSON.stringify(saved).match(/comet|hidden1/g)).toEqual(["hidden1", "hidden1", "hidden1"])
})

test("a cluster that is too large to replay is filtered by its text, and is not compared", () => {
  const saved = savedOf(
    clusterAfter("kubectl create secret generic db --from-literal=a=comet-42 --from-literal 'b=comet 43'"),
  )
  const copy = runSlices(filteredCopy({ ...saved, topology: { ...saved.topology, nodes: 500 } }))
  expect(linesOf(copy)).toEqual([
    "kubectl create secret generic db --from-literal=a=hidden1 --from-literal 'b=hidden2'",
  ])
  expect(copy.differences).toBeUndefined()
})

test("without a replay, the running cluster shows which files are Secrets", () => {
  const cluster = clusterAfter("echo comet-42 > a.txt", "kubectl create secret generic db --from-file=a.txt")
  const large = { ...savedOf(cluster), topology: { ...cluster.topology, nodes: 500 } }
  expect(linesOf(runSlices(filteredCopy(large, { live: cluster.kernel })))[0]).toBe("echo hidden1 > a.txt")
  expect(runSlices(filteredCopy(large))).toMatchObject({ replaced: [], differences: undefined })
})

test("a stored value is replaced, although it looks like a variable", () => {
  const copy = copyOf(clusterAfter("kubectl create secret generic db --from-literal=a='$SUPER_SECRET'"))
  expect(linesOf(copy)).toEqual(["kubectl create secret generic db --from-literal=a='hidden1'"])
})
