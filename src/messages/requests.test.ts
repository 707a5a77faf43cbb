import { expect, test } from "vitest"
import { auditedRequests, isRefused } from "../teaching/diagnosis/facts/audit.ts"
import { stagesOf } from "../teaching/diagnosis/rules/access/request-stages.ts"
import { ApiWorld } from "../dev/testing/apiserver.ts"
import { openCatalogue } from "./catalogue.ts"
import { lineText } from "./format.ts"

openCatalogue()

const rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default"
const pods = "/api/v1/namespaces/default/pods"

function latestStages(world: ApiWorld): Readonly<Record<string, readonly string[]>> {
  const [kernel] = world.world.kernels
  const request = kernel && auditedRequests(kernel, isRefused).at(-1)
  const stages = request ? stagesOf(request) : []
  return Object.fromEntries(stages.map(({ stage, outcome, reasons }) => [stage, [outcome, ...reasons.map(lineText)]]))
}

test("a Forbidden request stops at authorization, which names the binding that nearly allows it", () => {
  const world = new ApiWorld()
  world.object("POST", `${rbac}/rolebindings`, {
    metadata: { name: "read" },
    roleRef: { kind: "ClusterRole", name: "view" },
    subjects: [{ kind: "ServiceAccount", name: "robot" }],
  })
  world.request("GET", pods, undefined, undefined, { "impersonate-user": "system:serviceaccount:ci:robot" })
  expect(latestStages(world)).toMatchObject({
    authorization: [
      "refused",
      "No RoleBinding in default and no ClusterRoleBinding lets system:serviceaccount:ci:robot list pods.",
      "RoleBinding read grants this to ServiceAccount default/robot, which is a different subject.",
    ],
    storage: ["unreached"],
  })
})

test("validation and admission are told apart", () => {
  const world = new ApiWorld()
  world.account()
  const labels = { "pod-security.kubernetes.io/enforce": "baseline" }
  world.object("PATCH", "/api/v1/namespaces/default", { metadata: { labels } }, "application/merge-patch+json")
  const spec = { hostPID: true, containers: [{ name: "a", image: "nginx" }] }
  world.request("POST", pods, { metadata: { name: "Bad_Name" }, spec })
  expect(latestStages(world)).toMatchObject({
    validation: ["refused", expect.stringContaining("metadata.name")],
    "validating-admission": ["unreached"],
  })
  world.request("POST", pods, { metadata: { name: "a" }, spec })
  expect(latestStages(world)).toMatchObject({
    "mutating-admission": ["passed", expect.stringMatching(/^ServiceAccount, .* changed the object\.$/)],
    validation: ["passed"],
    "validating-admission": ["refused", expect.stringMatching(/^PodSecurity refused it: .*hostPID=true/)],
  })
})
