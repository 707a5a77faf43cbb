import { expect, test } from "vitest"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { resourceOf, withPushedObjects } from "./pushed-objects.ts"

test("a built-in kind has the plural of the registry, and a custom one its group too", () => {
  for (const { group, kind, plural } of builtinRegistry.kinds)
    expect(resourceOf(group ? `${group}/v1` : "v1", kind)).toBe(plural)
  expect(resourceOf("gateway.networking.k8s.io/v1", "Gateway")).toBe("gateways.gateway.networking.k8s.io")
})

test("only a commit since the cause began is followed by its objects", () => {
  const files = { "web.yaml": "{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}}" }
  const push = (since: string, message: string) => ({
    when: `since('${since}') >= duration('0s')`,
    fault: { kind: "GitPush", with: { message, files } },
  })
  const timeline = [push("users", "Tidy the labels"), push("cause", "Tidy the ports\n\nThey were too long.")]
  const culprits = ["Tidy", "An old commit"].map((subject) => ({ type: "commit" as const, subject }))
  expect(withPushedObjects(culprits, timeline)).toEqual([
    { type: "commit", subject: "Tidy the ports" },
    { type: "object", key: "services/shop/web" },
    { type: "commit", subject: "An old commit" },
  ])
})
