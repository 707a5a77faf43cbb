// A task that asks for several things gives points for the first of them.
import { expect, test } from "vitest"
import { shareForFirstCommands } from "../../src/cli/tasks/audit.ts"
import { loadBank } from "../../src/cli/tasks/bank.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import { generateTaskSet } from "../../src/teaching/practice/tasks/generate.ts"
import { seed } from "../../src/tooling/test-tiers.ts"

const bank = loadBank()
const setOf = (id: string) => generateTaskSet(bank, { kind: "practice", ids: [id], edition, seed })

function expectSomePoints(id: string): void {
  const share = shareForFirstCommands(setOf(id), 1)
  expect(share).toBeGreaterThan(0)
  expect(share).toBeLessThan(1 / 2)
}

test.each(["rbac-role", "statefulset", "volume-claim"])("the first command of %s @medium", expectSomePoints)

test.each([
  "api-ingress-version",
  "autoscaler",
  "configmap-immutable",
  "encryption-lost-key",
  "encryption-no-effect",
  "encryption-rotate",
  "kubeadm-remove-node",
  "kustomize-generator",
  "seccomp-default",
  "taint-toleration",
  "user-revoke-access",
])("the first command of %s @slow", expectSomePoints)

test.each(["control-plane-no-new-pods", "node-name-lookups"])("%s names the host on which it is repaired", (id) => {
  const { host, solution } = setOf(id).tasks[0]!.fields
  expect(host).toBe(solution[0]?.node)
})
