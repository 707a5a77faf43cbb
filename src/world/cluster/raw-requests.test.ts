import { expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"

it("clears a namespace's finalizers with kubectl replace --raw", () => {
  const laptop = new Laptop({ nodes: 1 })
  laptop.exec("kubectl create namespace shop")
  const emptied = "kubectl get namespace shop -o json | jq '.spec.finalizers = []'"
  expect(laptop.exec(`${emptied} | kubectl replace --raw /api/v1/namespaces/shop/finalize -f -`)).toContain('"spec":{}')
  expect(laptop.exec(`${emptied} | kubectl replace --raw finalize -f -`)).toContain("must be a valid URL path")
})
