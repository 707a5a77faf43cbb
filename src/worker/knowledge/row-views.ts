// Views of an object from the cells of its row in `kubectl get`, which is all that the user has seen of it.
import { controllerOf } from "../../core/api/meta.ts"
import { monitorGrace } from "../../kubernetes/controllers/node-lifecycle/health.ts"
import type { Look, NodeView, PodView, ResourceView } from "../protocol/protocol.ts"
import { modelTime } from "../views/pod-view.ts"
import type { Sighting } from "./sightings.ts"

type Columns = Sighting["columns"]

/** A cell's text; undefined if the column was not printed or is empty. */
const cell = (columns: Columns, header: string): string | undefined =>
  columns[header] === "<none>" ? undefined : columns[header]

/** `whole` is the view from when the Pod was last printed in full, if it was. */
export function podOfRow({ key, object, columns }: Sighting, epochMicros: number, whole?: PodView): PodView {
  const { uid = "", namespace = "", name, creationTimestamp, labels = {} } = object.metadata
  const controller = controllerOf(object)
  const mirror = controller?.kind === "Node"
  const { STATUS: status = "", READY: ready = "", RESTARTS: restarts = "0" } = columns
  return {
    key,
    uid,
    namespace,
    name,
    node: cell(columns, "NODE") ?? whole?.node ?? "",
    look: podLook(status, ready),
    status,
    ready,
    restarts: Number.parseInt(restarts, 10),
    ip: cell(columns, "IP") ?? whole?.ip ?? "",
    createdAt: modelTime(creationTimestamp, epochMicros),
    owner: mirror ? "" : (controller?.uid ?? ""),
    mirror,
    standIn: false,
    image: whole?.image ?? "",
    labels,
  }
}

function podLook(status: string, ready: string): Look {
  if (status === "Running") return isAllReady(ready) ? "ready" : "notReady"
  if (status === "Completed") return "completed"
  if (status === "Terminating") return "terminating"
  if (status === "" || status === "Unknown") return "unknown"
  return /^(Pending|SchedulingGated|ContainerCreating|PodInitializing|Init:\d+\/\d+)$/.test(status)
    ? "starting"
    : "failed"
}

const isAllReady = (count: string): boolean => /^(\d+)\/\1$/.test(count)

/** Undefined if no command has shown the Node's status. */
export function nodeOfRow({ object, columns }: Sighting, whole?: NodeView): NodeView | undefined {
  const statuses = columns["STATUS"]?.split(",")
  if (!statuses) return undefined
  const { name } = object.metadata
  return {
    name,
    host: name,
    zone: whole?.zone ?? "",
    status: statuses.includes("Ready") ? "ready" : "notReady",
    unschedulable: statuses.includes("SchedulingDisabled"),
    taints: whole?.taints ?? [],
    lastHeartbeatAt: undefined,
    renewedAt: undefined,
    graceMicros: monitorGrace,
    conditions: [],
  }
}

const summaryCellsMax = 3

export function resourceOfRow({ key, object, columns }: Sighting, epochMicros: number): ResourceView {
  const { uid = "", namespace = "", name, creationTimestamp } = object.metadata
  const count = readyCount(columns)
  const address = "CLUSTER-IP" in columns ? `${columns["CLUSTER-IP"]}:${columns["PORT(S)"]}` : undefined
  const cells = Object.entries(columns)
    .filter(([header, text]) => header !== "NAME" && header !== "AGE" && text !== "" && !text.startsWith("<"))
    .slice(0, summaryCellsMax)
    // A bare number means nothing without its header.
    .map(([header, text]) => (/^\d+$/.test(text) ? `${header.toLowerCase()} ${text}` : text))
  return {
    key,
    kind: object.kind,
    apiVersion: object.apiVersion,
    namespace,
    name,
    uid,
    owner: controllerOf(object)?.uid ?? "",
    look: count === undefined ? "none" : isAllReady(count) ? "ready" : "notReady",
    summary: count === undefined ? (address ?? cells.join(" ")) : `${count} ready`,
    createdAt: modelTime(creationTimestamp, epochMicros),
    deleting: columns["STATUS"] === "Terminating",
    simulated: true,
  }
}

/** "2/3", for a workload. */
export function readyCount({ READY: ready, DESIRED: desired }: Columns): string | undefined {
  if (desired !== undefined && ready !== undefined) return `${ready}/${desired}`
  return ready?.includes("/") ? ready : undefined
}
