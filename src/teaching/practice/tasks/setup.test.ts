import { expect, test } from "vitest"
import { hasExamHosts } from "../editions.ts"
import { contextRemovalOf, inNamespace } from "./setup.ts"

const task = { namespace: "shop" } as never

test("exam hosts begin with the third edition", () => {
  expect([1, 2, 3].map(hasExamHosts)).toEqual([false, false, true])
})

test("before exam hosts, a solution switches to the task's context", () => {
  expect(inNamespace(task, [{ line: "ls" }], 2)).toEqual([{ line: "kubectl config use-context shop" }, { line: "ls" }])
})

test("on exam hosts, it sets the namespace only if the client runs kubectl or Helm", () => {
  const [local, onNode, helm] = [{ line: "ls" }, { line: "kubectl get pods", node: "node-1" }, { line: "helm list" }]
  const selection = { line: "kubectl config set-context --current --namespace=shop" }
  expect(inNamespace(task, [local, onNode], 3)).toEqual([local, onNode])
  expect(inNamespace(task, [local, helm], 3)).toEqual([selection, local, helm])
  expect(contextRemovalOf([task])).toEqual(["kubectl config delete-context shop"])
})
