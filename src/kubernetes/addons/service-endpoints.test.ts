import { expect, test } from "vitest"
import type { EndpointSlice, Service } from "./kube-proxy/services.ts"
import { endpointsOf } from "./service-endpoints.ts"

/** The target ports behind port 80 of a Service that has it for these protocols. */
function targetPorts(targets: Readonly<Record<string, number>>): readonly number[] | undefined {
  const ports = Object.entries(targets).map(([protocol, port]) => ({ name: protocol.toLowerCase(), protocol, port }))
  const service = {
    metadata: { name: "web", namespace: "default" },
    spec: { ports: ports.map((each) => ({ ...each, port: 80 })) },
  }
  const slice = {
    metadata: { name: "web-1", namespace: "default", labels: { "kubernetes.io/service-name": "web" } },
    addressType: "IPv4",
    ports,
    endpoints: [{ addresses: ["10.244.1.2"] }],
  }
  return endpointsOf(service as unknown as Service, [slice as unknown as EndpointSlice], 80)?.map(({ port }) => port)
}

test("an HTTP proxy uses only the TCP ports of a Service", () => {
  expect(targetPorts({ TCP: 8080 })).toEqual([8080])
  expect(targetPorts({ UDP: 8443 })).toBeUndefined()
  expect(targetPorts({ UDP: 8443, TCP: 8080 })).toEqual([8080])
})
