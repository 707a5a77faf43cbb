import { expect, test } from "vitest"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import type { ServiceWithSlices } from "./tables.ts"
import { userRulesFor } from "./user-rules.ts"

const serviceWith = (policy: string, isReady = true) =>
  ({
    service: yamlObject(
      `metadata: {name: web, namespace: shop}, spec: {clusterIP: 10.96.0.5, internalTrafficPolicy: ${policy}, ports: [{port: 80, protocol: TCP}]}`,
    ),
    slices: [
      yamlObject(
        `addressType: IPv4, ports: [{name: "", port: 8080, protocol: TCP}], endpoints: [{addresses: [10.244.2.2], nodeName: b, conditions: {ready: ${isReady}, serving: ${isReady}}}]`,
      ),
    ],
  }) as unknown as ServiceWithSlices

test("users need rules of their own only for a node-local Service with an endpoint", () => {
  expect(userRulesFor([serviceWith("Cluster"), serviceWith("Local", false)], ["a"])).toBeUndefined()
  expect(userRulesFor([serviceWith("Local")], [])).toBeUndefined()
})

test("each worker is as likely as another, and drops a connection unless it has an endpoint", () => {
  const { nat, filter } = userRulesFor([serviceWith("Local")], ["a", "b", "c"])!
  const targetOf = (rule: unknown) => nat[/KUBE-SVL-\w+/.exec(JSON.stringify(rule))?.[0] ?? ""] ?? []
  const [, ...choices] = targetOf(nat["KUBE-SERVICES"]?.[0])
  expect(choices.map(({ match }) => match.probability)).toEqual([1 / 3, 1 / 2, undefined])
  expect(choices.map((choice) => JSON.stringify(targetOf(choice)).includes("10.244.2.2:8080"))).toEqual([
    false,
    true,
    false,
  ])
  expect(filter["KUBE-SERVICES"]).toMatchObject([
    { match: { destination: "10.96.0.5/32", port: 80 }, target: { type: "drop" } },
  ])
})
