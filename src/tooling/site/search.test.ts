import { expect, test } from "vitest"
import { excerptOf } from "../../ui/platform/search/excerpt.ts"
import { lacksAnswer } from "../../ui/platform/search/query-kind.ts"
import { createSearch } from "../../ui/platform/search/search.ts"
import { builtinDocuments } from "./builtin-pages.ts"

const search = await createSearch(builtinDocuments())
const addresses = (query: string, count: number) =>
  search(query)
    .slice(0, count)
    .map(({ address }) => address)

test.each([
  ["CrashLoopBackOff", "crashloopbackoff"],
  ["crashloop", "crashloopbackoff"],
  ["CrashLopBackOff", "crashloopbackoff"],
  ["OOMKilled", "oomkilled"],
  ["Insufficient cpu", "pod-pending"],
  ["stuck Terminating", "stuck-terminating"],
  ["billing-7d9c6b5f44-x2x9q   0/1     ImagePullBackOff   0   12m", "imagepullbackoff"],
  ["NAME READY STATUS RESTARTS AGE\ncart-66b8f7c9d-lk2vw 0/1 OOMKilled 7 (2m ago) 19m", "oomkilled"],
  ["shop-6f7d9c8b5d-q4wzn   0/1   Pending   0   4m", "pod-pending"],
  ["kubectl get pods\nNAME READY STATUS RESTARTS AGE\nblog 0/1 ErrImagePull 0 9s", "imagepullbackoff"],
  ["queue-0 2/3 Running 0 8m", "running-not-ready"],
  ["web-0 0/1 Pending 0 8m", "pod-pending"],
  ["dial tcp: lookup orders-db on 10.96.0.10:53: no such host", "dns-not-resolving"],
  ['Error: secret "stripe-keys" not found', "createcontainerconfigerror"],
  ['Multi-Attach error for volume "pvc-1234" Volume is already used by pod(s) web-0', "containercreating"],
])("the first result for %j is its answer @medium", (query, name) => {
  expect(addresses(query, 1).join()).toContain(`answers/${name}.html`)
})

test.each(["CrashLoopBackOff", "OOMKilled", "Insufficient cpu"])("%s also finds a lesson's step @medium", (query) => {
  const { section, address = "" } = search(query).find(({ kind }) => kind === "lesson") ?? {}
  const step = /&step=(\d+)$/.exec(address)?.[1]
  expect(step).toBeDefined()
  expect([`Step ${step}`, "Summary"]).toContain(section)
})

test.each([
  ["stuck Terminating", "namespaces"],
  ["ingress", "ingress"],
  ["stateful sets", "statefulsets"],
  ["--force-conflicts", "field-owners"],
])("%s finds the lesson %s @medium", (query, id) => {
  expect(addresses(query, 5).map((address) => address.replace(/&.*/, ""))).toContain(`?lesson=${id}`)
})

test.each([
  ["--scale-down-unneeded", "cloud.html#cluster-autoscaler"],
  ["evictionHard", "resources.html#disk-space-and-eviction"],
  ["spec.trafficDistribution", "features.html#not-simulated"],
  ["remote error: tls: internal error", "security.html#the-kubelets-api"],
  ["clock skew", "faults.html"],
  ["secomp", "security.html#seccomp"],
  ["restore etcd snapshot", "etcd.html#restoring-a-snapshot"],
])("finds %s in the manual @medium", (query, address) => {
  expect(addresses(query, 3).join()).toContain(`manual/${address}`)
})

test("finds terms and drills, without quoting a drill's cause @medium", () => {
  expect(addresses("what is an access mode", 3)).toContain("glossary/index.html#access-mode")
  const drill = search("CreateContainerConfigError").find(({ kind }) => kind === "drill")
  expect(drill?.title).toBe("Pods do not come back after a restart")
  expect(`${drill?.address} ${drill?.excerpt.join("")}`).not.toMatch(/key|CreateContainer/)
})

test("marks the match in an excerpt, and takes any text @medium", () => {
  expect(search("evictionHard")[0]?.excerpt[1]).toBe("evictionHard")
  expect(["", " ", "(*[\\", "qqqqzzzz", "z".repeat(1e6)].flatMap(search)).toEqual([])
})

test("an excerpt ends with a whole word @medium", () => {
  expect(excerptOf(`The Pod ${"terminates ".repeat(30)}`, ["pod"]).join("")).toMatch(/ terminates…$/)
})

test("a symptom opens its answer at the top, and evidence opens its cause @medium", () => {
  expect(addresses("OOMKilled", 1)).toEqual(["answers/oomkilled.html"])
  expect(addresses("Insufficient cpu", 1)).toEqual(["answers/pod-pending.html#no-node-has-room-for-its-requests"])
})

test.each([
  ["Job has reached the specified backoff limit", "job-failed.html"],
  [
    "0/3 nodes are available: 3 node(s) didn't have free ports for the requested pod ports",
    "pod-pending.html#didn-t-have-free-ports-for-the-requested-pod-ports",
  ],
  [
    'Internal error occurred: failed calling webhook "validate.nginx.ingress.kubernetes.io": context deadline exceeded',
    "webhook-failed.html#the-api-server-cannot-reach-it",
  ],
  ["0/5 nodes are available: 5 node(s) had no available volume zone", "pod-pending.html"],
  ["free ports for the requested pod ports", "pod-pending.html#didn-t-have-free-ports-for-the-requested-pod-ports"],
])("%s opens %s @medium", (query, address) => {
  expect(addresses(query, 1)).toEqual([`answers/${address}`])
  expect(lacksAnswer(query, search(query))).toBe(false)
})

test.each([
  "etcdserver: mvcc: database space exceeded",
  "rpc error: code = DeadlineExceeded desc = context deadline exceeded",
  "failed to create fsnotify watcher: too many open files",
  "the server is currently unable to handle the request",
])("no answer fits %s @medium", (query) => {
  expect(lacksAnswer(query, search(query))).toBe(true)
})

test.each([
  ["pod cannot connect to the database in another namespace", /connection-refused|dns-not-resolving/],
  ["why is my ingress unable to serve a certificate", /ingress-certificate/],
  ["unable to access service from browser", /service-types/],
  ["pvc Pending", /pvc-pending/],
  ["helm upgrade stuck", /helm-release-failed/],
])("the description %j still finds its answer @medium", (query, page) => {
  expect(addresses(query, 3).join()).toMatch(page)
})

test.each(["\n", " ", ""])("a manifest whose line breaks are %j leads to its test @medium", (lineBreak) => {
  const lines = ["apiVersion: v1", "kind: Pod", "metadata:", `  name: ${"a".repeat(2_000)}`]
  expect(addresses(lines.join(lineBreak), 2)).toEqual(["?page=test"])
})

test("an error that names a manifest's fields is no manifest @medium", () => {
  const query = "error validating data: [apiVersion not set, kind not set]"
  expect(addresses(query, 1).join()).toContain("answers/invalid-manifest.html#")
})
