import { expect, test } from "vitest"
import { boot } from "../cluster/headless-cluster.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { proposedChanges } from "./proposal.ts"

const apply = (kind: string, rest: string) =>
  `echo '{"apiVersion": "v1", "kind": "${kind}", "metadata": {"name": "a"}, ${rest}}' | kubectl apply -f -`

const before = boot({ ...defaultTopology, nodes: 1 })
before.command(`${apply("ConfigMap", '"data": {"color": "red"}')}; sleep 10`)

function proposedBy(line: string) {
  const after = before.fork()
  expect(after.enter(`sleep 1; ${line}`)).toBe("")
  const changes = proposedChanges(before.kernel, after.kernel)
  return {
    kinds: changes.map((change) => (change.type === "object" ? change.kind : change.type)),
    text: JSON.stringify(changes),
  }
}

test("an applied manifest is proposed without its defaults, and without other changes", () => {
  const { kinds, text } = proposedBy(
    `${apply("Service", '"spec": {"ports": [{"port": 8123}]}')}; kubectl create configmap b`,
  )
  expect(kinds).toEqual(["Service"])
  expect(["8123", "clusterIP", "TCP"].filter((word) => text.includes(word))).toEqual(["8123"])
})

test("without an applied manifest, the changed fields are proposed", () => {
  const { kinds, text } = proposedBy("kubectl patch configmap a -p 'data: {color: blue}'")
  expect([kinds, text]).toEqual([["ConfigMap"], expect.stringContaining("data.color")])
})

test("an applied Secret's values are not shown", () => {
  const { kinds, text } = proposedBy(apply("Secret", '"stringData": {"password": "hunter2"}'))
  expect([kinds, text]).toEqual([["Secret"], expect.not.stringContaining("hunter2")])
})
