import { expect, test } from "vitest"
import { boot } from "../../world/cluster/headless-cluster.ts"
import { terminalAt } from "../../world/cluster/hosts.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { completeAt } from "./completion.ts"

const topology = { ...defaultTopology, profile: 4, zones: 1, nodes: 1, examHosts: true }
const { kernel } = boot(topology)
const remote = { directory: "/etc", home: "/home/learner" }

test.each([
  ["base", "ssh", ["ssh"]],
  ["base", "kubect", []],
  ["base", "etcdc", []],
  ["base", "kubectl des", []],
  ["client", "kubectl des", ["describe"]],
  ["node-1", "kubectl des", ["describe"]],
  ["node-1", "sudo systemc", ["systemctl"]],
  ["node-1", "cat passw", ["passwd"]],
  ["node-1", "cat ~/.kube/c", ["~/.kube/config"]],
])("on an exam's host %s, %j completes to %j", (host, line, texts) => {
  const request = { line, cursor: line.length, shell: "a", remote }
  const { candidates } = completeAt(kernel, terminalAt(host, kernel.hosts, topology), request as never)
  expect(candidates.map(({ text }) => text)).toEqual(texts)
})
