import { expect, test } from "vitest"
import { keyOf, type ApiObject } from "../../core/api/meta.ts"
import { seconds } from "../../core/base/time.ts"
import { objectsOf } from "../../world/cluster/observe.ts"
import { Lab } from "../../dev/testing/lab.ts"
import { viewNetwork } from "./network-view.ts"

const policy = (name: string, spec: string): string =>
  `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}}, spec: ${spec}}' | kubectl apply -f -`

test("the matrix shows the ports that nodes let through, and names the policies behind it and behind a drop @medium", () => {
  const lab = new Lab()
  for (const name of ["api", "web"]) lab.line(`kubectl run ${name} --image=busybox:1.36 -- sleep 3600`)
  const ports = "[{port: 80, endPort: 81}, {port: 82}, {port: 53, protocol: UDP}]"
  lab.line(
    policy(
      "api",
      `{podSelector: {matchLabels: {run: api}}, ingress: [{ports: ${ports}}], policyTypes: [Ingress, Egress]}`,
    ),
  )
  lab.run(seconds(15))
  lab.line("kubectl exec api -- nc -z -w 1 198.51.100.10 443")
  lab.run(seconds(1))
  const kernel = lab.world.kernels[0]!
  const pods = objectsOf(kernel, "Pod").map((pod) => [`pods/${keyOf(pod as ApiObject)}`, pod] as const)
  const { rows, drops } = viewNetwork(kernel, new Map(pods), ["kube-system"])

  const byApi = (direction: string) => ({ direction, namespace: "default", policies: ["api"] })
  expect(rows.map(({ cells }) => cells.map(({ verdict }) => verdict))).toEqual([
    ["self", "blocked", "blocked"],
    ["ports", "self", "allowed"],
  ])
  expect(rows[1]?.cells[0]).toMatchObject({ ports: "TCP 80–82, UDP 53", isolatedBy: [byApi("ingress")] })
  expect(drops).toMatchObject([{ from: "api", to: "198.51.100.10", port: "TCP 443", ...byApi("egress") }])
})
