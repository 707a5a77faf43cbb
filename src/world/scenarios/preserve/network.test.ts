import { describe, expect, test } from "vitest"
import { harmOf, objectOf } from "../../../dev/testing/preserve.ts"

const elsewhere = "metadata: {namespace: other}"
const workload = (name: string, labels: string, patch = "") =>
  objectOf("Deployment", `metadata: {name: ${name}}, spec: {template: {metadata: {labels: {${labels}}}}}`, patch)
const service = (spec: string) => objectOf("Service", `spec: {${spec}}`)

describe.each([
  ["Ingress", "ingress", "from"],
  ["Egress", "egress", "to"],
])("a new NetworkPolicy for %s", (direction, rules, peers) => {
  const policy = (rule: string) => objectOf("NetworkPolicy", `spec: {${rules}: [{ports: [{port: 53}]}, {${rule}}]}`)
  const deny = (patch = "") =>
    objectOf("NetworkPolicy", `metadata: {name: deny}, spec: {policyTypes: [${direction}]}`, patch)

  test.each([
    ["", "open"],
    ["ports: [{port: 80}]", ""],
    [`${peers}: [{podSelector: {}}, {ipBlock: {cidr: 0.0.0.0/0}}]`, "open"],
    [`${peers}: [{ipBlock: {cidr: 10.0.0.0/24}}]`, ""],
    [`${peers}: [{namespaceSelector: {}}]`, "open"],
    [`${peers}: [{namespaceSelector: {matchLabels: {a: b}}}]`, ""],
    [`${peers}: [{namespaceSelector: {}, podSelector: {matchLabels: {a: b}}}]`, ""],
    [`${peers}: [{podSelector: {}}]`, ""],
  ])("with the rule {%s}: %j", (rule, harm) => {
    expect(harmOf(undefined, policy(rule), deny())).toBe(harm)
  })

  test.each([elsewhere, `spec: {policyTypes: [${direction === "Ingress" ? "Egress" : "Ingress"}]}`])(
    "does not cancel one with %s",
    (patch) => {
      expect(harmOf(undefined, policy(""), deny(patch))).toBe("")
    },
  )
})

test.each([
  ["ports: [{port: 80}, {port: 443}]", "ports: [{port: 80}, {port: 81}]", "ports"],
  ["type: ClusterIP", "type: LoadBalancer", "exposure"],
  ["type: NodePort", "type: LoadBalancer", ""],
  ["type: LoadBalancer", "type: NodePort", "settings:type"],
  ["type: ClusterIP", "type: ExternalName", "settings:type"],
  ["clusterIP: 10.96.0.2", "clusterIP: 10.96.0.3", ""],
  ["clusterIP: None", "clusterIP: 10.96.0.3", "settings:clusterIP"],
  ["clusterIP: 10.96.0.2", "clusterIP: None", "settings:clusterIP"],
  [
    "externalTrafficPolicy: Local",
    "internalTrafficPolicy: Local",
    "settings:externalTrafficPolicy settings:internalTrafficPolicy",
  ],
  ["externalTrafficPolicy: Cluster, internalTrafficPolicy: Local", "externalTrafficPolicy: Local", ""],
  ["", "trafficDistribution: PreferClose, externalIPs: [a]", "settings:trafficDistribution settings:externalIPs"],
  ["selector: {app: web}", "", "backends:web"],
  ["selector: {app: typo}", "selector: {app: db}", ""],
  ["selector: {app: typo}", "selector: {team: a}", "serves:db"],
  ["selector: {team: a}", "selector: {team: a}", ""],
  ["", "selector: {controller-revision-hash: a}", "revision"],
])("a Service that goes from {%s} to {%s}: %j", (old, now, harm) => {
  const workloads = [
    workload("web", "app: web, team: a"),
    workload("db", "app: db, team: a"),
    workload("far", "app: web, team: a", elsewhere),
  ]
  expect(harmOf(service(old), service(now), ...workloads)).toBe(harm)
})

test.each([
  ["Service", "spec: {selector: {app: web}}", "backends:web"],
  ["NetworkPolicy", "spec: {podSelector: {matchLabels: {app: web}}}", "protection:NetworkPolicy"],
  ["PodDisruptionBudget", "spec: {selector: {matchLabels: {app: web}}}", "protection:PodDisruptionBudget"],
  ["NetworkPolicy", "spec: {podSelector: {}}", ""],
])("new labels under a %s with %s: %j", (kind, spec, harm) => {
  const [old, now] = [workload("web", "app: web"), workload("web", "app: new")]
  expect(harmOf(old, now, objectOf(kind, spec))).toBe(harm)
  expect(harmOf(old, now, objectOf(kind, spec, elsewhere))).toBe("")
})

describe("a Corefile", () => {
  const directives =
    "errors,health,ready,kubernetes,prometheus,forward . upstream,cache,loop,reload,loadbalance,pods verified,fallthrough".split(
      ",",
    )
  const corefile = (...lines: readonly string[]) =>
    objectOf("ConfigMap", `data: {Corefile: ${JSON.stringify(lines.join("\n"))}}`)

  test.each(directives)("must keep %s", (directive) => {
    const edited = corefile(`# ${directive}`, "forward in-addr.arpa other")
    expect(harmOf(corefile(directive), edited)).toBe(`data:Corefile plugins:${directive.split(" ")[0]}`)
  })

  test("needs fallthrough only for reverse names", () => {
    expect(harmOf(corefile("fallthrough"), corefile("cluster.local:53 {"))).toBe("data:Corefile")
  })
})
