// Each case has one fault. The path must end at its gate, point at its field, and show the telling value.
import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { pathText } from "../../messages/path-text.ts"
import { endOf, type Path } from "../../teaching/path/contract.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { outcomeOf, pathOfCommand, pathsOfObjects } from "../fixtures/paths.ts"

openCatalogue()

function after(start: HeadlessCluster, commands: readonly string[]) {
  const cluster = start.fork()
  for (const command of commands) {
    expect(cluster.command(command).problem, command).toBe("")
    cluster.run(seconds(15))
  }
  return cluster
}

const shop = after(boot(defaultTopology), [
  "kubectl apply -f /opt/addons/ingress-nginx.yaml",
  "kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80",
  "kubectl run client --image=curlimages/curl -- sleep 36000",
  "sleep 20",
])

const apply = (apiVersion: string, kind: string, name: string, rest: string) =>
  `echo '--- {apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, ${rest}}' | kubectl apply -f -`
const nginx = (more = "") => `containers: [{name: c, image: "nginx:1.27", ${more}}]`
const pod = (spec: string, name = "p") => apply("v1", "Pod", name, `spec: {${spec}}`)
const service = (spec: string) => apply("v1", "Service", "s", `spec: {${spec}}`)
const workload = (kind: string, spec: string, podSpec: string) =>
  apply(
    "apps/v1",
    kind,
    "d",
    `spec: {${spec} selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {${podSpec}}}}`,
  )
const policy = (rule: string) =>
  apply(
    "networking.k8s.io/v1",
    "NetworkPolicy",
    "e",
    `spec: {podSelector: {matchLabels: {app: web}}, ingress: [${rule}]}`,
  )
const curl = (url: string) => `kubectl exec client -- curl -sSf -m 4 ${url}`
const once = (command: string, namespace = "default") =>
  `kubectl -n ${namespace} run tmp --rm -i --restart=Never --image=busybox:1.37 -- ${command}`

function expectStop(path: Path | undefined, outcome: string, shown: string) {
  expect(outcomeOf(path)).toBe(`stopped at ${outcome}`)
  expect(path && pathText(path)).toContain(shown)
  for (const { gates } of path?.tracks ?? []) expect(new Set(gates.map(({ name }) => name)).size).toBe(gates.length)
}

type Case = readonly [title: string, commands: readonly string[], outcome: string, shown: string]

describe("an object", () => {
  test.each<Case>([
    [
      "with a subPath that is no key",
      [
        "kubectl create configmap m --from-literal=nginx.conf=",
        pod(
          `volumes: [{name: v, configMap: {name: m}}], ${nginx("volumeMounts: [{name: v, mountPath: /etc/nginx/nginx.conf, subPath: nginx.cfg}]")}`,
        ),
      ],
      "running: Pod p, spec.containers[c].volumeMounts[0].subPath",
      "keys: nginx.conf",
    ],
    [
      "whose sidecar never starts",
      [
        pod(
          `initContainers: [{name: s, image: "redis:7", restartPolicy: Always, startupProbe: {tcpSocket: {port: 6380}, failureThreshold: 60}}], ${nginx()}`,
        ),
      ],
      "init: Pod p, spec.initContainers[s].startupProbe.tcpSocket.port",
      "listens on: 6379",
    ],
    [
      "whose sidecar is not ready",
      [
        pod(
          `initContainers: [{name: s, image: "redis:7", restartPolicy: Always, readinessProbe: {tcpSocket: {port: 1}}}], ${nginx()}`,
        ),
      ],
      "ready: Pod p, spec.initContainers[s].readinessProbe.tcpSocket.port",
      "✓ Running",
    ],
    [
      "that asks for the control plane with the wrong toleration",
      [
        pod(
          `nodeSelector: {node-role.kubernetes.io/control-plane: ""}, tolerations: [{operator: Exists, effect: NoExecute}], ${nginx()}`,
        ),
      ],
      "scheduled: Pod p, spec.tolerations",
      "taints of control-plane",
    ],
    [
      "whose init container requests too much",
      [pod(`initContainers: [{name: i, image: "busybox:1.37", resources: {requests: {cpu: 64}}}], ${nginx()}`)],
      "scheduled: Pod p, spec.initContainers[i].resources.requests[cpu]",
      "requests.cpu: 64 ",
    ],
    [
      "whose affinity looks in its own namespace",
      [
        pod(
          `affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {k8s-app: kube-dns}}}]}}, ${nginx()}`,
        ),
      ],
      "scheduled: Pod p, spec.affinity.podAffinity",
      "kube-system/coredns-",
    ],
    [
      "that is spread over a tainted node",
      [
        workload(
          "Deployment",
          "replicas: 4,",
          `topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {a: b}}}], ${nginx()}`,
        ),
      ],
      "scheduled: Deployment d, spec.template.spec.topologySpreadConstraints[0]",
      "control-plane: 0",
    ],
    [
      "whose request exceeds a default limit",
      [
        apply("v1", "LimitRange", "r", "spec: {limits: [{type: Container, default: {memory: 128Mi}}]}"),
        workload("Deployment", "", nginx("resources: {requests: {memory: 256Mi}}")),
      ],
      "created: Deployment d, spec.template.spec.containers[0].resources.requests[memory]",
      "LimitRange r, default limit: 128Mi",
    ],
    [
      "that reaches its deadline before it has its image",
      [pod('activeDeadlineSeconds: 10, containers: [{name: c, image: "nginx:1.72"}]')],
      "image: Pod p, spec.activeDeadlineSeconds",
      "· Running",
    ],
    [
      "whose probe uses HTTPS",
      [pod(nginx("readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}"))],
      "ready: Pod p, spec.containers[c].readinessProbe.httpGet.scheme",
      "httpGet.scheme: HTTPS",
    ],
    [
      "whose command is one quoted string",
      [pod(nginx(String.raw`command: ["nginx -g \"daemon off;\""]`))],
      "running: Pod p, spec.containers[c].command",
      'nginx -g "daemon off;" is not a program',
    ],
    [
      "with a read-only root",
      [pod(nginx("securityContext: {readOnlyRootFilesystem: true}"))],
      "running: Pod p, spec.containers[c].securityContext.readOnlyRootFilesystem",
      "Read-only file system",
    ],
    [
      "whose postStart hook fails",
      [pod(nginx('lifecycle: {postStart: {exec: {command: ["false"]}}}'))],
      "running: Pod p, spec.containers[c].lifecycle.postStart",
      "FailedPostStartHook",
    ],
    [
      "whose fifth rule has no Service",
      [
        "kubectl create ingress i --class=nginx --rule=a/1=web:80 --rule=a/2=web:80 --rule=a/3=web:80 --rule=a/4=web:80 --rule=a/5=no:80",
      ],
      "service: Ingress i, spec.rules[0].http.paths[4].backend.service.name",
      "a/5",
    ],
    [
      "whose kubelet calls the wrong port",
      ["ssh node-2 'sed -i s/:6443/:6553/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'"],
      "apiServer",
      "server: 10.0.0.10:6553  ≠",
    ],
  ])("%s", (_, commands, outcome, shown) => {
    const cluster = after(shop, [...commands, "sleep 45"])
    expectStop(
      [...pathsOfObjects(cluster).values()].find((path) => outcomeOf(path) !== "complete"),
      outcome,
      shown,
    )
  })
})

describe("a request", () => {
  test.each<Case>([
    [
      "to a UDP port",
      [service("selector: {app: web}, ports: [{port: 80, protocol: UDP}]"), curl("s")],
      "service: Service s, spec.ports[0].protocol",
      "protocol: UDP",
    ],
    [
      "to a port name that no Pod has",
      [service("selector: {app: web}, ports: [{port: 80, targetPort: x}]"), curl("s")],
      "port: Service s, spec.ports[0].targetPort",
      "port names",
    ],
    [
      "to an alias that is no full name",
      [service("type: ExternalName, externalName: web.default"), curl("s")],
      "name: Service s, spec.externalName",
      "full name",
    ],
    [
      "to a headless Service's own port",
      [service("clusterIP: None, selector: {app: web}, ports: [{port: 81, targetPort: 80}]"), curl("s:81")],
      "port",
      "is headless",
    ],
    ["with TLS to a plain server", [curl("https://web:80")], "response", "plain HTTP"],
    [
      "with a misspelt cluster domain",
      [curl("web.default.svc.cluster.locl")],
      "name",
      "full name: web.default.svc.cluster.local",
    ],
    [
      "to a StatefulSet that names another Service",
      [
        service("clusterIP: None, selector: {a: b}"),
        workload("StatefulSet", "serviceName: other,", nginx()),
        curl("d-0.s"),
      ],
      "name: StatefulSet d, spec.serviceName",
      "serviceName: other",
    ],
    ["that is a ping to a Service", [once("ping -c1 -W1 web")], "service", "answers no ping"],
    ["for a missing page", [`${curl("web/")}; ${curl("web/missing")}`], "response", "GET /missing HTTP"],
    [
      "from a Pod that is gone, to a port that a policy closes",
      [policy("{from: [{podSelector: {matchLabels: {run: tmp}}}], ports: [{port: 81}]}"), once("wget -T2 -qO- web")],
      "policy: NetworkPolicy e, spec.ingress[0].ports",
      "from tmp: run=tmp",
    ],
    [
      "from a Pod that is gone, in another namespace",
      ["kubectl create namespace t", once("wget -T2 -qO- web", "t")],
      "name: Pod tmp, spec.containers[tmp].args[0]",
      "namespace: t  ≠",
    ],
    [
      "to evict a Pod that a budget protects",
      [
        "kubectl create pdb b --selector=app=web --min-available=1",
        "kubectl drain -l '!node-role.kubernetes.io/control-plane' --timeout=6s --pod-selector=app=web",
      ],
      "budget: PodDisruptionBudget b, spec.minAvailable",
      "healthy: 1 of 1",
    ],
    [
      "for the log of a Pod that has not started",
      ["kubectl run x --image=nginx:1.72", "kubectl logs x"],
      "response",
      "waiting to start",
    ],
    [
      "for a Pod whose second container lacks a quota's limit",
      [
        "kubectl create quota q --hard=limits.cpu=2",
        pod("containers: [{name: a, image: nginx, resources: {limits: {cpu: 1}}}, {name: b, image: redis}]"),
      ],
      "admission: Pod p, spec.containers[b].resources.limits.cpu",
      "limits.cpu (b): not set",
    ],
    [
      "by a user who only resembles the administrator",
      ["kubectl get pods --as=admin"],
      "authorization",
      "bindings for this user: none",
    ],
    [
      "from the node's network",
      [
        pod('hostNetwork: true, containers: [{name: c, image: curlimages/curl, command: [sleep, "999"]}]'),
        "kubectl exec p -- curl -m 3 web.default.svc.cluster.local",
      ],
      "name: Pod p, spec.dnsPolicy",
      "nameserver: 10.0.0.2",
    ],
    [
      "through an Ingress in another namespace than its Service",
      [
        "kubectl create namespace t; kubectl -n t create ingress i --class=nginx --rule='a/*=web:80'",
        "curl -H 'Host: a' node-1",
      ],
      "service: Ingress i, metadata.namespace",
      "Service web, namespace: default",
    ],
    [
      "to change a selector",
      [
        `kubectl patch deployment web -p '{"spec":{"selector":{"matchLabels":{"x":"y"}},"template":{"metadata":{"labels":{"x":"y"}}}}}'`,
      ],
      "validation: Deployment web, spec.selector",
      '{"matchLabels":{"app":"web"}}',
    ],
    ["without a kubeconfig", ["KUBECONFIG=/none kubectl get pods"], "connection", "tries localhost:8080"],
    [
      "to the wrong port of the API server",
      ["kubectl --server=https://10.0.0.10:6444 get pods"],
      "connection",
      "API server: 10.0.0.10:6443",
    ],
    [
      "to an API server that is not running",
      ["ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp/; sleep 20", "kubectl get pods"],
      "connection",
      "no API server is running",
    ],
  ])("%s", (_, commands, outcome, shown) => {
    const cluster = after(shop, commands.slice(0, -1))
    expectStop(
      pathOfCommand(cluster, () => cluster.command(commands.at(-1)!)),
      outcome,
      shown,
    )
  })
})

test("the command that shows a Pod's open ports works in an image without netstat", () => {
  const cluster = after(shop, [service("clusterIP: None, selector: {app: web}, ports: [{port: 81}]")])
  const [track] = pathOfCommand(cluster, () => cluster.command(curl("s:81")))?.tracks ?? []
  expect(cluster.command((track && endOf(track)?.evidence?.command) ?? "").output).toContain(":80 ")
})
