import type { JsonObject } from "../../../core/base/json.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Measurement, MeasurementReader } from "./contract.ts"

/** The name of every object that a measurement creates. */
export const workloadName = "what-works"

const labels = { app: workloadName }
const container = {
  name: "web",
  image: "nginx:1.27",
  ports: [{ containerPort: 80 }],
  readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 },
}
const replicas = 3

const manifests: readonly JsonObject[] = [
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: workloadName },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [container] } },
    },
  },
  {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: workloadName },
    spec: { selector: labels, ports: [{ port: 80 }] },
  },
]

/** Serializes objects as input for `kubectl apply`. */
export const textOf = (objects: readonly JsonObject[]): string =>
  objects.map((object) => JSON.stringify(object)).join("\n---\n")

const timeoutSeconds = 30

/** Deploys the test workload. Returns its Service's address and port, or undefined if it does not become ready. */
export function* setUp(): Measurement<string | undefined> {
  let reader = yield {
    actions: [{ type: "line", run: `${workloadName}/set-up`, line: "kubectl apply -f -", stdin: textOf(manifests) }],
    micros: seconds(2),
  }
  for (let waited = 2; waited < timeoutSeconds; waited++) {
    if (isReady(reader)) return `${textAt(reader.object(`services/default/${workloadName}`), "spec", "clusterIP")}:80`
    if ((reader.line(`${workloadName}/set-up`)?.exit ?? 0) !== 0) return undefined
    reader = yield { actions: [], micros: seconds(1) }
  }
  return undefined
}

/** Whether all replicas are ready. */
function isReady(reader: MeasurementReader): boolean {
  const status = reader.object(`deployments/default/${workloadName}`)?.["status"] as JsonObject | undefined
  return status?.["readyReplicas"] === replicas
}
