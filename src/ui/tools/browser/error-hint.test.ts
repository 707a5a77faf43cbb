import { expect, it } from "vitest"
import { hintFor } from "./error-hint.ts"

it.each([
  ["http://shop.example/", "unresolved", ["Ingress"], "hostsFile"],
  ["http://shop.example/", "unresolved", ["Service"], "noInternet"],
  ["http://shop.example/", "refused", ["Ingress"], "noController"],
  ["http://shop.example/", "refused", ["Ingress", "IngressClass"], undefined],
  ["http://shop.example/", "timeout", ["Ingress"], undefined],
  ["http://node-1:30080/", "refused", ["Ingress"], undefined],
  ["http://node-1/", "refused", [], undefined],
  ["http://localhost:3000/", "refused", ["Ingress"], "nothingListens"],
  ["http://localhost/", "refused", ["Ingress"], "localhost"],
] as const)("%s, %s, in a cluster with %j gets the hint %s", (url, error, kinds, reason) => {
  const resources = kinds.map((kind) => ({ kind, summary: "" }))
  expect(hintFor(url, error, resources)?.reason).toBe(reason)
})

it.each([
  [8080, { host: "10.96.0.7", port: 8080 }, undefined],
  [8080, { host: "203.0.113.10", port: 8080 }, "minikube tunnel &"],
  [8080, { port: 30_080 }, undefined],
  [30_080, { port: 30_080 }, "minikube tunnel &"],
])("localhost:%i, beside a Service at %j, gets the command %s", (port, address, command) => {
  const webAddress = { scheme: "http", path: "/", ...address } as const
  const service = { kind: "Service", summary: "10.96.0.7:8080/TCP", webAddress }
  expect(hintFor(`http://localhost:${port}/`, "refused", [service])?.command).toBe(command)
})
