// One cluster has all the objects. Each case says where its path ends, and lists the evidence there.
import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { evidenceText, keyText } from "../../dev/testing/path-evidence.ts"
import { boot } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { auditedRequests } from "../diagnosis/facts/audit.ts"
import { clusterSnapshot } from "../diagnosis/facts/snapshot.ts"
import { apiTrack } from "./api/api-track.ts"
import { focusOf, leadingTrack, type Track } from "./contract.ts"
import { objectPath } from "./object-path.ts"

const versions: Readonly<Record<string, string>> = {
  CronJob: "batch/v1",
  DaemonSet: "apps/v1",
  Deployment: "apps/v1",
  Gateway: "gateway.networking.k8s.io/v1",
  HTTPRoute: "gateway.networking.k8s.io/v1",
  HorizontalPodAutoscaler: "autoscaling/v2",
  Ingress: "networking.k8s.io/v1",
  Job: "batch/v1",
  StatefulSet: "apps/v1",
}
const plurals: Readonly<Record<string, string>> = {
  Ingress: "ingresses",
  HTTPRoute: "httproutes.gateway.networking.k8s.io",
}

const manifest = (kind: string, name: string, spec: string, metadata = "") =>
  `---\n{apiVersion: ${versions[kind] ?? "v1"}, kind: ${kind}, metadata: {name: ${name}, ${metadata}}, spec: {${spec}}}\n`
const nginx = (more = "") => `containers: [{name: c, image: "nginx:1.27", ${more}}]`
const shell = (script: string, more = "") =>
  `containers: [{name: c, image: "busybox:1.37", command: [sh, -c, "${script}"], ${more}}]`
const template = (app: string, spec: string) =>
  `selector: {matchLabels: {app: ${app}}}, template: {metadata: {labels: {app: ${app}}}, spec: {${spec}}}`
const claiming = (name: string) => `volumes: [{name: v, persistentVolumeClaim: {claimName: ${name}}}], ${nginx()}`
const claim = (more: string, size = "1Gi", mode = "ReadWriteOnce") =>
  `accessModes: [${mode}], resources: {requests: {storage: ${size}}}, ${more}`
const toService = (name: string, port = 80, className = "nginx") =>
  `ingressClassName: ${className}, defaultBackend: {service: {name: ${name}, port: {number: ${port}}}}`
const viaGateway = (parent: string, backend = "name: web") =>
  `parentRefs: [{${parent}}], rules: [{backendRefs: [{${backend}, port: 80}]}]`
const gateway = (listener: string) =>
  `gatewayClassName: orrery, listeners: [{name: http, protocol: HTTP, port: 80, ${listener}}]`
const scaling = (name: string) =>
  `maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: ${name}}`

const surroundings = [
  manifest("Namespace", "other", ""),
  manifest("Deployment", "web", `replicas: 2, ${template("web", nginx())}`),
  manifest("Service", "web", "selector: {app: web}, ports: [{port: 80}]"),
  manifest("Service", "far", "ports: [{port: 80}]", "namespace: other"),
  manifest(
    "Pod",
    "holder",
    `nodeName: node-1, ${nginx("ports: [{containerPort: 80, hostPort: 8099}]")}`,
    "labels: {role: holder}",
  ),
  manifest("Pod", "twin-a", `nodeName: node-1, ${nginx()}`, "labels: {role: twin}"),
  manifest("Pod", "twin-b", `nodeName: node-1, ${nginx()}`, "labels: {role: twin}"),
  manifest("Pod", "twin-c", `nodeName: node-2, ${nginx()}`, "namespace: other, labels: {role: twin}"),
  manifest(
    "PersistentVolume",
    "small",
    "storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}",
  ),
  manifest("PersistentVolumeClaim", "classless", claim("storageClassName: fast")),
  manifest("PersistentVolumeClaim", "large", claim("storageClassName: manual", "2Gi")),
  manifest("PersistentVolumeClaim", "many", claim("storageClassName: manual", "1Gi", "ReadWriteMany")),
  manifest("Gateway", "edge", gateway("hostname: a.example.com")),
  manifest("Gateway", "closed", gateway(""), "namespace: other"),
  manifest("HorizontalPodAutoscaler", "lost", scaling("wbe")),
  manifest("HorizontalPodAutoscaler", "blind", scaling("web")),
]

const onNode1 = "nodeSelector: {kubernetes.io/hostname: node-1}"
const required = "requiredDuringSchedulingIgnoredDuringExecution"

const cases: readonly (readonly [kind: string, name: string, spec: string, expected: readonly string[]])[] = [
  [
    "Pod",
    "unknown-label",
    `nodeSelector: {disk: ssd}, ${nginx()}`,
    [
      "stopped at scheduled: Pending",
      "✗ nodeSelector: disk=ssd | labels-of: none",
      "Pod unknown-label: spec.nodeSelector",
    ],
  ],
  [
    "Pod",
    "too-large",
    `${onNode1}, ${nginx("resources: {requests: {memory: 900Gi}}")}`,
    [
      "stopped at scheduled: Pending",
      "✗ requests.memory: 921600Mi | unreserved: 7988Mi",
      "Pod too-large: spec.containers[c].resources.requests[memory]",
    ],
  ],
  [
    "Pod",
    "gated",
    `schedulingGates: [{name: later}], ${nginx()}`,
    ["stopped at scheduled: Pending", "✗ schedulingGates: later", "Pod gated: spec.schedulingGates"],
  ],
  [
    "Pod",
    "other-scheduler",
    `schedulerName: volcano, ${nginx()}`,
    ["stopped at scheduled: Pending", "✗ schedulerName: volcano", "Pod other-scheduler: spec.schedulerName"],
  ],
  [
    "Pod",
    "port-taken",
    `${onNode1}, ${nginx("ports: [{containerPort: 80, hostPort: 8099}]")}`,
    [
      "stopped at scheduled: Pending",
      "✗ hostPort: 8099 | taken-on: default/holder",
      "Pod port-taken: spec.containers[c].ports.hostPort",
    ],
  ],
  [
    "Pod",
    "repelled",
    `${onNode1}, affinity: {podAntiAffinity: {${required}: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {role: holder}}}]}}, ${nginx()}`,
    [
      "stopped at scheduled: Pending",
      "✗ podAntiAffinity: role=holder | already-on: holder",
      "Pod repelled: spec.affinity.podAntiAffinity",
    ],
  ],
  [
    "Pod",
    "unspreadable",
    `topologySpreadConstraints: [{maxSkew: 1, topologyKey: row, whenUnsatisfiable: ScheduleAnyway}, {maxSkew: 2, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}], ${nginx()}`,
    [
      "stopped at scheduled: Pending",
      "✗ topologySpreadConstraints: maxSkew 2, by rack | pods-per-domain: no-such-label",
      "Pod unspreadable: spec.topologySpreadConstraints[1]",
    ],
  ],
  [
    "Pod",
    "too-few-domains",
    `${onNode1}, topologySpreadConstraints: [{maxSkew: 1, minDomains: 5, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {role: twin}}}], ${nginx()}`,
    [
      "stopped at scheduled: Pending",
      "✗ topologySpreadConstraints: maxSkew 1, minDomains 5, by kubernetes.io/hostname | pods-per-domain: control-plane: 0, node-1: 2, node-2: 0",
      "Pod too-few-domains: spec.topologySpreadConstraints[0]",
    ],
  ],
  [
    "Pod",
    "lonely",
    `${onNode1}, affinity: {podAffinity: {${required}: [{topologyKey: kubernetes.io/hostname, namespaces: [other], labelSelector: {matchLabels: {role: twin}}}]}}, ${nginx()}`,
    [
      "stopped at scheduled: Pending",
      "✗ podAffinity: role=twin, namespace other, by kubernetes.io/hostname | matching-pods: default/twin-a (node-1), default/twin-b (node-1), other/twin-c (node-2)",
      "Pod lonely: spec.affinity.podAffinity",
    ],
  ],
  [
    "Pod",
    "no-claim",
    claiming("lagre"),
    [
      "stopped at scheduled: Pending",
      "✗ claimName: lagre | all-of: classless, large, many, v-db-0",
      "Pod no-claim: spec.volumes[v].persistentVolumeClaim.claimName",
    ],
  ],
  [
    "Pod",
    "no-class",
    claiming("classless"),
    [
      "stopped at scheduled: Pending",
      "✗ storageClassName: fast | all-of: shared, standard",
      "PersistentVolumeClaim classless: spec.storageClassName",
    ],
  ],
  [
    "Pod",
    "small-volume",
    claiming("large"),
    [
      "stopped at scheduled: Pending",
      "✓ storageClassName: manual | storageClassName: manual",
      "✗ requests.storage: 2Gi | capacity.storage: 1Gi",
      "✓ accessModes: ReadWriteOnce | accessModes: ReadWriteOnce",
      "PersistentVolumeClaim large: spec.resources.requests.storage",
    ],
  ],
  [
    "Pod",
    "other-mode",
    claiming("many"),
    [
      "stopped at scheduled: Pending",
      "✓ storageClassName: manual | storageClassName: manual",
      "✓ requests.storage: 1Gi | capacity.storage: 1Gi",
      "✗ accessModes: ReadWriteMany | accessModes: ReadWriteOnce",
      "PersistentVolumeClaim many: spec.accessModes",
    ],
  ],
  [
    "Pod",
    "no-secret",
    `volumes: [{name: v, secret: {secretName: tls}}], ${nginx("volumeMounts: [{name: v, mountPath: /v}]")}`,
    [
      "stopped at volumes: fails",
      "✗ secret.secretName: tls | all-of: none",
      "Pod no-secret: spec.volumes[v].secret.secretName",
    ],
  ],
  [
    "Pod",
    "no-key",
    nginx("env: [{name: A, valueFrom: {configMapKeyRef: {name: kube-root-ca.crt, key: ca}}}]"),
    [
      "stopped at environment: CreateContainerConfigError",
      "✓ configMapKeyRef.name: kube-root-ca.crt | name: kube-root-ca.crt",
      "✗ key: ca | keys: ca.crt",
      "Pod no-key: spec.containers[c].env[A].valueFrom.configMapKeyRef.key",
    ],
  ],
  [
    "Pod",
    "no-map",
    nginx("envFrom: [{secretRef: {name: a, optional: true}}, {configMapRef: {name: b}}]"),
    [
      "stopped at environment: CreateContainerConfigError",
      "✗ configMapRef.name: b | all-of: none",
      "Pod no-map: spec.containers[c].envFrom[1].configMapRef.name",
    ],
  ],
  [
    "Pod",
    "no-tag",
    'containers: [{name: c, image: "nginx:1.72"}]',
    ["stopped at image", "✗ image: nginx:1.72 | answers: not found", "Pod no-tag: spec.containers[c].image"],
  ],
  [
    "Pod",
    "no-repository",
    'containers: [{name: c, image: "ngnix:1.27"}]',
    [
      "stopped at image",
      "✗ image: ngnix:1.27 | answers: access denied",
      "✓ imagePullSecrets: none",
      "Pod no-repository: spec.containers[c].image",
    ],
  ],
  [
    "Pod",
    "no-pull-secret",
    'imagePullSecrets: [{name: hub}], containers: [{name: c, image: "ngnix:1.27"}]',
    [
      "stopped at image",
      "✗ image: ngnix:1.27 | answers: access denied",
      "✗ imagePullSecrets: missing",
      "Pod no-pull-secret: spec.imagePullSecrets",
    ],
  ],
  [
    "Pod",
    "never-pulled",
    'containers: [{name: c, image: "redis:7", imagePullPolicy: Never}]',
    [
      "stopped at image: ErrImageNeverPull",
      "✗ image: redis:7 | has-image: no",
      "✗ imagePullPolicy: Never",
      "Pod never-pulled: spec.containers[c].imagePullPolicy",
    ],
  ],
  [
    "Pod",
    "root",
    `securityContext: {runAsNonRoot: true}, ${nginx()}`,
    [
      "stopped at running: CreateContainerConfigError",
      "✗ runAsNonRoot: true | USER: root",
      "✓ runAsUser: not-set",
      "Pod root: spec.securityContext.runAsNonRoot",
    ],
  ],
  [
    "Pod",
    "no-program",
    nginx("command: [serve]"),
    ["stopped at running", '✗ command: ["serve"] | files: not-a-program', "Pod no-program: spec.containers[c].command"],
  ],
  [
    "Pod",
    "crashing",
    `restartPolicy: Never, ${shell("echo oops; exit 3")}`,
    [
      "stopped at running: Error",
      "✓ command: sh -c echo oops; exit 3",
      "✗ exit-code: 3 (Error)",
      "✓ last-log: oops",
      "Pod crashing: spec.containers[c]",
    ],
  ],
  ["Pod", "working", `restartPolicy: Never, ${shell("sleep 999")}`, ["waiting at completed"]],
  ["Pod", "finished", `restartPolicy: Never, ${shell("true")}`, ["passed at completed"]],
  [
    "Pod",
    "slow-init",
    `initContainers: [{name: i, image: "busybox:1.37", command: [sleep, "999"]}], ${nginx()}`,
    ["waiting at init?: runs", "✓ command: sleep 999", "Pod slow-init: spec.initContainers[i]"],
  ],
  [
    "Pod",
    "probed-path",
    nginx("readinessProbe: {httpGet: {port: 80, path: /ready}}"),
    [
      "stopped at ready: not-ready",
      "✓ httpGet.port: 80 | listens-on: 80",
      "✗ httpGet.path: /ready | answers: 404",
      "Pod probed-path: spec.containers[c].readinessProbe.httpGet.path",
    ],
  ],
  [
    "Pod",
    "probed-name",
    nginx("ports: [{name: web, containerPort: 80}], readinessProbe: {httpGet: {port: http}}"),
    [
      "stopped at ready: not-ready",
      "✗ httpGet.port: http | port-names: web",
      "Pod probed-name: spec.containers[c].readinessProbe.httpGet.port",
    ],
  ],
  [
    "Pod",
    "probed-later",
    nginx("readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 300}"),
    [
      "waiting at ready: starting",
      "✓ tcpSocket.port: 80 | listens-on: 80",
      "✓ initialDelaySeconds: 300",
      "Pod probed-later: spec.containers[c].readinessProbe",
    ],
  ],
  [
    "Pod",
    "killed",
    nginx("livenessProbe: {tcpSocket: {port: 81}, initialDelaySeconds: 1, periodSeconds: 2}"),
    [
      "stopped at running",
      "✗ tcpSocket.port: 81 | answers: connection refused",
      "✓ kills-after: 5 s",
      "Pod killed: spec.containers[c].livenessProbe.tcpSocket.port",
    ],
  ],
  [
    "Pod",
    "readiness-gate",
    `readinessGates: [{conditionType: example.com/a}], ${nginx()}`,
    [
      "stopped at ready: not-ready",
      "✗ readinessGates: example.com/a | example.com/a: not-set",
      "Pod readiness-gate: spec.readinessGates",
    ],
  ],
  [
    "Deployment",
    "zero",
    `replicas: 0, ${template("zero", nginx())}`,
    ["stopped at created", "✗ replicas: 0", "Deployment zero: spec.replicas"],
  ],
  [
    "Deployment",
    "no-account",
    template("a", `serviceAccountName: robot, ${nginx()}`),
    [
      "stopped at created: refused",
      "✗ serviceAccountName: robot | all-of: default",
      "Deployment no-account: spec.template.spec.serviceAccountName",
    ],
  ],
  [
    "DaemonSet",
    "nowhere",
    template("b", `nodeSelector: {disk: ssd}, ${nginx()}`),
    ["stopped at created", "✗ nodeSelector: {disk:ssd}", "DaemonSet nowhere: spec.template.spec.nodeSelector"],
  ],
  [
    "StatefulSet",
    "db",
    `${template("db", nginx())}, volumeClaimTemplates: [{metadata: {name: v}, spec: {${claim("storageClassName: slow")}}}]`,
    [
      "stopped at scheduled: Pending",
      "✗ storageClassName: slow | all-of: shared, standard",
      "StatefulSet db: spec.volumeClaimTemplates[0].spec.storageClassName",
    ],
  ],
  [
    "Job",
    "late",
    `activeDeadlineSeconds: 5, template: {spec: {restartPolicy: Never, terminationGracePeriodSeconds: 1, ${shell("sleep 99")}}}`,
    [
      "stopped at completed: DeadlineExceeded",
      "✗ activeDeadlineSeconds: 5",
      "✓ command: sh -c sleep 99",
      "Job late: spec.activeDeadlineSeconds",
    ],
  ],
  [
    "CronJob",
    "suspended",
    `suspend: true, schedule: "@daily", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, ${nginx()}}}}}`,
    ["stopped at created", "✗ suspend: true", "CronJob suspended: spec.suspend"],
  ],
  [
    "Service",
    "working",
    "selector: {app: web}, ports: [{port: 81, targetPort: 80}]",
    [
      "passed at port: 80",
      "✓ selector: app=web | labels: app=web",
      "✓ targetPort: 80 | listens-on: 80",
      "Service working: spec.ports[0].targetPort",
    ],
  ],
  [
    "Service",
    "misspelt",
    "selector: {app: wbe}, ports: [{port: 80}]",
    ["stopped at pods: no-match", "✗ selector: app=wbe | labels: app=web", "Service misspelt: spec.selector[app]"],
  ],
  [
    "Service",
    "elsewhere",
    "selector: {k8s-app: kube-dns}, ports: [{port: 53}]",
    [
      "stopped at pods: no-match",
      "✓ selector: k8s-app=kube-dns | labels: k8s-app=kube-dns",
      "✗ namespace: default | namespace: kube-system",
      "Service elsewhere: metadata.namespace",
    ],
  ],
  [
    "Service",
    "scaled-down",
    "selector: {app: zero}, ports: [{port: 80}]",
    ["stopped at pods: ready-of", "✗ replicas: 0", "Deployment zero: spec.replicas"],
  ],
  [
    "Service",
    "second-port",
    "selector: {app: web}, ports: [{name: a, port: 80}, {name: b, port: 81}]",
    [
      "stopped at port: refused",
      "✓ selector: app=web | labels: app=web",
      "✗ targetPort: 81 | listens-on: 80",
      "Service second-port: spec.ports[1].targetPort",
    ],
  ],
  [
    "Ingress",
    "no-class",
    toService("web", 80, "alb"),
    [
      "stopped at route: not-served",
      "✗ ingressClassName: alb | all-of: nginx",
      "Ingress no-class: spec.ingressClassName",
    ],
  ],
  [
    "Ingress",
    "no-service",
    toService("far"),
    [
      "stopped at service: not-found",
      "✓ name: far | name: far",
      "✗ namespace: default | namespace: other",
      "Ingress no-service: metadata.namespace",
    ],
  ],
  [
    "Ingress",
    "no-port",
    toService("web", 81),
    ["stopped at service: no-port", "✗ port: 81 | ports: 80", "Ingress no-port: spec.defaultBackend.service.port"],
  ],
  [
    "HTTPRoute",
    "no-gateway",
    viaGateway("name: egde"),
    [
      "stopped at route: not-served",
      "✗ parentRefs: default/egde | all-of: default/edge, other/closed",
      "HTTPRoute no-gateway: spec.parentRefs",
    ],
  ],
  [
    "HTTPRoute",
    "not-allowed",
    viaGateway("name: closed, namespace: other"),
    [
      "stopped at route: not-served",
      "✗ namespace: default | allowedRoutes: Same (other)",
      "Gateway closed: spec.listeners[http].allowedRoutes",
    ],
  ],
  [
    "HTTPRoute",
    "other-host",
    `hostnames: [b.example.com], ${viaGateway("name: edge")}`,
    [
      "stopped at route: not-served",
      "✗ hostnames: b.example.com | hostname: a.example.com",
      "HTTPRoute other-host: spec.hostnames",
    ],
  ],
  [
    "HTTPRoute",
    "no-namespace",
    viaGateway("name: edge", "name: far"),
    [
      "stopped at service: not-found",
      "✓ name: far | name: far",
      "✗ namespace: default | namespace: other",
      "HTTPRoute no-namespace: spec.rules[0].backendRefs[0].namespace",
    ],
  ],
  [
    "HTTPRoute",
    "no-grant",
    viaGateway("name: edge", "name: far, namespace: other"),
    [
      "stopped at service: refused",
      "✗ reason: RefNotPermitted",
      "✗ message: No ReferenceGrant in namespace other allows HTTPRoutes in namespace default to refer to Service far",
      "HTTPRoute no-grant: spec.rules[0].backendRefs[0].name",
    ],
  ],
]

const cluster = boot({ ...defaultTopology, nodes: 2 })
cluster.command("for a in ingress-nginx gateway metrics-server; do kubectl apply -f /opt/addons/$a.yaml; done; sleep 5")
const stdin = [...surroundings, ...cases.map(([kind, name, spec]) => manifest(kind, name, spec))].join("")
const applied = cluster.command("kubectl apply -f -", { stdin })
cluster.run(seconds(60))

const snapshotNow = () =>
  clusterSnapshot(cluster.kernel, [{ name: "laptop", condition: "up", cut: false, processes: [] }])

// Between two kills, this Pod has passed every gate.
const isBackingOff = () => JSON.stringify(snapshotNow().object("pods/default/killed")).includes("CrashLoopBackOff")
cluster.runUntil(isBackingOff, seconds(60), seconds(1))

/** These statuses take turns while the kubelet backs off. */
const alternating = /^(ErrImagePull|ImagePullBackOff|RunContainerError|CrashLoopBackOff)$/

function summaryOf(track: Track | undefined): readonly string[] {
  const { state, name, word, isSuspect, evidence } = (track && focusOf(track)) ?? expect.fail("there is no gate")
  const shown = word === undefined || alternating.test(keyText(word)) ? "" : `: ${keyText(word)}`
  return [`${state} at ${name}${isSuspect ? "?" : ""}${shown}`, ...evidenceText(evidence)]
}

test("the objects are valid @medium", () => expect(applied.problem).toBe(""))

test.each(cases)("%s %s @medium", (kind, name, _, expected) => {
  const path = objectPath(`${plurals[kind] ?? `${kind.toLowerCase()}s`}/default/${name}`, snapshotNow())
  expect(summaryOf(path && leadingTrack(path))).toEqual(expected)
})

test.each([
  [
    "lost",
    [
      "stopped at target: <unknown>",
      "✗ scaleTargetRef: wbe | all-of: edge-proxy, no-account, web, zero",
      "HorizontalPodAutoscaler lost: spec.scaleTargetRef.name",
    ],
  ],
  [
    "blind",
    [
      "stopped at metrics: <unknown>",
      "✗ Utilization: cpu | requests.cpu: not-set",
      "Deployment web: spec.template.spec.containers[c].resources.requests",
    ],
  ],
])("HorizontalPodAutoscaler %s @medium", (name, expected) => {
  const [track] = objectPath(`horizontalpodautoscalers/default/${name}`, snapshotNow())?.tracks ?? []
  expect(summaryOf(track)).toEqual(expected)
})

test("a Pod's path names its workload, and an object without Pods has no path @medium", () => {
  const ownerOf = (key: string) => objectPath(key, snapshotNow())?.owner
  expect([ownerOf("pods/default/db-0"), ownerOf("pods/default/holder")]).toEqual(["statefulsets/default/db", undefined])
  for (const key of ["namespaces/other", "services/other/far", "pods/default/none"])
    expect(objectPath(key, snapshotNow())).toBeUndefined()
})

describe("an API request @medium", () => {
  cluster.command(`kubectl create role reader --verb=get,create --resource=pods,rolebindings
    kubectl create rolebinding ada --role=reader --user=ada
    kubectl create rolebinding bob --role=gone --user=bob
    kubectl create rolebinding ci --role=reader --user=ci`)

  test.each([
    ["get pod holder --as=ada", "authentication authorization etcd", ["passed at etcd"]],
    [
      "delete pod holder --as=ada",
      "authentication authorization mutation validation admission etcd",
      [
        "stopped at authorization: 403",
        "✗ verb: delete | verbs: get, create",
        "✓ resource: pods | resources: pods",
        "Role reader: rules[0].verbs",
      ],
    ],
    [
      "get pod holder -n other --as=ada",
      "authentication authorization etcd",
      [
        "stopped at authorization: 403",
        "✗ namespace: other | namespace: default",
        "RoleBinding ada: metadata.namespace",
      ],
    ],
    [
      "get pod holder --as=bob",
      "authentication authorization etcd",
      ["stopped at authorization: 403", "✗ roleRef: Role gone | Role: missing", "RoleBinding bob: roleRef.name"],
    ],
    [
      "get pod holder --as=system:serviceaccount:default:ci",
      "authentication authorization etcd",
      [
        "stopped at authorization: 403",
        "✗ user: ServiceAccount default/ci | subjects: User ci",
        "RoleBinding ci: subjects",
      ],
    ],
    [
      "auth can-i get pods --as=ada",
      "authentication authorization",
      [
        "passed at authorization: yes",
        "✓ verb: get | verbs: get, create",
        "✓ resource: pods | resources: pods",
        "Role reader: rules[0]",
      ],
    ],
    [
      "auth can-i get deployments.apps --as=ada",
      "authentication authorization",
      [
        "stopped at authorization: no",
        "✓ verb: get | verbs: get, create",
        "✗ resource: deployments | resources: pods",
        '✗ apiGroup: apps | apiGroups: ""',
        "Role reader: rules[0].resources",
      ],
    ],
    [
      "get service far",
      "authentication authorization etcd",
      ["stopped at etcd: 404", "✓ name: far | name: far", "✗ namespace: default | namespace: other"],
    ],
    [
      "get role raeder",
      "authentication authorization etcd",
      ["stopped at etcd: 404", "✗ name: raeder | roles: reader"],
    ],
    [
      "create role reader --verb=get --resource=pods",
      "authentication authorization mutation validation admission etcd",
      ["stopped at etcd: 409", "✗ new-name: reader | roles: reader"],
    ],
    ["logs finished", "authentication authorization response", ["passed at response"]],
  ])("of kubectl %s", (line, gates, expected) => {
    const start = cluster.now
    cluster.command(`kubectl ${line}`)
    const request = auditedRequests(
      cluster.kernel,
      ({ at, user }) => at >= start && /^(ada|bob|kubernetes-admin)$|:ci$/.test(user),
    ).at(-1)
    const track = apiTrack(request!, snapshotNow())
    expect(track.gates.map(({ name }) => name).join(" ")).toEqual(gates)
    expect(summaryOf(track)).toEqual(expected)
  })
})
