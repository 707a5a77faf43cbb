import { describe, expect, it } from "vitest"
import type { DnsQuery } from "../../../machine/net/resolver.ts"
import type { EndpointSlice, Service } from "../kube-proxy/services.ts"
import { answerOf, type Zone } from "./records.ts"

const services: Readonly<Record<string, Service["spec"]>> = {
  "default/web": { clusterIP: "10.96.0.9", ports: [{ name: "http", port: 80 }] },
  "default/db": { clusterIP: "None", ports: [{ name: "sql", port: 5432 }] },
  "default/empty": { clusterIP: "None" },
  "default/shop": { type: "ExternalName", externalName: "web.default.svc.cluster.local." },
  "default/away": { type: "ExternalName", externalName: "db.example.org" },
  "default/loop": { type: "ExternalName", externalName: "loop.default.svc.cluster.local" },
}
const endpoints: Readonly<Record<string, NonNullable<EndpointSlice["endpoints"]>>> = {
  db: [
    { addresses: ["10.244.1.2"], hostname: "db-0", conditions: { ready: true } },
    { addresses: ["10.244.2.2"], conditions: { ready: true } },
    { addresses: ["10.244.3.2"], hostname: "db-2", conditions: { ready: false } },
  ] as NonNullable<EndpointSlice["endpoints"]>,
  web: [{ addresses: ["10.244.4.2"], conditions: { ready: true } }],
}

const zone: Zone = {
  domain: "cluster.local",
  ttl: 30,
  service: (namespace, name) => {
    const spec = services[`${namespace}/${name}`]
    return spec && { apiVersion: "v1", kind: "Service", metadata: { namespace, name }, spec }
  },
  slices: (_, service) =>
    service in endpoints
      ? [
          {
            apiVersion: "discovery.k8s.io/v1",
            kind: "EndpointSlice",
            metadata: { name: `${service}-1` },
            endpoints: endpoints[service],
            ports: [{ name: "sql", port: 15_432 }],
          } as EndpointSlice,
        ]
      : [],
  namespaceExists: (name) => name === "default",
  services: () =>
    Object.entries(services).map(([key, spec]) => ({
      apiVersion: "v1",
      kind: "Service",
      metadata: { namespace: "default", name: key.replace("default/", "") },
      spec: spec ?? {},
    })),
}

const ask = (name: string, type: DnsQuery["type"] = "A"): unknown => {
  const answer = answerOf({ id: 1, name, type }, zone)
  return answer && [answer.code, answer.ttl, answer.addresses]
}

describe("cluster DNS", () => {
  it.each([
    ["web.default.svc.cluster.local", ["NOERROR", 30, ["10.96.0.9"]]],
    ["WEB.default.svc.cluster.local", ["NOERROR", 30, ["10.96.0.9"]]],
    ["db.default.svc.cluster.local", ["NOERROR", 30, ["10.244.1.2", "10.244.2.2"]]],
    ["db-0.db.default.svc.cluster.local", ["NOERROR", 30, ["10.244.1.2"]]],
    ["10-244-2-2.db.default.svc.cluster.local", ["NOERROR", 30, ["10.244.2.2"]]],
    ["db-2.db.default.svc.cluster.local", ["NXDOMAIN", 5, []]],
    ["empty.default.svc.cluster.local", ["NXDOMAIN", 5, []]],
    ["10-244-4-2.web.default.svc.cluster.local", ["NOERROR", 30, ["10.244.4.2"]]],
    ["x.web.default.svc.cluster.local", ["NXDOMAIN", 5, []]],
    ["_http._tcp.web.default.svc.cluster.local", ["NOERROR", 5, []]],
    ["_ftp._tcp.web.default.svc.cluster.local", ["NXDOMAIN", 5, []]],
    ["10-244-7-7.default.pod.cluster.local", ["NOERROR", 30, ["10.244.7.7"]]],
    ["10-244-7.default.pod.cluster.local", ["NXDOMAIN", 5, []]],
    ["10-244-7-7.nowhere.pod.cluster.local", ["NXDOMAIN", 5, []]],
    ["nope.default.svc.cluster.local", ["NXDOMAIN", 5, []]],
    ["default.svc.cluster.local", ["NOERROR", 5, []]],
    ["cluster.local", ["NOERROR", 5, []]],
  ])("answers %s", (name, expected) => expect(ask(name)).toEqual(expected))

  it.each([
    ["shop.default.svc.cluster.local", ["web.default.svc.cluster.local"], ["10.96.0.9"]],
    ["away.default.svc.cluster.local", ["db.example.org"], []],
    ["loop.default.svc.cluster.local", Array.from({ length: 8 }, () => "loop.default.svc.cluster.local"), []],
    ["9.0.96.10.in-addr.arpa", ["web.default.svc.cluster.local"], []],
  ])("follows the alias or pointer for %s", (name, leads, addresses) =>
    expect(answerOf({ id: 1, name, type: "A" }, zone)).toMatchObject({ code: "NOERROR", leads, addresses }),
  )

  const endpointRecords = [
    "0 50 15432 db-0.db.default.svc.cluster.local",
    "0 50 15432 10-244-2-2.db.default.svc.cluster.local",
  ]
  it.each([
    ["_http._tcp.web", ["0 100 80 web.default.svc.cluster.local"]],
    ["shop", ["0 100 80 web.default.svc.cluster.local"]],
    ["_sql._tcp.db", endpointRecords],
    ["db", endpointRecords],
    ["db-0.db", ["0 100 15432 db-0.db.default.svc.cluster.local"]],
    ["_http._udp.web", undefined],
  ])("gives the SRV records of %s", (name, records) =>
    expect(answerOf({ id: 1, name: `${name}.default.svc.cluster.local`, type: "SRV" }, zone)?.services).toEqual(
      records,
    ),
  )

  it("does not answer for names outside the cluster", () =>
    expect([ask("example.org"), ask("8.8.8.8.in-addr.arpa")]).toEqual([undefined, undefined]))
})
