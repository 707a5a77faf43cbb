// Cluster states that a learner must be able to recognize from the diagram alone. Each starts from a new cluster.
import type { EngineDriver } from "./engine-driver.ts"

/** A Deployment of nginx. `container` and `pod` are more fields in YAML's flow style. */
export const deployment = (name: string, replicas: number, container = "", pod = ""): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: nginx, image: "nginx:1.27", ports: [{ containerPort: 80 }], ${container} }], ${pod} }
`

export const service = (name: string, app = name): string => `---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${app} }, ports: [{ port: 80 }] }
`

const resources = "resources: { requests: { cpu: 500m, memory: 512Mi } }"
const probe = "readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 10, periodSeconds: 2 }"

async function serve(
  cluster: EngineDriver,
  manifest = deployment("web", 3, resources) + service("web"),
): Promise<void> {
  await cluster.apply(manifest)
  await cluster.sendTraffic("web")
}

export const situations = {
  async rollout(cluster) {
    await serve(cluster, deployment("web", 3, `${resources}, ${probe}`) + service("web"))
    await cluster.run("kubectl set image deployment/web nginx=nginx:1.28", 19)
  },
  async wrongSelector(cluster) {
    await serve(cluster, deployment("web", 3, resources) + service("web", "webapp"))
  },
  async missingConfigMap(cluster) {
    await cluster.apply(deployment("web", 2, "envFrom: [{ configMapRef: { name: settings } }]") + service("web"))
  },
  async pendingForCpu(cluster) {
    await cluster.apply(deployment("report", 4, "resources: { requests: { cpu: 3 } }"))
  },
  async deadNode(cluster) {
    await serve(cluster)
    await cluster.act({ type: "host/crash", host: "node-2" }, 80)
  },
  async sidecar(cluster) {
    const mount = (path: string): string => `volumeMounts: [{ name: logs, mountPath: ${path} }]`
    const init = `{ name: setup, image: "busybox:1.36", command: [touch, /logs/access.log], ${mount("/logs")} }`
    const sidecar = `{ name: log-shipper, image: "busybox:1.36", restartPolicy: Always, command: [sleep, "86400"], ${mount("/logs")} }`
    const pod = `initContainers: [${init}, ${sidecar}], volumes: [{ name: logs, emptyDir: {} }]`
    await cluster.apply(deployment("web", 1, `${probe}, ${mount("/var/log/nginx")}`, pod) + service("web"), 45)
  },
  async lostQuorum(cluster) {
    await cluster.boot({ controlPlanes: 3 })
    await serve(cluster)
    await cluster.act({ type: "host/crash", host: "control-plane-2" }, 5)
    await cluster.act({ type: "host/crash", host: "control-plane-3" }, 30)
  },
} satisfies Record<string, (cluster: EngineDriver) => Promise<void>>
