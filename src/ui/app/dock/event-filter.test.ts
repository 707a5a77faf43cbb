import { expect, test } from "vitest"
import { isShown } from "./event-filter.ts"

test.each([
  ["pods/kube-system/coredns", "normal", false],
  ["pods/kube-system/coredns", "learner", true],
  ["pods/default/kube-system", "normal", true],
  ["nodes/kube-system", "warning", true],
  ["leases/kube-system/kube-scheduler", "normal", true],
] as const)("with kube-system hidden, %s (%s) is shown: %s", (subject, tone, shown) => {
  expect(isShown({ subject, tone }, ["kube-system"])).toBe(shown)
})
