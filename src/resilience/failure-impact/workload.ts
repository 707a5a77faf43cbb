import type { JsonObject } from "../../base/json.ts"
import { textAt } from "../../base/json-path.ts"
import { seconds } from "../../base/time.ts"
import type { Measuring, Sight } from "./contract.ts"

/** The name of every object that a measurement creates. */
export const ownName = "what-works"

const labels = { app: ownName }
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
    metadata: { name: ownName },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [container] } },
    },
  },
  { apiVersion: "v1", kind: "Service", metadata: { name: ownName }, spec: { selector: labels, ports: [{ port: 80 }] } },
]

/** Serializes objects as input for `kubectl apply`. */
export const textOf = (objects: readonly JsonObject[]): string =>
  objects.map((object) => JSON.stringify(object)).join("\n---\n")

const patienceSeconds = 30

/** Deploys the test workload. Returns its Service's address and port, or undefined if it does not become ready. */
export function* setUp(): Measuring<string | undefined> {
  let sight = yield {
    deeds: [{ type: "line", run: `${ownName}/set-up`, line: "kubectl apply -f -", stdin: textOf(manifests) }],
    micros: seconds(2),
  }
  for (let waited = 2; waited < patienceSeconds; waited++) {
    if (isReady(sight)) return `${textAt(sight.object(`services/default/${ownName}`), "spec", "clusterIP")}:80`
    if ((sight.line(`${ownName}/set-up`)?.exit ?? 0) !== 0) return undefined
    sight = yield { deeds: [], micros: seconds(1) }
  }
  return undefined
}

/** Whether all replicas are ready. */
function isReady(sight: Sight): boolean {
  const status = sight.object(`deployments/default/${ownName}`)?.["status"] as JsonObject | undefined
  return status?.["readyReplicas"] === replicas
}
