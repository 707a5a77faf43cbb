// Each case sends one request in a copy of one cluster, and lists the gates of its path and the evidence at their end.
import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { evidenceText, keyText } from "../../dev/testing/path-evidence.ts"
import { focusOf, type Path } from "../../teaching/path/contract.ts"
import { boot } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { pathOfCommand, pathOfObject } from "../fixtures/paths.ts"

const manifest = (type: string, name: string, rest: string) =>
  `---\n{apiVersion: ${type}, metadata: {name: ${name}}, ${rest}}\n`
const service = (name: string, spec: string) => manifest("v1, kind: Service", name, `spec: {${spec}}`)
const toWeb = "selector: {run: web}, ports: [{port: 80}]"
const policy = (spec: string) =>
  `echo '${manifest("networking.k8s.io/v1, kind: NetworkPolicy", "p", `spec: {${spec}}`)}' | kubectl apply -f -; sleep 2`
const curl = (url: string) => `kubectl exec client -- curl -sS -m 2 ${url}`

const shop = boot({ ...defaultTopology, nodes: 2 })
const applied = shop.command(
  `kubectl apply -f /opt/addons/ingress-nginx.yaml -f - &&
  kubectl run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}' &&
  kubectl run client --image=curlimages/curl --overrides='{"spec":{"nodeName":"node-2"}}' -- sleep 9999 &&
  kubectl create ingress in --class=nginx --rule=a/=web:80 --rule='a/empty*=empty:80' --rule='a/closed*=closed:80'`,
  {
    stdin: [
      service("web", toWeb),
      service("empty", "selector: {run: wbe}, ports: [{port: 80}]"),
      service("closed", "selector: {run: web}, ports: [{port: 80, targetPort: 81}]"),
      service("local", `internalTrafficPolicy: Local, ${toWeb}`),
      service("manual", "ports: [{port: 80}]"),
      service("headless", "clusterIP: None, selector: {run: wbe}"),
      service("opened", "type: NodePort, selector: {run: web}, ports: [{port: 80, nodePort: 30080}]"),
    ].join(""),
  },
)
shop.run(seconds(30))

/** Pod addresses depend on the order in which Pods have started. */
const withoutAddresses = (text: string) =>
  text.replaceAll(/10\.244\.\d+\.\d+/g, "POD").replace(/(clusterIPs|nodePorts): .*/, "$1")

function summaryOf(path: Path | undefined): readonly string[] {
  const track = path?.tracks[0] ?? expect.fail("there is no path")
  const reached = track.gates.filter(({ state }) => state !== "unreached").map(({ name }) => name)
  const { state, sentences, evidence } = focusOf(track)!
  return [
    `${reached.join(" ")}: ${state}, ${sentences.map(keyText).join(", ")}`,
    ...evidenceText(evidence).map(withoutAddresses),
  ]
}

test("the objects are valid", () => expect(applied.problem).toBe(""))

test.each<[string, string, readonly string[]]>([
  [curl("web"), "", ["name service pods port response: passed, answered"]],
  [
    curl("web:81"),
    "",
    ["name service: stopped, not/service-port", "✗ port: 81 | ports: 80", "Service web: spec.ports[0].port"],
  ],
  [
    curl("wbe"),
    "",
    ["name: stopped, not/upstream-unknown", "✗ name: wbe | all-of: web, closed, empty, headless, kubernetes, local, …"],
  ],
  [
    curl("empty"),
    "",
    [
      "name service pods: stopped, not/no-pod-matches",
      "✗ selector: run=wbe | labels: run=web",
      "Service empty: spec.selector[run]",
    ],
  ],
  [
    curl("headless"),
    "",
    [
      "name: stopped, not/no-pod-matches",
      "✗ selector: run=wbe | labels: run=web",
      "Service headless: spec.selector[run]",
    ],
  ],
  [
    curl("closed"),
    "",
    [
      "name service pods port: stopped, not/port-closed",
      "✓ selector: run=web | labels: run=web",
      "✗ targetPort: 81 | listens-on: 80",
      "Service closed: spec.ports[0].targetPort",
    ],
  ],
  [
    curl("local"),
    "",
    [
      "name service pods: stopped, note/local-policy",
      "✗ arrives-on: node-2 | pods-on: node-1",
      "✗ internalTrafficPolicy: Local",
      "Service local: spec.internalTrafficPolicy",
    ],
  ],
  [
    curl("manual"),
    "",
    [
      "name service pods: stopped, no-endpoints",
      "✗ selector: not-set | slices-for: none",
      "Service manual: spec.selector",
    ],
  ],
  [curl("10.96.0.99"), "", ["service: stopped, no-service-at", "✗ address: 10.96.0.99 | clusterIPs"]],
  ["curl -m 2 node-1:30081", "", ["service: stopped, not/no-node-port", "✗ port: 30081 | nodePorts"]],
  ["curl -H 'Host: a' node-1/", "", ["route service pods port response: passed, answered"]],
  [
    "curl -H 'Host: b' node-1/",
    "",
    [
      "route: stopped, requestPath>hop>proxyNoRule>text",
      "✗ host: b | host: a",
      "✓ path: / | path: /",
      "Ingress in: spec.rules[0].host",
    ],
  ],
  [
    "curl -H 'Host: a' node-1/other",
    "",
    [
      "route: stopped, requestPath>hop>proxyNoRule>text",
      "✓ host: a | host: a",
      "✗ path: /other | path: / (Exact), /empty, /closed",
      "Ingress in: spec.rules[0].http.paths[0].pathType",
    ],
  ],
  [
    "curl -H 'Host: a' node-1/empty",
    "",
    [
      "route service pods: stopped, not/no-pod-matches",
      "✗ selector: run=wbe | labels: run=web",
      "Service empty: spec.selector[run]",
    ],
  ],
  [
    "curl -H 'Host: a' node-1/closed",
    "",
    [
      "route service pods port: stopped, not/port-closed",
      "✓ selector: run=web | labels: run=web",
      "✗ targetPort: 81 | listens-on: 80",
      "Service closed: spec.ports[0].targetPort",
    ],
  ],
  [
    curl("web"),
    policy("podSelector: {matchLabels: {run: web}}"),
    [
      "name service pods policy: stopped, policy-drops",
      "✗ ingress: no-rules | peer: run=client",
      "✓ to-port: 80/TCP",
      "NetworkPolicy p: spec.ingress",
    ],
  ],
  [
    curl("web"),
    policy("podSelector: {matchLabels: {run: web}}, ingress: [{from: [{podSelector: {matchLabels: {run: api}}}]}]"),
    [
      "name service pods policy: stopped, policy-drops",
      "✗ from: podSelector run=api | peer: run=client",
      "✓ ports: any | to-port: 80/TCP",
      "NetworkPolicy p: spec.ingress[0].from",
    ],
  ],
  [
    curl("web"),
    policy("podSelector: {matchLabels: {run: client}}, egress: [{ports: [{port: 80}]}]"),
    [
      "name: stopped, no-dns-answer, policy-drops",
      "✓ to: any | peer: k8s-app=kube-dns + namespace kube-system",
      "✗ ports: 80/TCP | to-port: 53/UDP",
      "NetworkPolicy p: spec.egress[0].ports",
    ],
  ],
  [
    curl("web"),
    "kubectl -n kube-system scale deployment coredns --replicas=0; sleep 12",
    ["name: stopped, not/dns-down, not/scaled-to-zero", "✗ replicas: 0", "Deployment coredns: spec.replicas"],
  ],
])("%s, case %#", (line, setup, expected) => {
  const cluster = shop.fork()
  if (setup) cluster.command(setup)
  expect(summaryOf(pathOfCommand(cluster, () => cluster.command(line)))).toEqual(expected)
})

test.each<[string, readonly string[]]>([
  ["systemctl stop kubelet", ["machine runtime kubelet: stopped, not/machine", "✗ state: process"]],
  ["systemctl stop containerd", ["machine runtime: stopped, not/machine", "✗ state: process"]],
])("a node after `%s` stops at that service, before its Node shows it", (line, expected) => {
  const cluster = shop.fork()
  cluster.command(line, { host: "node-2" })
  cluster.run(seconds(2))
  expect(summaryOf(pathOfObject(cluster, "nodes/node-2"))).toEqual(expected)
})
