import { expect, it } from "vitest"
import { runCase } from "../../dev/testing/case-runner.ts"
import { whyTooManyPods } from "./pod-limit.ts"

it("warns immediately about more replicas than the cluster can hold @medium", () => {
  const session = `
$ kubectl create deployment web --image=nginx --replicas=0
reject Warning
$ kubectl scale deployment web --replicas=100000; kubectl delete deployment web
expect Warning: spec.replicas: not simulated: this cluster holds at most 2060 Pods
`
  expect(runCase(session)).toEqual([])
})

function refusal(count: number, namespace: string) {
  const flow = whyTooManyPods(
    { resource: { name: { group: "", resource: "pods" }, kind: { schema: "v1/Pod" } } } as never,
    { metadata: { name: "web", namespace } } as never,
  )
  const requested = flow.next()
  return requested.done ? requested.value : flow.next({ count, max: 2_060 }).value
}

it("refuses Pods beyond the limit, except system Pods", () => {
  expect(refusal(2_059, "default")).toBeUndefined()
  expect(refusal(2_060, "default")).toMatchObject({ code: 403, message: expect.stringContaining("not simulated") })
  expect(refusal(2_060, "kube-system")).toBeUndefined()
})
