import { expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { translateMessage, type Text } from "../../../messages/format.ts"
import type { SavedCluster } from "./cluster-store.ts"
import { clusterName } from "./label.ts"

openCatalogue()
const line = { type: "terminal/line", line: "kubectl get pods" }
const drill = { type: "play/start", script: { title: "Quiz" } }

test.each([
  ["Quiz ({{a}} <b>)", [line, { ...drill, student: "{{a}} <b>" }]],
  ["Quiz", [drill, line]],
  ["Sandbox: kubectl get pods", [{ type: "host/crash" }, line]],
  ["Sandbox: shop", [{ ...line, stdin: "kind: Pod\nmetadata:\n  name: shop\n" }]],
  [`Sandbox: ${"x".repeat(59)}…`, [{ ...line, line: "x".repeat(61) }]],
  ["Sandbox", [null]],
])("names a cluster %s", (name, bodies) => {
  const cluster = { saved: { branches: [{ inputs: bodies.map((body) => ({ body })) }] } } as unknown as SavedCluster
  expect(clusterName(translateMessage as Text, cluster)).toBe(name)
})
