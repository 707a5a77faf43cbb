// Each cause is created in a namespace of its own, in one real cluster.
import { beforeAll, describe, expect, test } from "vitest"
import type { JsonObject } from "../core/base/json.ts"
import { seconds } from "../core/base/time.ts"
import { viewEtcd } from "../worker/views/control-plane-view.ts"
import { boot, type HeadlessCluster } from "../world/cluster/headless-cluster.ts"
import { readTopology, type Topology } from "../world/cluster/topology.ts"
import { diagnosisText } from "./diagnosis-text.ts"

const clusterOf = (topology: JsonObject): HeadlessCluster =>
  boot(readTopology({ seed: 1, profile: 3, ...topology }) as Topology)

const object = (apiVersion: string, kind: string, name: string, rest: JsonObject): JsonObject => ({
  apiVersion,
  kind,
  metadata: { name },
  ...rest,
})
const app = (name: string, container: JsonObject = {}, pod: JsonObject = {}, label = name): JsonObject =>
  object("apps/v1", "Deployment", name, {
    spec: {
      selector: { matchLabels: { app: label, own: name } },
      template: {
        metadata: { labels: { app: label, own: name } },
        spec: { containers: [{ name, image: "orrery.dev/server:1", ...container }], ...pod },
      },
    },
  })
const service = (name: string, targetPort: number | string = 8080, spec: JsonObject = {}): JsonObject =>
  object("v1", "Service", name, { spec: { selector: { app: name }, ports: [{ port: 80, targetPort }], ...spec } })
const ingress = (spec: JsonObject, backend = "web", port = 80): JsonObject =>
  object("networking.k8s.io/v1", "Ingress", "web", {
    spec: { defaultBackend: { service: { name: backend, port: { number: port } } }, ...spec },
  })
const policy = (name: string, spec: JsonObject): JsonObject =>
  object("networking.k8s.io/v1", "NetworkPolicy", "deny", {
    spec: { podSelector: { matchLabels: { app: name } }, ...spec },
  })
const calls = (url: string): JsonObject => ({ env: [{ name: "CALLS", value: url }] })
const shell = (script: string): JsonObject => ({ image: "busybox:1.37", command: ["sh", "-c", script] })
const api = [app("api"), service("api")]
const secret = object("v1", "Secret", "db", { stringData: { password: "secret\n" } })
const fromSecret = (key: string): JsonObject => ({
  env: [{ name: "PASSWORD", valueFrom: { secretKeyRef: { name: "db", key } } }],
})
const settings = object("v1", "ConfigMap", "settings", { data: { TEXT: "one" } })
const withSettings = { volumes: [{ name: "settings", configMap: { name: "settings" } }] }
const changeSettings = `patch configmap settings -p '{"data":{"TEXT":"two"}}'`
const cronJob = (spec: JsonObject): JsonObject =>
  object("batch/v1", "CronJob", "web", {
    spec: {
      schedule: "* * * * *",
      jobTemplate: {
        spec: { template: { spec: { restartPolicy: "Never", containers: [{ name: "job", ...shell("sleep 900") }] } } },
      },
      ...spec,
    },
  })

interface Case {
  readonly objects: readonly JsonObject[]
  /** The plural of the object "web" to ask about. By default it is a Deployment. */
  readonly about?: string
  /** A kubectl command to run once the Pods have started. */
  readonly later?: string
  readonly says: RegExp
}

const cases: Readonly<Record<string, Case>> = {
  healthy: {
    objects: [app("web", calls("http://api")), service("web"), ...api],
    about: "services",
    says: /^No problem found.*\n.*selector/,
  },
  "wrong-tag": { objects: [app("web", { image: "nginx:9.99.nope" })], says: /^Cause\n {2}The registry has no image/ },
  "misleading-name": {
    objects: [app("web", { image: "nginx:authorization" })],
    says: /^Cause\n {2}The registry has no image/,
  },
  "unrelated-log": {
    objects: [
      app("web", {
        ...shell("while true; do echo 'a visitor: permission denied'; sleep 20; done"),
        ports: [{ containerPort: 8081, hostPort: 8081 }],
      }),
    ],
    later: "scale deployment web --replicas=3",
    says: /^Cause\n {2}Another Pod [^\n]*hostPort\.\nWhat/,
  },
  "unrelated-loopback": {
    objects: [
      app("web", {
        image: "orrery.dev/shop/web:1.0",
        env: [
          { name: "API_URL", value: "http://localhost" },
          { name: "LISTEN_ADDRESS", value: "127.0.0.1" },
        ],
        readinessProbe: { httpGet: { port: 81 } },
      }),
    ],
    says: /^Cause\n.*checks port 81/,
  },
  "two-probes": {
    objects: [
      app(
        "web",
        {},
        {
          containers: [
            { name: "web", image: "nginx:1.28", readinessProbe: { httpGet: { port: 80, path: "/up" } } },
            { name: "proxy", ...shell("sleep 900"), readinessProbe: { httpGet: { port: 81 } } },
          ],
        },
      ),
    ],
    says: /^(?=[^]*container web asks for a path)(?=[^]*container proxy checks port 81)/,
  },
  bucket: {
    objects: [app("web", { env: [{ name: "BACKUP", value: "gs://backups/web" }] })],
    says: /^No problem found/,
  },
  "search-domain": {
    objects: [app("web", calls("http://api"), { dnsConfig: { searches: ["healthy.svc.cluster.local"] } })],
    says: /^No problem found/,
  },
  headless: {
    objects: [app("web"), service("web", 81, { clusterIP: "None" })],
    about: "services",
    says: /^No problem found(?![^]*listen on the target ports)/,
  },
  "shop-on-loopback": {
    objects: [
      app("web", {
        image: "orrery.dev/shop/web:1.0",
        env: [
          { name: "API_URL", value: "http://localhost" },
          { name: "LISTEN_ADDRESS", value: "127.0.0.1" },
        ],
        readinessProbe: { httpGet: { port: 8080 } },
      }),
    ],
    says: /^Cause\n {2}The server listens on port 8080 of 127\.0\.0\.1 only/,
  },
  "wrong-command": {
    objects: [app("web", { command: ["serve"] })],
    says: /command of container web, serve, does not exist/,
  },
  "init-waits": {
    objects: [app("web", {}, { initContainers: [{ name: "wait", ...shell("sleep 900") }] })],
    says: /^Cause\n.*waiting for init container wait/,
  },
  "port-taken": {
    objects: [app("web", {}, { containers: ["a", "b"].map((name) => ({ name, image: "orrery.dev/server:1" })) })],
    says: /cannot listen on its port/,
  },
  "root-image": {
    objects: [app("web", { image: "nginx:1.28", securityContext: { runAsNonRoot: true } })],
    says: /has runAsNonRoot, but/,
  },
  "read-only": {
    objects: [app("web", { image: "nginx:1.28", securityContext: { readOnlyRootFilesystem: true } })],
    says: /write to a read-only file system/,
  },
  "no-config-map": {
    objects: [app("web", { envFrom: [{ configMapRef: { name: "settings" } }] })],
    says: /needs the configmap settings/,
  },
  "no-key": { objects: [secret, app("web", fromSecret("user"))], says: /needs the key user/ },
  newline: { objects: [secret, app("web", fromSecret("password"))], says: /ends with a newline/ },
  "old-variables": {
    objects: [settings, app("web", { envFrom: [{ configMapRef: { name: "settings" } }] })],
    later: changeSettings,
    says: /variables keep their old values/,
  },
  "sub-path": {
    objects: [
      settings,
      app("web", { volumeMounts: [{ name: "settings", mountPath: "/text", subPath: "TEXT" }] }, withSettings),
    ],
    later: changeSettings,
    says: /subPath mount keeps the old file/,
  },
  "hidden-folder": {
    objects: [
      settings,
      app("web", { image: "nginx:1.28", volumeMounts: [{ name: "settings", mountPath: "/etc/nginx" }] }, withSettings),
    ],
    says: /mounted at \/etc\/nginx, and hides/,
  },
  shadowed: {
    objects: [
      settings,
      app("web", { envFrom: [{ configMapRef: { name: "settings" } }], env: [{ name: "TEXT", value: "other" }] }),
    ],
    says: /variable TEXT more than once/,
  },
  "wrong-host": { objects: [app("web", calls("http://backend"))], says: /there is no Service backend/ },
  "wrong-port": {
    objects: [app("web", calls("http://api:8080")), ...api],
    says: /has port 8080, but Service api has only: 80/,
  },
  "probe-port": {
    objects: [app("web", { readinessProbe: { httpGet: { port: 81 } } })],
    says: /readiness probe .* checks port 81/,
  },
  "slow-start": {
    objects: [
      app("web", { env: [{ name: "START_SECONDS", value: "90" }], livenessProbe: { httpGet: { port: 8080 } } }),
    ],
    says: /liveness probe (kills|failed)/,
  },
  memory: { objects: [app("web", { resources: { limits: { memory: "6Mi" } } })], says: /OOMKilled\. .*memory limit/ },
  "no-requests": {
    objects: [app("web")],
    later: "autoscale deployment web --max=3",
    says: /have no cpu requests/,
  },
  "too-large": {
    objects: [app("web", { resources: { requests: { cpu: "64" } } })],
    says: /^Cause\n {2}The Pod requests more cpu[^\n]*\nWhat/,
  },
  "node-selector": { objects: [app("web", {}, { nodeSelector: { disk: "tape" } })], says: /^Cause\n.*node selector/ },
  selector: {
    objects: [app("web"), service("web", 8080, { selector: { app: "shop" } })],
    about: "services",
    says: /No Pod in selector matches/,
  },
  "scaled-down": {
    objects: [app("web"), service("web")],
    later: "scale deployment web --replicas=0",
    about: "services",
    says: /^Cause\n {2}Deployment web is scaled to 0/,
  },
  "wide-selector": {
    objects: [app("web"), app("worker", shell("sleep 900"), {}, "web"), service("web")],
    about: "services",
    says: /also matches the Pods of worker/,
  },
  "target-port": {
    objects: [app("web"), service("web", 80)],
    about: "services",
    says: /to targetPort 80, but web-\S+ listens on 8080/,
  },
  "named-port": {
    objects: [app("web"), service("web", "http")],
    about: "services",
    says: /no container of web-\S+ has a port of that name/,
  },
  loopback: {
    objects: [
      object("v1", "ConfigMap", "settings", { data: { "default.conf": "server { listen 127.0.0.1:80; }" } }),
      app(
        "web",
        { image: "nginx:1.28", volumeMounts: [{ name: "settings", mountPath: "/etc/nginx/conf.d" }] },
        withSettings,
      ),
      service("web", 80),
    ],
    about: "services",
    says: /listens on 127\.0\.0\.1:80/,
  },
  "no-controller": {
    objects: [ingress({})],
    about: "ingresses",
    says: /No Ingress controller is installed[^]*Service web, which does not exist/,
  },
  "backend-port": { objects: [...api, ingress({}, "api", 81)], about: "ingresses", says: /port 81 of Service api/ },
  "no-certificate": {
    objects: [ingress({ tls: [{ secretName: "tls" }] })],
    about: "ingresses",
    says: /TLS Secret tls does not exist/,
  },
  "ingress-policy": {
    objects: [app("web", calls("http://api")), ...api, policy("api", {})],
    says: /no ingress rule of deny/,
  },
  "dns-blocked": {
    objects: [
      app("web", calls("http://api")),
      ...api,
      policy("web", { policyTypes: ["Egress"], egress: [{ to: [{ podSelector: {} }] }] }),
    ],
    says: /blocks the DNS queries/,
  },
  "dns-policy": {
    objects: [app("web", calls("http://api"), { dnsPolicy: "Default" }), ...api],
    says: /has the dnsPolicy Default/,
  },
  "no-account": { objects: [app("web", {}, { serviceAccountName: "robot" })], says: /need the ServiceAccount robot/ },
  quota: {
    objects: [object("v1", "ResourceQuota", "team", { spec: { hard: { pods: "1" } } }), app("web")],
    later: "scale deployment web --replicas=2",
    says: /ResourceQuota team does not admit/,
  },
  "limit-range": {
    objects: [
      object("v1", "LimitRange", "team", { spec: { limits: [{ type: "Container", max: { memory: "64Mi" } }] } }),
      app("web", { resources: { limits: { memory: "1Gi" } } }),
    ],
    says: /LimitRange allows/,
  },
  "unsplit-command": { objects: [app("web", { command: ["sleep 86400"] })], says: /no program named "sleep 86400"/ },
  "not-executable": {
    objects: [
      settings,
      app(
        "web",
        { command: ["/scripts/TEXT"], volumeMounts: [{ name: "settings", mountPath: "/scripts" }] },
        withSettings,
      ),
    ],
    says: /\/scripts\/TEXT, is not executable/,
  },
  "probe-path": {
    objects: [app("web", { image: "nginx:1.28", readinessProbe: { httpGet: { port: 80, path: "/up" } } })],
    says: /a path that the server answers with 404/,
  },
  "empty-dir": {
    objects: [
      app(
        "web",
        {
          ...shell("sleep 20; dd if=/dev/zero of=/data/file bs=1M count=5; sleep 900"),
          volumeMounts: [{ name: "data", mountPath: "/data" }],
        },
        { volumes: [{ name: "data", emptyDir: { sizeLimit: "1Mi" } }] },
      ),
    ],
    says: /evicted web-\S+: .*EmptyDir volume "data"/,
  },
  "anti-affinity": {
    objects: [
      app(
        "web",
        {},
        {
          affinity: {
            podAntiAffinity: {
              requiredDuringSchedulingIgnoredDuringExecution: [
                { topologyKey: "kubernetes.io/hostname", labelSelector: {} },
              ],
            },
          },
        },
      ),
    ],
    later: "scale deployment web --replicas=3",
    says: /anti-affinity rule keeps/,
  },
  "host-port": {
    objects: [app("web", { ports: [{ containerPort: 8080, hostPort: 8080 }] })],
    later: "scale deployment web --replicas=3",
    says: /already has the Pod's hostPort/,
  },
  "other-scheduler": {
    objects: [app("web", {}, { schedulerName: "batch" })],
    says: /^Cause\n.*schedulerName to batch/,
  },
  "pod-security": {
    objects: [app("web")],
    later:
      "label namespace pod-security pod-security.kubernetes.io/enforce=restricted && kubectl -n pod-security rollout restart deployment web",
    says: /Pod Security level restricted/,
  },
  paused: {
    objects: [app("web")],
    later: "rollout pause deployment web && kubectl -n paused set env deployment/web TEXT=new",
    says: /rollout of web is paused/,
  },
  "bad-revision": {
    objects: [{ ...app("web", { image: "nginx:nope" }), kind: "StatefulSet" }],
    later: "set image statefulset/web web=nginx:1.28",
    about: "statefulsets",
    says: /still has an earlier revision/,
  },
  rbac: {
    objects: [
      app("web", {
        image: "curlimages/curl",
        command: [
          "sh",
          "-c",
          'while true; do curl -sk -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://kubernetes.default/api/v1/namespaces/rbac/pods; sleep 10; done',
        ],
      }),
    ],
    says: /serviceaccount:rbac:default/,
  },
  suspended: { objects: [cronJob({ suspend: true })], about: "cronjobs", says: /CronJob web is suspended/ },
  overlapping: { objects: [cronJob({})], about: "cronjobs", says: /runs of web overlap/ },
  "daemon-selector": {
    objects: [{ ...app("web", {}, { nodeSelector: { disk: "tape" } }), kind: "DaemonSet" }],
    about: "daemonsets",
    says: /on control-plane: its Pod template does not select/,
  },
}

describe("names the cause @medium", () => {
  let cluster: HeadlessCluster
  const run = (line: string, stdin?: string): void => expect(cluster.enter(line, stdin), line).toBe("")
  beforeAll(() => {
    cluster = clusterOf({ nodes: 2, clientLimits: false })
    for (const [name, { objects }] of Object.entries(cases))
      run(
        `kubectl create namespace ${name} && kubectl -n ${name} create -f -`,
        JSON.stringify({ apiVersion: "v1", kind: "List", items: objects }),
      )
    cluster.run(seconds(40))
    for (const [name, { later }] of Object.entries(cases)) if (later) run(`kubectl -n ${name} ${later}`)
    cluster.run(seconds(85))
  })

  test.each(Object.entries(cases))("%s", (name, { about = "deployments", says }) => {
    expect(diagnosisText(cluster, `${about}/${name}/web`)).toMatch(says)
  })

  test("finds nothing wrong with the cluster's own objects", () => {
    for (const key of [
      "nodes/node-1",
      "nodes/control-plane",
      "pods/kube-system/kube-apiserver-control-plane",
      "services/kube-system/kube-dns",
      "deployments/kube-system/coredns",
    ])
      expect(diagnosisText(cluster, key), key).toMatch(/^No problem found/)
  })

  test("a custom resource that holds up a namespace", () => {
    const names = { plural: "widgets", kind: "Widget" }
    const versions = [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }]
    const spec = { group: "example.com", scope: "Namespaced", names, versions }
    run(
      "kubectl create -f -",
      JSON.stringify(object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "widgets.example.com", { spec })),
    )
    cluster.run(seconds(2))
    const widget = {
      apiVersion: "example.com/v1",
      kind: "Widget",
      metadata: { name: "one", finalizers: ["example.com/keep"] },
    }
    run("kubectl -n suspended create -f - && kubectl delete namespace suspended --wait=false", JSON.stringify(widget))
    cluster.run(seconds(10))
    expect(diagnosisText(cluster, "namespaces/suspended")).toMatch(
      /finalizer example\.com\/keep[^]*Widget one still exists/,
    )
  })
})

test("a control plane that kubeadm created on a worker is not reported as down @medium", () => {
  const cluster = clusterOf({ setup: "manual", nodes: 1 })
  cluster.command("kubeadm init", { host: "node-1" })
  cluster.run(seconds(30))
  expect(viewEtcd(cluster.kernel)).toMatchObject({ state: "healthy", available: 1 })
  expect(diagnosisText(cluster, "deployments/kube-system/coredns")).not.toMatch(/etcd|kube-apiserver/)
})
