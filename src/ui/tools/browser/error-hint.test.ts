import { expect, it } from "vitest"
import { hintFor } from "./error-hint.ts"

it.each([
  ["http://shop.example/", "unresolved", [], "hostsFile"],
  ["http://shop.example/", "refused", ["Ingress"], "noController"],
  ["http://shop.example/", "refused", ["Ingress", "IngressClass"], undefined],
  ["http://shop.example/", "timeout", ["Ingress"], undefined],
  ["http://node-1:30080/", "refused", ["Ingress"], undefined],
  ["http://node-1/", "refused", [], undefined],
  ["http://localhost:3000/", "refused", ["Ingress"], "localhost"],
] as const)("%s, %s, in a cluster with %j gets the hint %s", (url, error, kinds, reason) => {
  expect(hintFor(url, error, (kind) => kinds.some((each) => each === kind))?.reason).toBe(reason)
})
