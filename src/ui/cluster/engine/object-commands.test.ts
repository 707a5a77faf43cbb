import { expect, test } from "vitest"
import type { KindFacts } from "../../../worker/protocol/protocol.ts"
import { commandsOf, describeLine, type Commandable } from "./object-commands.ts"

const facts = (kind: string, group: string, can: Partial<KindFacts> = {}): KindFacts => ({
  kind,
  group,
  version: "v1",
  plural: `${kind.toLowerCase()}s`,
  namespaced: true,
  shortNames: [],
  scalable: false,
  restartable: false,
  simulated: true,
  what: kind,
  ...can,
})
const kinds = [
  facts("Pod", ""),
  facts("Deployment", "apps", { scalable: true, restartable: true }),
  facts("DaemonSet", "apps", { restartable: true }),
  facts("StatefulSet", "apps", { restartable: true, simulated: false }),
  facts("Node", "", { namespaced: false }),
]
const object = (kind: string, apiVersion: string, more: Partial<Commandable> = {}): Commandable => ({
  kind,
  apiVersion,
  namespace: "default",
  name: "web",
  ...more,
})
const commandLines = (of: Commandable): string[] =>
  commandsOf(of, kinds).map(({ id, line, destructive }) => `${id}${destructive ? "!" : ""}: ${line}`)

test("a Deployment can be scaled, restarted and rolled back, each with a kubectl command", () => {
  expect(commandLines(object("Deployment", "apps/v1", { replicas: 3, revision: 2 }))).toEqual([
    "edit: kubectl edit deployment/web",
    "scale-up: kubectl scale deployment/web --replicas=4",
    "scale-down: kubectl scale deployment/web --replicas=2",
    "restart: kubectl rollout restart deployment/web",
    "undo: kubectl rollout undo deployment/web",
    "delete!: kubectl delete deployment/web",
  ])
})

test("offers no rollback at the first revision, and no rollout commands for an unsimulated kind", () => {
  expect(commandLines(object("Deployment", "apps/v1", { revision: 1 }))).not.toContainEqual(
    expect.stringContaining("undo"),
  )
  expect(commandLines(object("DaemonSet", "apps/v1"))).toEqual([
    "edit: kubectl edit daemonset/web",
    "restart: kubectl rollout restart daemonset/web",
    "delete!: kubectl delete daemonset/web",
  ])
  expect(commandLines(object("StatefulSet", "apps/v1", { revision: 2 }))).not.toContainEqual(
    expect.stringContaining("rollout"),
  )
})

test("offers no scale-down at zero replicas, and no scaling without a replica count or a scalable kind", () => {
  expect(commandLines(object("Deployment", "apps/v1", { replicas: 0 }))).not.toContainEqual(
    expect.stringContaining("scale-down"),
  )
  expect(commandLines(object("Deployment", "apps/v1"))).not.toContainEqual(expect.stringContaining("scale"))
  expect(commandLines(object("DaemonSet", "apps/v1", { replicas: 3 }))).not.toContainEqual(
    expect.stringContaining("scale"),
  )
})

test("adds -n for any namespace but the default", () => {
  expect(commandLines(object("Pod", "v1", { namespace: "shop" }))).toEqual([
    "edit: kubectl edit pod/web -n shop",
    "delete!: kubectl delete pod/web -n shop",
  ])
  expect(describeLine(object("Pod", "v1"))).toBe("kubectl describe pod/web")
})

test("offers cordon for a schedulable Node, and uncordon for a cordoned one", () => {
  const node = object("Node", "v1", { namespace: "", name: "node-1" })
  expect(commandLines(node)).toContain("cordon: kubectl cordon node-1")
  expect(commandLines({ ...node, unschedulable: true })).toContain("uncordon: kubectl uncordon node-1")
})

test("adds the API group where a kind's name is ambiguous", () => {
  expect(describeLine(object("Event", "events.k8s.io/v1"))).toBe("kubectl describe event.events.k8s.io/web")
  expect(describeLine(object("Service", "serving.knative.dev/v1"))).toBe(
    "kubectl describe service.serving.knative.dev/web",
  )
})
