import { expect, test } from "vitest"
import type { ApiObject } from "../../../core/api/meta.ts"
import { networkOf } from "../../../machine/net/host-network.ts"
import { nothing, type Context } from "../../../core/sim/types.ts"
import { updateRoutes } from "./kindnetd.ts"

const node = (name: string, podCIDR: string, address: string): ApiObject =>
  ({
    apiVersion: "v1",
    kind: "Node",
    metadata: { name },
    spec: { podCIDR },
    status: { addresses: [{ type: "InternalIP", address }] },
  }) as ApiObject

test("routes are correct after a relist shows that two nodes swapped Pod CIDRs", () => {
  const context = { stack: {}, host: 1, fabric: { places: [{ address: "10.0.0.9" }] } } as unknown as Context
  const [a, b] = [node("a", "10.244.1.0/24", "10.0.0.1"), node("b", "10.244.2.0/24", "10.0.0.2")]
  const changes = (object: ApiObject, before?: ApiObject) => ({
    key: object.metadata.name,
    object,
    before,
    cause: nothing,
  })
  updateRoutes(context, [changes(a), changes(b)])
  updateRoutes(context, [
    changes(node("a", "10.244.2.0/24", "10.0.0.1"), a),
    changes(node("b", "10.244.1.0/24", "10.0.0.2"), b),
  ])
  expect(
    networkOf(context)
      .routes.values()
      .map(({ to, via }) => `${to} ${via}`),
  ).toEqual(["10.244.1.0/24 10.0.0.2", "10.244.2.0/24 10.0.0.1"])
})
