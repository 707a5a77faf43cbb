// The lists that the dashboard shows, and how it describes each object.
import { listAt, nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"

export interface Row {
  readonly name: string
  readonly detail: string
  readonly badge?: { readonly text: string; readonly isHealthy: boolean }
  /** Set if it can be scaled. */
  readonly replicas?: number
}

export interface Section {
  readonly title: string
  readonly path: (namespace: string) => string
  readonly row: (object: JsonObject) => Row
}

const countAt = (object: JsonObject, ...path: readonly string[]): number => Number(valueAt(object, path) ?? 0)
const isReady = (object: JsonObject): boolean =>
  listAt(object, "status", "conditions").some(({ type, status }) => type === "Ready" && status === "True")
const inCore =
  (plural: string): Section["path"] =>
  (namespace) =>
    `/api/v1/namespaces/${namespace}/${plural}`

export const deployments: Section = {
  title: "Deployments",
  path: (namespace) => `/apis/apps/v1/namespaces/${namespace}/deployments`,
  row(object) {
    const [replicas, ready] = [countAt(object, "spec", "replicas"), countAt(object, "status", "readyReplicas")]
    const images = listAt(object, "spec", "template", "spec", "containers").map((each) => textAt(each, "image"))
    const badge = { text: `${ready}/${replicas} ready`, isHealthy: ready >= replicas }
    return { name: nameOf(object), detail: images.join(", "), badge, replicas }
  },
}

const pods: Section = {
  title: "Pods",
  path: inCore("pods"),
  row(object) {
    const statuses = listAt(object, "status", "containerStatuses")
    const waiting = statuses.map((each) => textAt(each, "state", "waiting", "reason")).find(Boolean)
    const phase = textAt(object, "status", "phase")
    const unready = phase === "Running" && !isReady(object) ? "Not ready" : phase
    const text = textAt(object, "metadata", "deletionTimestamp") ? "Terminating" : (waiting ?? unready)
    const detail = [textAt(object, "spec", "nodeName"), textAt(object, "status", "podIP")].filter(Boolean).join(" · ")
    return { name: nameOf(object), detail, badge: { text, isHealthy: text === "Running" || text === "Succeeded" } }
  },
}

const services: Section = {
  title: "Services",
  path: inCore("services"),
  row(object) {
    const ports = listAt(object, "spec", "ports").map((each) => `${countAt(each, "port")}/${textAt(each, "protocol")}`)
    const parts = [textAt(object, "spec", "type"), textAt(object, "spec", "clusterIP"), ports.join(", ")]
    return { name: nameOf(object), detail: parts.filter(Boolean).join(" · ") }
  },
}

const secrets: Section = {
  title: "Secrets",
  path: inCore("secrets"),
  row: (object) => ({ name: nameOf(object), detail: `Keys: ${Object.keys(object["data"] ?? {}).join(", ")}` }),
}

const nodes: Section = {
  title: "Nodes",
  path: () => "/api/v1/nodes",
  row: (object) => ({
    name: nameOf(object),
    detail: textAt(object, "status", "nodeInfo", "kubeletVersion"),
    badge: { text: isReady(object) ? "Ready" : "NotReady", isHealthy: isReady(object) },
  }),
}

export const sections: readonly Section[] = [deployments, pods, services, secrets, nodes]
