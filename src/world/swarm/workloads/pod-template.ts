// Building blocks of the workloads' manifests.
import type { JsonObject } from "../../../core/base/json.ts"
import type { Random } from "../random.ts"

/** These serve HTTP on port 80. */
export const serverImages: readonly string[] = ["nginx:1.27", "nginx:1.28", "httpd:2.4"]
/** The first is in no registry, and the second exits at once. */
export const brokenImages: readonly string[] = ["ngnix:1.27", "busybox:1.36"]

export const diskClaimSpec: JsonObject = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } }

/** Small enough that all workloads fit on one node. */
export const smallResources: JsonObject = {
  requests: { cpu: "20m", memory: "32Mi" },
  limits: { cpu: "500m", memory: "256Mi" },
}

export const shellContainer = (name: string, script: string): JsonObject => ({
  name,
  image: "busybox:1.36",
  command: ["sh", "-c", script],
})

/** A web server, with a random choice of probes, limits, init containers and a sidecar. */
export function serverPod(random: Random, container: JsonObject = {}): JsonObject {
  const probe = { httpGet: { port: 80 }, periodSeconds: 5 }
  const initContainers = [
    ...(random.oneIn(3) ? [shellContainer("first", "sleep 2"), shellContainer("second", "sleep 1")] : []),
    ...(random.oneIn(5) ? [{ ...shellContainer("sidecar", "sleep 86400"), restartPolicy: "Always" }] : []),
  ]
  const main = {
    name: "main",
    image: random.pick(serverImages),
    ...(random.oneIn(2) ? { readinessProbe: probe } : {}),
    ...(random.oneIn(2) ? { livenessProbe: probe } : {}),
    ...(random.oneIn(2) ? { resources: smallResources } : {}),
    ...container,
  }
  return { terminationGracePeriodSeconds: random.pick([2, 30]), initContainers, containers: [main] }
}

/** A Deployment, StatefulSet or DaemonSet whose Pods have the label `app=NAME`. */
export function workloadObject(kind: string, name: string, pod: JsonObject, spec: JsonObject = {}): JsonObject {
  const labels = { app: name }
  return {
    apiVersion: "apps/v1",
    kind,
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod }, ...spec },
  }
}

export const serviceFor = (name: string, spec: JsonObject = {}): JsonObject => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name },
  spec: { selector: { app: name }, ports: [{ port: 80 }], ...spec },
})

export const namespaceObject = (name: string): JsonObject => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name },
})

export const inNamespace = (namespace: string, object: JsonObject): JsonObject => ({
  ...object,
  metadata: { ...(object["metadata"] as JsonObject), namespace },
})
