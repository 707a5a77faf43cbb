import { describe, expect, it } from "vitest"
import type { Rule, Tables } from "../../../machine/net/netfilter.ts"
import { serviceChain } from "./chain-names.ts"
import type { EndpointSlice, Service } from "./services.ts"
import { tablesFor } from "./tables.ts"

const place = { node: "node-1", clusterCidr: "10.244.0.0/16" }
let revision = 0
const metadata = (name: string): Service["metadata"] => ({
  name,
  namespace: "default",
  uid: name,
  resourceVersion: String(++revision),
})

const service = (spec: Service["spec"] = {}): Service => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: metadata("web"),
  spec: { clusterIP: "10.96.0.9", ports: [{ name: "http", port: 80 }], ...spec },
})

type Endpoint = NonNullable<EndpointSlice["endpoints"]>[number]

const slice = (...endpoints: readonly Endpoint[]): EndpointSlice => ({
  apiVersion: "discovery.k8s.io/v1",
  kind: "EndpointSlice",
  metadata: metadata("web-1"),
  addressType: "IPv4",
  endpoints,
  ports: [{ name: "http", port: 8080, protocol: "TCP" }],
})
const at = (address: string, nodeName: string, conditions: Endpoint["conditions"] = { ready: true }): Endpoint => ({
  addresses: [address],
  nodeName,
  conditions,
})

const tables = (spec: Service["spec"], ...endpoints: readonly Endpoint[]): Tables =>
  tablesFor([{ service: service(spec), slices: [slice(...endpoints)] }], place)

const svc = serviceChain("SVC", "default/web:http", "tcp")
const ext = serviceChain("EXT", "default/web:http", "tcp")
const svl = serviceChain("SVL", "default/web:http", "tcp")

/** The targets of a chain's rules: chains by name, endpoints by address. */
function targets({ nat }: Tables, chain: string): readonly string[] {
  return (nat[chain] ?? []).map(({ target }: Rule) => {
    if (target.type !== "jump") return target.type
    const dnat = nat[target.chain]?.find((rule) => rule.target.type === "dnat")?.target
    return dnat?.type === "dnat" ? `${dnat.address}:${dnat.port}` : target.chain
  })
}

describe("chains", () => {
  it("have the names that a real kube-proxy gives them", () => {
    expect(serviceChain("SVC", "default/kubernetes:https", "tcp")).toBe("KUBE-SVC-NPX46M4PTMTKRN6Y")
    expect(serviceChain("SVC", "kube-system/kube-dns:dns", "udp")).toBe("KUBE-SVC-TCOU7JCQXEZGVUNU")
    expect(serviceChain("SVC", "kube-system/kube-dns:dns-tcp", "tcp")).toBe("KUBE-SVC-ERIFXISQEP7F7OF4")
  })

  it("balance a cluster IP evenly over its ready endpoints", () => {
    const got = tables(
      {},
      at("10.244.1.2", "node-1"),
      at("10.244.2.2", "node-2"),
      at("10.244.3.2", "node-3"),
      at("10.244.3.3", "node-3", { ready: false }),
    )
    expect(targets(got, "KUBE-SERVICES")).toEqual([svc, "KUBE-NODEPORTS"])
    expect(targets(got, svc)).toEqual(["KUBE-MARK-MASQ", "10.244.1.2:8080", "10.244.2.2:8080", "10.244.3.2:8080"])
    expect(got.nat[svc]?.map(({ match }) => match.probability)).toEqual([undefined, 1 / 3, 1 / 2, undefined])
    expect(got.nat[svc]?.[0]?.match).toEqual({
      protocol: "tcp",
      destination: "10.96.0.9/32",
      port: 80,
      notSource: "10.244.0.0/16",
    })
  })

  it("depend on a Service's content, even if two versions have the same resourceVersion", () => {
    const web = service()
    const moved = { ...web, spec: { ...web.spec, clusterIP: "10.96.0.10" } }
    const destinations = [web, moved].map(
      (each) => tablesFor([{ service: each, slices: [] }], place).filter["KUBE-SERVICES"]?.[0]?.match.destination,
    )
    expect(destinations).toEqual(["10.96.0.9/32", "10.96.0.10/32"])
  })

  it("masquerade hairpin traffic from an endpoint to its own Service", () => {
    const [chain] =
      tables({}, at("10.244.1.2", "node-1")).nat[svc]?.flatMap(({ target }) =>
        target.type === "jump" && target.chain.startsWith("KUBE-SEP") ? [target.chain] : [],
      ) ?? []
    const own = tables({}, at("10.244.1.2", "node-1")).nat[chain ?? ""]?.[0]
    expect([own?.match, own?.target]).toEqual([{ source: "10.244.1.2/32" }, { type: "jump", chain: "KUBE-MARK-MASQ" }])
  })

  it("use terminating endpoints that still serve only if none is ready", () => {
    const ending = at("10.244.2.2", "node-2", { ready: false, serving: true, terminating: true })
    expect(targets(tables({}, at("10.244.1.2", "node-1"), ending), svc)).toEqual(["KUBE-MARK-MASQ", "10.244.1.2:8080"])
    expect(targets(tables({}, at("10.244.1.2", "node-1", { ready: false }), ending), svc)).toEqual([
      "KUBE-MARK-MASQ",
      "10.244.2.2:8080",
    ])
  })

  it("reject traffic for a Service without endpoints", () => {
    const got = tables({ type: "NodePort", ports: [{ name: "http", port: 80, nodePort: 30080 }] })
    expect(got.filter["KUBE-SERVICES"]).toEqual([
      {
        match: { protocol: "tcp", destination: "10.96.0.9/32", port: 80 },
        target: { type: "reject" },
        comment: "default/web:http has no endpoints",
      },
    ])
    expect(got.filter["KUBE-EXTERNAL-SERVICES"]?.[0]?.match).toEqual({
      destinationLocal: true,
      protocol: "tcp",
      port: 30080,
    })
    expect(targets(got, "KUBE-NODEPORTS")).toEqual([])
  })

  it("masquerade node port traffic or keep it node-local, depending on externalTrafficPolicy", () => {
    const ports = [{ name: "http", port: 80, nodePort: 30080 }]
    const endpoints = [at("10.244.1.2", "node-1"), at("10.244.2.2", "node-2")]
    const cluster = tables({ type: "NodePort", ports }, ...endpoints)
    expect(targets(cluster, "KUBE-NODEPORTS")).toEqual([ext])
    expect(targets(cluster, ext)).toEqual(["KUBE-MARK-MASQ", svc])
    const local = tables({ type: "NodePort", ports, externalTrafficPolicy: "Local" }, ...endpoints)
    expect(targets(local, ext)).toEqual([svc, "KUBE-MARK-MASQ", svc, svl])
    expect(targets(local, svl)).toEqual(["10.244.1.2:8080"])
    const away = tables({ type: "NodePort", ports, externalTrafficPolicy: "Local" }, at("10.244.2.2", "node-2"))
    expect(away.filter["KUBE-EXTERNAL-SERVICES"]).toMatchObject([
      { target: { type: "drop" }, comment: "default/web:http has no local endpoints" },
    ])
  })

  it("record a client's endpoint and reuse it under session affinity", () => {
    const got = tables({ sessionAffinity: "ClientIP" }, at("10.244.1.2", "node-1"), at("10.244.2.2", "node-2"))
    expect(got.nat[svc]?.map(({ match }) => match.recent?.seconds)).toEqual([
      undefined,
      10_800,
      10_800,
      undefined,
      undefined,
    ])
    const names = got.nat[svc]?.flatMap(({ match, target }) =>
      match.recent && target.type === "jump" ? [match.recent.name === target.chain] : [],
    )
    expect(names).toEqual([true, true])
    expect(
      Object.values(got.nat)
        .flat()
        .filter(({ remember }) => remember !== undefined),
    ).toHaveLength(2)
  })

  it("are not created for headless and ExternalName Services", () => {
    for (const spec of [{ clusterIP: "None" }, { type: "ExternalName", externalName: "example.org" }])
      expect(targets(tables(spec, at("10.244.1.2", "node-1")), "KUBE-SERVICES")).toEqual(["KUBE-NODEPORTS"])
  })
})

it("machines with the same inputs share one tables object, unless a Service has a Local traffic policy", () => {
  const [web, backing] = [service(), slice(at("10.244.1.2", "node-1"))]
  const of = (node: string, one: Service): Tables =>
    tablesFor([{ service: one, slices: [backing] }], { ...place, node })
  expect(of("node-1", web)).toBe(of("node-2", web))
  const local = service({ internalTrafficPolicy: "Local" })
  expect(of("node-1", local)).not.toEqual(of("node-2", local))
})
