import type { JsonObject } from "../../../core/base/json.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Action, Finding, Findings, Measurement, MeasurementReader, FindingKey } from "./contract.ts"
import { workloadName, textOf } from "./workload.ts"

/** How long to wait for a response (`timeoutSeconds`), and for the replacement of a deleted Pod (`healingSeconds`). */
const timeoutSeconds = 10
const healingSeconds = 25
/** Requests per second that simulated users send to a Service. */
const rate = 10
const requestsMin = 40
/**
 * Targets for the DNS test: one Service name and seven Pod names, each requested once per second. Several are used so
 * that the queries can reach different DNS servers.
 */
const names: readonly string[] = [
  "kubernetes:443",
  ...Array.from({ length: 7 }, (_, i) => `10-96-0-${i + 2}.default.pod.cluster.local:443`),
]

const runOf = (what: string): string => `${workloadName}/${what}`

/**
 * The Pod for the scheduling test. It tolerates every taint, because the test is whether a Pod gets scheduled, not
 * where.
 */
const pod = {
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: workloadName },
  spec: {
    tolerations: [{ operator: "Exists" }],
    containers: [{ name: "pause", image: "registry.k8s.io/pause:3.10.1" }],
  },
}

const flow = (id: string, target: string, perSecond = rate): Action => ({
  type: "traffic/start",
  id: `${workloadName}-${id}`,
  target,
  rate: perSecond,
  arrivals: "even",
  path: "/",
  timeoutMillis: 1_000,
  from: "inside",
  keepAlive: false,
})

/**
 * Measures what the cluster can currently do. It uses kubectl to read, to write and to create a Pod. It sends user
 * traffic to `address`, which is a Service with Pods, and to DNS names that have not been looked up recently. Finally
 * it deletes a Pod and waits for the replacement.
 */
export function* measure(address: string | undefined): Measurement<Findings> {
  const lines: readonly Action[] = [
    { type: "line", run: runOf("reads"), line: "kubectl get nodes" },
    { type: "line", run: runOf("writes"), line: `kubectl create configmap ${workloadName}` },
    { type: "line", run: runOf("scheduling"), line: "kubectl apply -f -", stdin: textOf([pod]) },
  ]
  let reader = yield {
    actions: [
      ...lines,
      ...names.map((name, i) => flow(`name-${i}`, name, 1)),
      ...(address === undefined ? [] : [flow("traffic", address)]),
    ],
    micros: seconds(1),
  }
  for (let waited = 1; waited < timeoutSeconds && !isSettled(reader, address !== undefined); waited++)
    reader = yield { actions: [], micros: seconds(1) }
  const found = {
    reads: lineFinding(reader, "reads"),
    writes: lineFinding(reader, "writes"),
    scheduling: schedulingFinding(reader),
    traffic: trafficFinding(reader),
    names: dnsFinding(reader),
  }
  return { ...found, healing: yield* measureHealing(reader, found.writes.works === "yes") }
}

function isSettled(reader: MeasurementReader, hasService: boolean): boolean {
  const enough = (id: string, least: number): boolean => {
    const { answered = 0, failed = 0 } = reader.flow(`${workloadName}-${id}`) ?? {}
    return answered + failed >= least
  }
  return (
    ["reads", "writes", "scheduling"].every((run) => reader.line(runOf(run))) &&
    nodeOf(reader) !== "" &&
    names.every((_, i) => enough(`name-${i}`, 1)) &&
    (!hasService || enough("traffic", requestsMin))
  )
}

const yes = (key: FindingKey, params: JsonObject = {}): Finding => ({ works: "yes", say: key, about: params })
const partly = (key: FindingKey, params: JsonObject): Finding => ({ works: "partly", say: key, about: params })
const no = (key: FindingKey, params: JsonObject = {}): Finding => ({ works: "no", say: key, about: params })
const unknown = (key: FindingKey): Finding => ({ works: "unknown", say: key, about: {} })

function lineFinding(reader: MeasurementReader, what: "reads" | "writes"): Finding {
  const result = reader.line(runOf(what))
  if (!result) return no(`${what}/silent`, { seconds: timeoutSeconds })
  if (result.exit !== 0) return no(`${what}/failed`, { text: result.text.trim().split("\n").at(-1) ?? "" })
  return yes(what === "reads" ? "reads/answered" : "writes/made")
}

const nodeOf = (reader: MeasurementReader): string =>
  textAt(reader.object(`pods/default/${workloadName}`), "spec", "nodeName")

function schedulingFinding(reader: MeasurementReader): Finding {
  const created = reader.object(`pods/default/${workloadName}`)
  if (!created) return no("scheduling/unasked")
  if (nodeOf(reader) !== "") return yes("scheduling/placed", { node: nodeOf(reader) })
  const unschedulable = listAt(created, "status", "conditions").find(
    (condition) => condition["type"] === "PodScheduled" && condition["status"] === "False",
  )
  return unschedulable
    ? partly("scheduling/unfit", { text: textAt(unschedulable, "message") })
    : no("scheduling/waits", { seconds: timeoutSeconds })
}

function trafficFinding(reader: MeasurementReader): Finding {
  const { answered = 0, failed = 0 } = reader.flow(`${workloadName}-traffic`) ?? {}
  const count = answered + failed
  if (count === 0) return unknown("traffic/nothing")
  if (failed === 0) return yes("traffic/answered", { count })
  return answered === 0 ? no("traffic/failed", { count }) : partly("traffic/share", { failed, count })
}

/** Checks only whether the names resolved. The outcome of the requests is irrelevant. */
function dnsFinding(reader: MeasurementReader): Finding {
  const queried = names
    .flatMap((_, i) => reader.flow(`${workloadName}-name-${i}`) ?? [])
    .filter(({ answered, failed }) => answered + failed > 0)
  const count = queried.length
  const failed = queried.filter(({ unnamed }) => unnamed > 0).length
  if (count === 0) return unknown("names/nothing")
  if (failed === 0) return yes("names/found", { count })
  return failed === count ? no("names/lost", { count }) : partly("names/share", { failed, count })
}

/** Deletes a Pod of a ReplicaSet and waits for its replacement. */
function* measureHealing(before: MeasurementReader, writes: boolean): Measurement<Finding> {
  if (!writes) return no("healing/unasked")
  const victim = victimOf(before)
  if (!victim) return unknown("healing/nothing")
  const { name, namespace, owner } = victim
  const known = new Set(before.list("pods", namespace).map(uidOf))
  let reader = yield {
    actions: [{ type: "line", run: runOf("healing"), line: `kubectl delete pod ${name} -n ${namespace} --wait=false` }],
    micros: seconds(1),
  }
  const replacements = (): readonly JsonObject[] =>
    reader.list("pods", namespace).filter((each) => ownerOf(each) === owner && !known.has(uidOf(each)))
  for (let waited = 1; waited < healingSeconds; waited++) {
    if (replacements().some(isReady)) return yes("healing/replaced", { name, seconds: waited })
    reader = yield { actions: [], micros: seconds(1) }
  }
  return no(replacements().length > 0 ? "healing/unready" : "healing/missing", { name, seconds: healingSeconds })
}

/**
 * Picks a ready Pod owned by a ReplicaSet. Prefers the test workload's Pods, then others outside kube-system, then
 * those in kube-system.
 */
function victimOf(
  reader: MeasurementReader,
): { readonly name: string; readonly namespace: string; readonly owner: string } | undefined {
  const candidates = reader.list("pods").filter((each) => ownerOf(each) !== "" && isReady(each))
  const rankOf = (each: JsonObject): number =>
    textAt(each, "metadata", "name").startsWith(`${workloadName}-`)
      ? 0
      : textAt(each, "metadata", "namespace") === "kube-system"
        ? 2
        : 1
  const [first] = candidates.toSorted((a, b) => rankOf(a) - rankOf(b))
  return (
    first && {
      name: textAt(first, "metadata", "name"),
      namespace: textAt(first, "metadata", "namespace"),
      owner: ownerOf(first),
    }
  )
}

const uidOf = (object: JsonObject): string => textAt(object, "metadata", "uid")
const ownerOf = (object: JsonObject): string =>
  textAt(
    listAt(object, "metadata", "ownerReferences").find((owner) => owner["kind"] === "ReplicaSet"),
    "uid",
  )
const isReady = (object: JsonObject): boolean =>
  textAt(object, "metadata", "deletionTimestamp") === "" &&
  listAt(object, "status", "conditions").some(
    (condition) => condition["type"] === "Ready" && condition["status"] === "True",
  )
