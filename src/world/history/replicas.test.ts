import { expect, test } from "vitest"
import { replacePodWords, ReplicaPairs, type Replica } from "./replicas.ts"

const replica = (name: string, node: string, generation = 0): Replica => ({
  name,
  uid: name,
  node,
  generation,
  group: "deployments/default/web",
  ip: "",
  image: "",
  template: "",
  createdAt: 0,
  isTerminating: false,
})

test("pairs a Pod with one of its revision on its node, and keeps that pair", () => {
  const pairs = new ReplicaPairs()
  const others = [replica("web-bbbbb", "a", 1), replica("web-ccccc", "b"), replica("web-ddddd", "a")]
  const names = ["web-xxxxx", "web-zzzzz", "web-xxxxx"].map(
    (name) => pairs.counterpartOf(replica(name, "a"), others)?.name,
  )
  expect(names).toEqual(["web-ddddd", "web-ccccc", "web-ddddd"])
  expect(pairs.counterpartOf(replica("web-xxxxx", "a"), others.slice(0, 2))).toBeUndefined()
})

test("finds Pods in a fault's target and in a command, but not in its id", () => {
  const fault = { target: { names: ["web-5d7f-x2k4z", "db-0"] } }
  expect(replacePodWords({ type: "play/fault", fault }, () => "X")).toMatchObject({
    fault: { target: { names: ["X", "db-0"] } },
  })
  const line = "kubectl exec pod/web-5d7f-x2k4z -- curl 10.244.1.2:80"
  expect(replacePodWords({ type: "terminal/line", run: "a-x2k4z", line }, () => "X")).toMatchObject({
    run: "a-x2k4z",
    line: "kubectl exec pod/X -- curl X:80",
  })
})
