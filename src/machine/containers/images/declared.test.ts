import { expect, it, test } from "vitest"
import { readTopology, type Topology } from "../../../world/cluster/topology.ts"
import { runCase } from "../../../dev/testing/case-runner.ts"

const shop = {
  name: "example.com/shop:1.0",
  from: "orrery.dev/server:1",
  user: "1000",
  env: { PORT: "3000", TEXT: "shop 1.0" },
  files: { "/app/VERSION": "1.0\n" },
}

it("runs a declared image, and has no other tag of its repository @medium", () => {
  const session = `
$ kubectl run shop --image=example.com/shop:1.0 --overrides='{"spec":{"securityContext":{"runAsNonRoot":true}}}'
$ kubectl run next --image=example.com/shop:2.0
run 20s
$ kubectl exec shop -- sh -c 'id -u; cat /app/VERSION; curl -s localhost:3000'
expect ^1000\\n1.0\\nshop 1.0$
$ kubectl describe pod shop
reject placeholder
$ kubectl get pod next
expect ErrImagePull|ImagePullBackOff`
  expect(runCase(session, readTopology({ images: [shop] }) as Topology)).toEqual([])
})

it("runs a stored cluster of profile 1 whose image builds on a tag that does not exist @medium", () => {
  const session = `
$ kubectl run shop --image=example.com/shop:1.0
run 30s
$ kubectl exec shop -- redis-cli ping
expect PONG`
  const images = [{ name: shop.name, from: "redis:7.1" }]
  expect(runCase(session, readTopology({ profile: 1, images }) as Topology)).toEqual([])
})

test.each([
  [[{ ...shop, from: "nginx:1.91" }], 'topology.images[0].from: "nginx:1.91" is not a simulated image'],
  [[{ ...shop, name: "My Shop" }], 'topology.images[0].name: "My Shop" is not a valid image name'],
  [[shop, shop], "topology.images[1].name"],
  [[{ ...shop, files: { "../x": "" } }], "topology.images[0].files"],
])("rejects %j", (images, error) => {
  expect(readTopology({ images })).toEqual({ error: expect.stringContaining(error) as string })
})
