import { expect, test } from "vitest"
import type { JsonObject } from "../core/base/json.ts"
import type { Micros } from "../core/base/time.ts"
import { gatewayDefinitions } from "../world/cluster/addons/gateway-crds.ts"
import { blockersOf } from "../teaching/diagnosis/blockers.ts"
import { openCatalogue } from "./catalogue.ts"
import { formatLine } from "./format.ts"

openCatalogue()

const group = "gateway.networking.k8s.io"
const gateway = { metadata: { namespace: "infra", name: "public" }, spec: { gatewayClassName: "nginx" } }

function whyRoute(parentRef: JsonObject, conditions?: readonly JsonObject[]): readonly string[] {
  const objects: Record<string, JsonObject> = {
    [`gateways.${group}/infra/public`]: gateway,
    [`httproutes.${group}/shop/site`]: {
      metadata: { namespace: "shop", name: "site" },
      spec: { parentRefs: [parentRef] },
      status: { parents: conditions ? [{ parentRef, conditions }] : [] },
    },
  }
  for (const definition of gatewayDefinitions()) {
    const { metadata, spec } = definition as { metadata: { name: string }; spec: { names: JsonObject } }
    const status = { acceptedNames: spec.names, conditions: [{ type: "Established", status: "True" }] }
    objects[`customresourcedefinitions/${metadata.name}`] = { ...definition, status }
  }
  return blockersOf(`httproutes.${group}/shop/site`, {
    now: 0 as Micros,
    epochMicros: 0,
    machines: [],
    object: (key) => objects[key],
    list: () => [gateway],
    decision: () => undefined,
    refusal: () => undefined,
    isTerminated: () => false,
  }).map((reason) => formatLine(reason).what)
}

test("a route that omits its Gateway's namespace gets a hint where the Gateway is", () => {
  expect(whyRoute({ name: "public" })).toEqual([expect.stringContaining("To attach to infra/public, set namespace")])
})

test("a rejected route gets the controller's reason, what to check, and the problems of its Gateway", () => {
  const rejected = { type: "Accepted", status: "False", reason: "NotAllowedByListeners", message: "Not allowed" }
  expect(whyRoute({ name: "public", namespace: "infra" }, [rejected])).toEqual([
    expect.stringMatching(/not accepted \(NotAllowedByListeners\): Not allowed\. Check allowedRoutes/),
    expect.stringContaining("GatewayClass nginx, which does not exist"),
  ])
})
