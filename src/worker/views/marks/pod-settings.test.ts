import { describe, expect, test } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { base64 } from "../../../core/base/base64.ts"
import { Table } from "../../../core/base/table.ts"
import type { Host } from "../../../core/sim/host.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import { layerOf } from "../../../machine/containers/files/disk-layout.ts"
import { removed } from "../../../machine/containers/files/tree.ts"
import type { ObjectTracker } from "../object-changes.ts"
import { abbreviated, type RunningContainer } from "./containers.ts"
import { configMapSummary, podSettings } from "./pod-settings.ts"
import { podStorage } from "./pod-storage.ts"
import { rejectionsByNode, type WaitingPod } from "./rejections.ts"

const podWith = (volumes = "") =>
  yamlObject(`metadata: {name: web, namespace: shop}, spec: {volumes: [${volumes}]}`) as Pod
const running = (spec: string, more: object) =>
  ({ id: "c", spec: yamlObject(spec), env: {}, mounts: [], ...more }) as unknown as RunningContainer
const configMap = (data: string) => yamlObject(`kind: ConfigMap, data: {${data}}`) as ApiObject

describe("a running container's settings", () => {
  const all = new Map([
    ["configmaps/shop/one", configMap("A: new")],
    ["configmaps/shop/four", configMap("A: a, B: b, C: c, D: d")],
    ["secrets/shop/one", yamlObject(`kind: Secret, data: {A: "${base64("hush")}"}`)],
  ])
  const sources = { host: {} as Host, objects: { all } as unknown as ObjectTracker }

  /** An outdated one ends with "!". */
  const textsOf = (container: RunningContainer, pod = podWith()) =>
    podSettings(pod, [container, container], sources, "all")?.shown.map(
      ({ name, content, isOutdated }) =>
        `${name}=${content.type === "text" ? content.text : `(${content.type})`}${isOutdated ? "!" : ""}`,
    )
  const fromOne = "envFrom: [{configMapRef: {name: one}}]"
  const keyOf = (reference: string) => `env: [{name: A, valueFrom: {configMapKeyRef: {${reference}}}}]`

  test.each([
    [fromOne, { A: "new" }, ["A=new"]],
    [fromOne, { A: "old" }, ["A=old!"]],
    [fromOne, {}, ["A=(absent)!"]],
    ["envFrom: [{prefix: P_, configMapRef: {name: one}}]", { P_A: "new" }, ["P_A=new"]],
    [`${fromOne}, env: [{name: A, value: own}]`, { A: "own" }, undefined],
    [`${fromOne}, ${keyOf("name: four, key: B")}`, { A: "b" }, ["A=b"]],
    [`${fromOne}, ${keyOf("name: four, key: X, optional: true")}`, { A: "new" }, ["A=new"]],
    [keyOf("name: gone, key: A"), { A: "old" }, ["A=old!"]],
    [keyOf("name: gone, key: A, optional: true"), {}, undefined],
    ["envFrom: [{secretRef: {name: one}}]", { A: "hush" }, ["A=(secret)"]],
    ["envFrom: [{secretRef: {name: one}}, {configMapRef: {name: one}}]", { A: "hush" }, ["A=(secret)!"]],
    ["envFrom: [{secretRef: {name: one}}, {configMapRef: {name: one}}]", { A: "new" }, ["A=new"]],
  ])("with %s and the variables %j", (spec, env, expected) => expect(textsOf(running(spec, { env }))).toEqual(expected))

  test.each([
    ["configMap: {name: one}", "", { A: { text: "old" } }, ["/c/A=old!"]],
    ["configMap: {name: four, items: [{key: B, path: x/b}]}", "", { "x/b": { text: "b" } }, ["/c/x/b=b"]],
    ["configMap: {name: four}", "subPath: C", { "": { text: "c" } }, ["/c=c"]],
    [
      "projected: {sources: [{secret: {name: one}}, {configMap: {name: one}}]}",
      "",
      { A: { text: "hush" } },
      ["/c/A=(secret)!"],
    ],
    ["configMap: {name: one}", "subPathExpr: x", { A: { text: "old" } }, undefined],
  ])("with a volume that has %s, mounted with %j", (volume, mount, files, expected) => {
    const container = running(`volumeMounts: [{name: v, mountPath: /c/, ${mount}}]`, {
      mounts: [{ type: "files", path: "/c", files }],
    })
    expect(textsOf(container, podWith(`{name: v, ${volume}}`))).toEqual(expected)
  })

  test("are three at most, and the outdated come first", () => {
    const container = running("envFrom: [{configMapRef: {name: four}}]", { env: { A: "a", B: "b", C: "c", D: "old" } })
    expect(textsOf(container)).toEqual(["D=old!", "A=a", "B=b"])
    expect(
      (["all", "faults"] as const).map((scope) => podSettings(podWith(), [container], sources, scope)),
    ).toMatchObject([{ omitted: 1 }, { shown: [{ name: "D" }], omitted: 0 }])
  })
})

test("a card has the start of a value, and of a ConfigMap", () => {
  expect(["a".repeat(40), "a".repeat(41), " a \nb", "a\n"].map(abbreviated)).toEqual([
    "a".repeat(40),
    `${"a".repeat(40)}…`,
    "a…",
    "a",
  ])
  expect(["a: x, b: z", "a: x, b: z, c: z"].map((data) => configMapSummary(configMap(data)))).toEqual([
    "a: x · b: z",
    "a: x · b: z · …",
  ])
})

test("storage lists two mounted volumes that hold data, and the files that were written", () => {
  const files = {
    "/d/a": "",
    "/d/gone": removed,
    "/d2/b": "",
    [`${layerOf("c")}/var/run/pid`]: "",
    [`${layerOf("c")}/note`]: "",
  }
  const host = { disk: { view: new Table<string, unknown>(Object.entries(files)) } } as unknown as Host
  const container = running(
    `volumeMounts: [${["m", "a", "b", "c"].map((name) => `{name: ${name}, mountPath: /d}`).join()}]`,
    { mounts: [{ type: "disk", path: "/d", from: "/d" }] },
  )
  const pod = podWith(
    "{name: unused, emptyDir: {}}, {name: m, configMap: {}}, {name: a, persistentVolumeClaim: {claimName: data}}, {name: b, hostPath: {}}, {name: c, emptyDir: {}}",
  )
  expect(podStorage(pod, [container], host)).toEqual({
    shown: [
      { type: "claim", name: "data", files: { shown: ["a"], omitted: 0 } },
      { type: "hostPath", name: "b" },
      { type: "layer", name: "", files: { shown: ["/note"], omitted: 0 } },
    ],
    omitted: 1,
  })
  expect(podStorage(pod, [], host)).toBeUndefined()
})

describe("a node's rejections", () => {
  function rejectionsOf(...decisions: readonly (readonly [workload: string, reason: string, chosen?: string])[]) {
    const byPod = new Map(
      decisions.map(([, reason, node = ""], i) => [`${i}`, { node, rejections: { a: { reasons: [reason] } } }]),
    )
    const actors = [{ program: "kube-scheduler", state: { decisions: { byPod, order: byPod } } }]
    const waiting = decisions.map(([name], i) => ({
      card: { workload: `deployments/shop/${name}` },
      pod: { metadata: { uid: `${i}` } },
    }))
    return rejectionsByNode({ hosts: [{ actors }] } as unknown as Kernel, waiting as WaitingPod[]).get("a")
  }

  test.each([
    ["Insufficient memory", "memory"],
    ["Too many pods", "pods"],
    ["node(s) were unschedulable", "cordoned"],
    ["node(s) didn't match PersistentVolume's node affinity", "volumeElsewhere"],
    ["node(s) didn't match Pod's node affinity/selector", "labels"],
    ["node(s) didn't match pod anti-affinity rules", "antiAffinity"],
    ["node(s) didn't match pod affinity rules", "affinity"],
    ["node(s) didn't match pod topology spread constraints (missing required label)", "topologyLabel"],
    ["node(s) didn't match pod topology spread constraints", "spread"],
    ["node(s) didn't have free ports for the requested pod ports", "port"],
    ["node(s) exceed max volume count", "volumeCount"],
  ])("name the scheduler's reason: %s", (message, say) => {
    expect(rejectionsOf(["web", message])).toEqual([{ workloads: ["web"], reasons: [{ say }] }])
  })

  test("are grouped by their reasons, without Pods that have found a node", () => {
    const cpu = "Insufficient cpu"
    expect(
      rejectionsOf(["web", cpu], ["web", cpu], ["db", cpu], ["placed", cpu, "b"], ["job", "node(s) had no GPU"]),
    ).toEqual([
      { workloads: ["web", "db"], reasons: [{ say: "cpu" }] },
      { workloads: ["job"], reasons: [{ say: "other", text: "had no GPU" }] },
    ])
  })
})
