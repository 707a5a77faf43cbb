import { seconds } from "../../../core/base/time.ts"
import type { Row } from "./row.ts"
import type { NotSimulated, MarkAction, Stall, KnownDeviation, Range, PeriodicRows, TraceScenario } from "./scenario.ts"
import { delayedKubelet, kubectlMark, workload } from "./workloads.ts"

const writes = (row: Row, resource: string, subresource: string, object: string): boolean =>
  row.resource === resource && row.subresource === subresource && row.object === object
const setsReady = (row: Row, node: string, condition: string): boolean =>
  writes(row, "nodes", "status", node) &&
  row.fields.some((field) => field.startsWith(`status.conditions[Ready]=${condition}(`))

/** Selects the API writes (rows) that are about Nodes: their objects, statuses, Leases and Events. */
const isAboutNodes = ({ who, resource, object }: Row): boolean => {
  if (resource === "events") return object.startsWith("Node/")
  if (resource === "nodes") return who === "kcm:node-controller" || who === "kubectl" || who.startsWith("kubelet:")
  return resource === "leases" && who.startsWith("kubelet:")
}

/** A kubelet renews its Lease every 10 s, with up to 4 % jitter. */
const heartbeats: PeriodicRows = {
  rows: ({ resource, verb }) => resource === "leases" && verb === "update",
  millisMin: 10_000 - 10,
  millisMax: 10_400,
}

const killed = "the kubelet of node-2 is killed (SIGKILL)"
const unknown = "node-2 is Unknown"
const starts = "the kubelet of node-2 starts"

const kills: MarkAction = { mark: killed, host: "node-2", input: { type: "process/stop", process: "kubelet" } }
/**
 * Starts node-2's kubelet again. On the real cluster that was recorded, the kubelet had fake containers, which died
 * with it. Simulated containers outlive their kubelet, so `loses` removes them.
 */
const startsAgain: MarkAction = {
  mark: starts,
  host: "node-2",
  input: { type: "process/start", process: "kubelet" },
  loses: "runtime/",
}
const becomesUnknown: MarkAction = { mark: unknown, row: (row) => setsReady(row, "node-2", "Unknown") }
const becomesReady = (mark: string): MarkAction => ({ mark, row: (row) => setsReady(row, "node-2", "True") })

/**
 * The node lifecycle controller checks every 5 s, and marks the node Unknown 50 s after it last saw a Lease renewal.
 */
const unknownAfterKill: Range = {
  rows: (row) => setsReady(row, "node-2", "Unknown"),
  since: killed,
  secondsMin: 40,
  secondsMax: 55,
}
/**
 * The NoExecute `unreachable` taint is removed at one of the node lifecycle controller's checks, which happen every 5
 * s.
 */
const cleanAfterReady = (ready: string): Range => ({
  rows: (row) =>
    writes(row, "nodes", "", "node-2") && row.fields.includes("-spec.taints[node.kubernetes.io/unreachable:NoExecute]"),
  since: ready,
  secondsMin: 2,
  secondsMax: 5,
})

/** A starting kubelet syncs its Pods within the first few seconds. */
const podsAfterStart = (at: number): Range => ({
  rows: ({ who, object, t }) => who === "kubelet" && !/\bnode-\d/.test(object) && t > at && t < at + 5_000,
  since: starts,
  secondsMin: 0.1,
  secondsMax: 4,
})
/**
 * The Pod garbage collector runs every 20 s, and waits 40 s after it finds a node deleted before it removes that node's
 * Pods.
 */
const collected: Range = {
  rows: ({ t }) => t > 132_000 && t < 133_100,
  since: "$ kubectl delete node node-2",
  secondsMin: 40,
  secondsMax: 61,
}

const absent: readonly NotSimulated[] = [
  { name: "status.images", why: "the recorded cluster also had images from other scenarios" },
  {
    rows: ({ resource, subresource, fields }) =>
      resource === "nodes" && subresource === "status" && fields.length === 0,
    why: "the timing of an unchanged status report depends on when the kubelet started",
  },
  { name: "spec.providerID", why: "the recorded nodes were kubemark nodes" },
  { name: "status.declaredFeatures", why: "nodes do not declare features yet" },
]

/**
 * A scenario in which a node dies with Pods on it. `others` places unrelated Pods so that the scenario's Pods go to the
 * recorded nodes.
 */
function deadNode(
  name: string,
  options: Parameters<typeof workload>[1],
  more: Pick<TraceScenario, "startsAt" | "ranges">,
): TraceScenario {
  const scenario = workload(name, options)
  return {
    ...scenario,
    ...more,
    rows: (row) => isAboutNodes(row) || scenario.rows(row),
    periodicRows: [heartbeats],
    deviations: [delayedKubelet, ...scenario.deviations],
  }
}

/** A restarted kubelet requests tokens and stops its old Pods in no fixed order. */
const cleansUp: KnownDeviation = {
  rows: ({ subresource, object, who, t }) =>
    t > 100_300 &&
    t < 100_600 &&
    (subresource === "token" || (who === "kcm:deployment-controller" && object === "node-killed/web")),
  why: "it depends on timing whether a terminating Pod still needs its token, and which Pod is removed last",
}

export const nodeKilled: TraceScenario = deadNode(
  "node-killed",
  {
    until: [kubectlMark("node-killed", "get events"), 1],
    actions: [kills, becomesUnknown, startsAgain, becomesReady("node-2 is Ready")],
    others: ["node-1", "node-3"].map((node) => ({ node, cpu: "50m" })),
    present: ["nginx:1.27", "nginx:1.28"],
    standIns: { "agent:1": "nginx:1.28", "postgres:17": "nginx:1.29" },
    absent,
    deviations: [cleansUp],
  },
  { startsAt: seconds(71.9), ranges: [unknownAfterKill, cleanAfterReady("node-2 is Ready"), podsAfterStart(99_087)] },
)

/**
 * The restarted kubelet reports twice, 7 ms apart: not ready, then ready. In the recording, the node lifecycle
 * controller handled the first report only after the second was written. Stalling the simulated controller manager
 * reproduces that.
 */
const lateController: Stall = {
  mark: starts,
  host: "control-plane",
  process: "kube-controller-manager",
  fromMillis: 150,
  toMillis: 250,
  why: "the first attempt to taint node-2 failed with a conflict",
}

export const nodeBack: TraceScenario = deadNode(
  "node-back-and-deleted",
  {
    until: ["the end: what follows is clean-up", 1],
    actions: [kills, becomesUnknown, startsAgain, becomesReady("node-2 is Ready again")],
    others: ["node-2", "node-3"].map((node) => ({ node, cpu: "50m" })),
    present: [],
    absent,
    stalls: [lateController],
  },
  {
    startsAt: seconds(71),
    ranges: [unknownAfterKill, cleanAfterReady("node-2 is Ready again"), podsAfterStart(62_502), collected],
  },
)
