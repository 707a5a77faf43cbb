import { describe, expect, test } from "vitest"
import { nameOf, valueAt } from "../../../core/base/json-path.ts"
import { idsOf, inNamespace, object, pod, prepared, withdrawn, workloadOf } from "../../../dev/testing/preparation.ts"
import { supplyEntryPoints } from "./entry-points.ts"
import { joinNamespace } from "./namespaces.ts"
import { assumeEndpoints, dropForeignAddresses, selects, supplyBackends, supplyPods } from "./services.ts"

const service = (spec = "", name = "front") => object("Service", name, `spec: {${spec}}`)
const selecting = (app: string, more = "") => service(`selector: {app: ${app}}, ${more}`)
const ingress = (path = "/", port = "number: 80", ...parts: string[]) =>
  object(
    "Ingress",
    "in",
    `spec: {ingressClassName: nginx, rules: [{http: {paths: [{path: "${path}", backend: {service: {name: front, port: {${port}}}}}]}}]}`,
    ...parts,
  )

test.each([
  ["selector: {app: web}", true],
  ["selector: {app: web, tier: a}", false],
  ["selector: {app: web, pod-template-hash: abc}", true],
  ["selector: {statefulset.kubernetes.io/pod-name: web-0}", true],
  ["selector: {statefulset.kubernetes.io/pod-name: db-0}", false],
  ["selector: {}", false],
  ["selector: {app: web}, type: ExternalName", false],
])("whether a Service with %s selects the Pods of web: %s", (spec, expected) => {
  expect(selects(service(spec), workloadOf("StatefulSet", pod()))).toBe(expected)
  expect(selects(inNamespace("other", service(spec)), pod())).toBe(false)
})

test.each([
  ["clusterIP: 172.20.0.5, clusterIPs: [172.20.0.5]", ["cluster-ip/172.20.0.5"]],
  ["ipFamilyPolicy: RequireDualStack", ["ipv6"]],
  ["ipFamilies: [IPv6]", ["ipv6"]],
  ["clusterIP: 10.96.0.50", []],
  ["clusterIP: None, ipFamilies: [IPv4]", []],
])("a Service loses only addresses that this cluster lacks: %s", (spec, ids) => {
  const it = prepared(dropForeignAddresses, [service(spec)])
  expect([idsOf(it), it.objects]).toEqual([ids, [service(ids.length > 0 ? "" : spec)]])
  expect(withdrawn(dropForeignAddresses, [service(spec)]).objects).toEqual([service(spec)])
})

describe("a route's Service", () => {
  test("is supplied with each port that is asked for, and with a Pod", () => {
    const routes = [ingress(), ingress("/a", "name: admin"), ingress("/b")]
    expect(prepared(supplyBackends, routes).supplied).toMatchObject([
      {
        kind: "Service",
        spec: { selector: { assumed: "front" }, ports: [{ port: 80 }, { name: "admin", port: 18_001 }] },
      },
      {
        metadata: { labels: { assumed: "front" } },
        spec: { containers: [{ ports: [{ containerPort: 80 }, { containerPort: 18_001 }] }] },
      },
    ])
    expect(withdrawn(supplyBackends, routes).supplied).toEqual([])
  })

  test.each([
    ["the text has it", service(), []],
    ["the text has it with a typo", service("", "fornt"), []],
    ["the text has another", service("", "api"), ["Service/default/front?"]],
    ["it is in another namespace", inNamespace("b", service()), ["Service/default/front?"]],
  ])("if %s", (_, other, ids) => expect(idsOf(prepared(supplyBackends, [ingress(), other]))).toEqual(ids))
})

describe("a Service's Pods", () => {
  const other = object("Pod", "db", "spec: {containers: []}")
  const listening = pod("", "ports: [{containerPort: 80}]")

  test.each([
    ["the text has none", [selecting("web")], ["pods/front"]],
    ["it selects the text's", [selecting("web"), pod()], []],
    ["they are in another namespace", [selecting("web"), inNamespace("b", pod())], []],
    ["its selector has a typo", [selecting("wbe"), pod(), other], []],
    ["the only workload has a like name", [selecting("web-app"), pod()], []],
    ["a workload has a like name and its port", [selecting("web-app", "ports: [{port: 80}]"), listening, other], []],
    ["a workload has only a like name", [selecting("web-app"), pod(), other], ["pods/front?"]],
    ["a workload has only its port", [selecting("cache", "ports: [{port: 80}]"), listening, other], ["pods/front?"]],
    ["there is one unlike workload", [selecting("cache"), pod()], ["pods/front?"]],
    ["there are several unlike workloads", [selecting("cache"), pod(), other], ["pods/front"]],
    [
      "the like workload has its own Service",
      [selecting("web-app"), service("selector: {app: web}", "b"), pod()],
      ["pods/front"],
    ],
    ["the only workload is a Job", [selecting("web-app"), workloadOf("Job", pod())], ["pods/front"]],
  ])("if %s", (_, objects, ids) => {
    const it = prepared(supplyPods, objects)
    expect(idsOf(it).map((id) => id.replace("default/", ""))).toEqual(ids)
    expect(it.supplied.map(nameOf)).toEqual(ids.map(() => "front-assumed"))
  })

  test("listen once on each target port", () => {
    const ports =
      'ports: [{port: 80, targetPort: http}, {port: 81, targetPort: http}, {port: 53, protocol: UDP}, {port: 1, targetPort: "90"}]'
    expect(valueAt(prepared(supplyPods, [selecting("web", ports)]).supplied[0], ["spec", "containers"])).toMatchObject([
      {
        ports: [{ name: "http", containerPort: 18_000 }, { containerPort: 53, protocol: "UDP" }, { containerPort: 90 }],
      },
    ])
  })
})

test.each([
  [[], "endpoints/default/front"],
  [[pod()], "endpoints/default/front?"],
  [[pod(), object("Endpoints", "front", "subsets: [{ports: [{name: http}]}]")], "endpoints/default/front"],
  [[object("EndpointSlice", "front-1", "ports: [{name: web}]")], "endpoints/default/front?"],
])("hand-made endpoints are doubted if the text speaks against them: %#", (others, id) => {
  const services = [
    service("ports: [{name: http}]"),
    service("type: ExternalName", "alias"),
    service("selector: {a: b}", "b"),
  ]
  expect(idsOf(prepared(assumeEndpoints, [...services, ...others]))).toEqual([id])
})

describe("the way in", () => {
  const rewrite = (target: string) => `metadata: {annotations: {nginx.ingress.kubernetes.io/rewrite-target: ${target}}}`
  const topicsOf = (...objects: ReturnType<typeof object>[]) =>
    idsOf(prepared(supplyEntryPoints, objects)).map((id) => id.replace(/\/(Ingress|HTTPRoute)\/default\/in/, ""))

  test.each([
    [[service("type: LoadBalancer")], ["load-balancer"]],
    [[service("type: NodePort")], ["node-port"]],
    [[service()], ["inside/default/front"]],
    [[service("type: ExternalName")], []],
    [[service(), ingress()], ["IngressClass/nginx"]],
    [
      [service("clusterIP: None"), ingress()],
      ["inside/default/front", "IngressClass/nginx"],
    ],
  ])("depends on the Service's type: %#", (objects, topics) => expect(topicsOf(...objects)).toEqual(topics))

  test.each([
    ["/api", "", ["path"]],
    ["/api", rewrite("/"), ["rewrite?"]],
    ["/api", rewrite("/$1"), ["rewrite?"]],
    ["/api/(.*)", rewrite("/$1"), []],
    ["/api", "metadata: {annotations: {konghq.com/strip-path: a}}", []],
    ["/", "spec: {rules: [{host: a}]}", ["empty-rule?"]],
    ["/", "spec: {rules: [{host: a}], defaultBackend: {}}", []],
    ["/", "spec: {rules: [{host: a, http: {paths: [{backend: {}}]}}], tls: [{}, {secretName: a}]}", ["host", "tls-1"]],
  ])("of an Ingress for %s with %j", (path, part, topics) => {
    expect(topicsOf(ingress(path, undefined, part)).slice(1)).toEqual(topics)
  })

  test.each([
    ["nginx", "IngressClass/nginx", "nginx", []],
    ["null", "IngressClass/?", "nginx", []],
    ["alb", "IngressClass/alb", "alb", ["alb"]],
    ["ngnix", "IngressClass/ngnix?", "ngnix", ["ngnix"]],
  ])("has one controller for the class %s", (name, id, used, supplied) => {
    const route = ingress("/", undefined, `spec: {ingressClassName: ${name}}`)
    const it = prepared(supplyEntryPoints, [route, route, object("IngressClass", "own")])
    expect([idsOf(it), it.supplied.map(nameOf), it.commands.size]).toEqual([[id], supplied, 1])
    expect(it.objects.map((each) => valueAt(each, ["spec", "ingressClassName"]))).toEqual([used, used])
    expect(withdrawn(supplyEntryPoints, [route]).commands.size).toBe(0)
  })

  test("has the Gateways that the text lacks, once each", () => {
    const route = object(
      "HTTPRoute",
      "in",
      "spec: {parentRefs: [{name: edge, namespace: infra, sectionName: https}, {name: pubilc}]}",
    )
    const it = prepared(supplyEntryPoints, [
      object("Gateway", "public", "spec: {gatewayClassName: istio}"),
      route,
      route,
    ])
    expect(idsOf(it)).toEqual(["gateway-api", "Gateway/infra/edge"])
    expect(it.supplied).toMatchObject([{ metadata: { name: "edge", namespace: "infra" } }])
    expect(it.objects.slice(0, 2).map(({ spec }) => spec)).toEqual([
      { gatewayClassName: "orrery" },
      { parentRefs: [{ name: "edge", namespace: "infra" }, { name: "pubilc" }] },
    ])
  })
})

test.each([
  ["selects it", [selecting("web"), inNamespace("shop", pod())], "shop"],
  ["routes to it", [ingress(), inNamespace("shop", service())], "shop"],
  ["is used by it", [object("ServiceAccount", "a"), inNamespace("shop", pod("serviceAccountName: a"))], "shop"],
  ["has nothing to do with it", [selecting("db"), inNamespace("shop", pod())], undefined],
  ["could join either of two", [selecting("web"), inNamespace("shop", pod()), inNamespace("blog", pod())], undefined],
  ["is there anyway", [selecting("web"), inNamespace("default", pod())], undefined],
])("whether an object without a namespace joins one whose object it %s", (_, objects, namespace) => {
  const it = prepared(joinNamespace, [...objects, object("Namespace", "shop")])
  expect([0, -1].map((i) => valueAt(it.objects.at(i), ["metadata", "namespace"]))).toEqual([namespace, undefined])
  expect(withdrawn(joinNamespace, objects).objects).toEqual(objects)
})
