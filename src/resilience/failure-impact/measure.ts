import type { JsonObject } from "../../base/json.ts"
import { listAt, textAt } from "../../base/json-path.ts"
import { seconds } from "../../base/time.ts"
import type { Deed, Finding, Findings, Measuring, Sight, Word } from "./contract.ts"
import { ownName, textOf } from "./workload.ts"

/** How long to wait for a response, and for the replacement of a deleted Pod. */
const patienceSeconds = 10
const healingSeconds = 25
/** Requests per second that simulated users send to a Service. */
const rate = 10
const requestsMin = 40
/**
 * DNS names that are each looked up once: one Service name and several Pod names. Each query may reach a different DNS
 * server.
 */
const names: readonly string[] = [
  "kubernetes:443",
  ...Array.from({ length: 7 }, (_, i) => `10-96-0-${i + 2}.default.pod.cluster.local:443`),
]

const runOf = (what: string): string => `${ownName}/${what}`

/** Tolerates every taint: the test is whether a Pod gets scheduled, not where. */
const pod = {
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: ownName },
  spec: {
    tolerations: [{ operator: "Exists" }],
    containers: [{ name: "pause", image: "registry.k8s.io/pause:3.10.1" }],
  },
}

const flow = (id: string, target: string, perSecond = rate): Deed => ({
  type: "traffic/start",
  id: `${ownName}-${id}`,
  target,
  rate: perSecond,
  path: "/",
  timeoutMillis: 1_000,
  from: "inside",
  keepAlive: false,
})

/**
 * Measures what the cluster can currently do. kubectl reads, writes and creates a Pod. Users send requests to
 * `address`, a Service with Pods, and to names that have not been looked up recently. Finally it deletes a Pod and
 * waits for the replacement.
 */
export function* measure(address: string | undefined): Measuring<Findings> {
  const lines: readonly Deed[] = [
    { type: "line", run: runOf("reads"), line: "kubectl get nodes" },
    { type: "line", run: runOf("writes"), line: `kubectl create configmap ${ownName}` },
    { type: "line", run: runOf("scheduling"), line: "kubectl apply -f -", stdin: textOf([pod]) },
  ]
  let sight = yield {
    deeds: [
      ...lines,
      ...names.map((name, i) => flow(`name-${i}`, name, 1)),
      ...(address === undefined ? [] : [flow("traffic", address)]),
    ],
    micros: seconds(1),
  }
  for (let waited = 1; waited < patienceSeconds && !isSettled(sight, address !== undefined); waited++)
    sight = yield { deeds: [], micros: seconds(1) }
  const found = {
    reads: lineFinding(sight, "reads"),
    writes: lineFinding(sight, "writes"),
    scheduling: scheduled(sight),
    traffic: served(sight),
    names: named(sight),
  }
  return { ...found, healing: yield* heal(sight, found.writes.works === "yes") }
}

function isSettled(sight: Sight, hasDoor: boolean): boolean {
  const enough = (id: string, least: number): boolean => {
    const { answered = 0, failed = 0 } = sight.flow(`${ownName}-${id}`) ?? {}
    return answered + failed >= least
  }
  return (
    ["reads", "writes", "scheduling"].every((run) => sight.line(runOf(run))) &&
    nodeOf(sight) !== "" &&
    names.every((_, i) => enough(`name-${i}`, 1)) &&
    (!hasDoor || enough("traffic", requestsMin))
  )
}

const yes = (say: Word, about: JsonObject = {}): Finding => ({ works: "yes", say, about })
const partly = (say: Word, about: JsonObject): Finding => ({ works: "partly", say, about })
const no = (say: Word, about: JsonObject = {}): Finding => ({ works: "no", say, about })
const unknown = (say: Word): Finding => ({ works: "unknown", say, about: {} })

function lineFinding(sight: Sight, what: "reads" | "writes"): Finding {
  const said = sight.line(runOf(what))
  if (!said) return no(`${what}/silent`, { seconds: patienceSeconds })
  if (said.exit !== 0) return no(`${what}/failed`, { text: said.text.trim().split("\n").at(-1) ?? "" })
  return yes(what === "reads" ? "reads/answered" : "writes/made")
}

const nodeOf = (sight: Sight): string => textAt(sight.object(`pods/default/${ownName}`), "spec", "nodeName")

function scheduled(sight: Sight): Finding {
  const made = sight.object(`pods/default/${ownName}`)
  if (!made) return no("scheduling/unasked")
  if (nodeOf(sight) !== "") return yes("scheduling/placed", { node: nodeOf(sight) })
  const refused = listAt(made, "status", "conditions").find(
    (condition) => condition["type"] === "PodScheduled" && condition["status"] === "False",
  )
  return refused
    ? partly("scheduling/unfit", { text: textAt(refused, "message") })
    : no("scheduling/waits", { seconds: patienceSeconds })
}

function served(sight: Sight): Finding {
  const { answered = 0, failed = 0 } = sight.flow(`${ownName}-traffic`) ?? {}
  const count = answered + failed
  if (count === 0) return unknown("traffic/nothing")
  if (failed === 0) return yes("traffic/answered", { count })
  return answered === 0 ? no("traffic/failed", { count }) : partly("traffic/share", { failed, count })
}

/** Checks only whether the names resolved. The outcome of the requests is irrelevant. */
function named(sight: Sight): Finding {
  const asked = names
    .flatMap((_, i) => sight.flow(`${ownName}-name-${i}`) ?? [])
    .filter(({ answered, failed }) => answered + failed > 0)
  const count = asked.length
  const failed = asked.filter(({ unnamed }) => unnamed > 0).length
  if (count === 0) return unknown("names/nothing")
  if (failed === 0) return yes("names/found", { count })
  return failed === count ? no("names/lost", { count }) : partly("names/share", { failed, count })
}

/** Deletes a Pod of a ReplicaSet and waits for its replacement. */
function* heal(before: Sight, writes: boolean): Measuring<Finding> {
  if (!writes) return no("healing/unasked")
  const victim = victimOf(before)
  if (!victim) return unknown("healing/nothing")
  const { name, namespace, owner } = victim
  const known = new Set(before.list("pods", namespace).map(uidOf))
  let sight = yield {
    deeds: [{ type: "line", run: runOf("healing"), line: `kubectl delete pod ${name} -n ${namespace} --wait=false` }],
    micros: seconds(1),
  }
  const others = (): readonly JsonObject[] =>
    sight.list("pods", namespace).filter((each) => ownerOf(each) === owner && !known.has(uidOf(each)))
  for (let waited = 1; waited < healingSeconds; waited++) {
    if (others().some(isReady)) return yes("healing/replaced", { name, seconds: waited })
    sight = yield { deeds: [], micros: seconds(1) }
  }
  return no(others().length > 0 ? "healing/unready" : "healing/missing", { name, seconds: healingSeconds })
}

/**
 * Picks a ready Pod of a ReplicaSet. Prefers the measurement's own Pods, then the learner's, then those in kube-system.
 */
function victimOf(
  sight: Sight,
): { readonly name: string; readonly namespace: string; readonly owner: string } | undefined {
  const candidates = sight.list("pods").filter((each) => ownerOf(each) !== "" && isReady(each))
  const rankOf = (each: JsonObject): number =>
    textAt(each, "metadata", "name").startsWith(`${ownName}-`)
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
