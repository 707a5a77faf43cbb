// What a card says, from hand-built objects.
import { describe, expect, test } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import type { GraphObject, HeldImage } from "../../protocol/diagram.ts"
import { selectorOf, withBuilds, withMovedTags } from "./desired-state.ts"
import { fieldsText } from "./fields-text.ts"
import { horizontalPodAutoscaler } from "./kinds/horizontal-pod-autoscaler.ts"
import { persistentVolumeClaim } from "./kinds/persistent-volume.ts"
import type { ObjectIndex } from "./object-index.ts"
import { placementRule } from "./placement-rule.ts"

const object = (...parts: string[]) => yamlObject("metadata: {name: web, namespace: shop}", ...parts)
const indexWith = (objects: Record<string, JsonObject> = {}, pods: readonly JsonObject[] = [], ownerKind = "") =>
  ({
    all: new Map(Object.entries(objects)),
    podsIn: () => pods,
    ownedBy: () => [],
    owner: () => ({ kind: ownerKind }),
  }) as unknown as ObjectIndex

describe("an autoscaler", () => {
  const cardOf = (...parts: string[]) =>
    horizontalPodAutoscaler.describe(
      object("spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 5}", ...parts) as never,
      indexWith(),
      {} as never,
    )

  test("shows the metric that asks for the most replicas", () => {
    const metrics = (field: string, cpu: number, memory: number) =>
      Object.entries({ cpu, memory })
        .map(([name, value]) => `{resource: {name: ${name}, ${field}: {averageUtilization: ${value}}}}`)
        .join()
    const targets = `spec: {metrics: [{pods: {}}, ${metrics("target", 80, 40)}]}`
    expect(cardOf(targets, `status: {currentMetrics: [${metrics("current", 90, 60)}]}`)).toMatchObject({
      load: { resource: "memory", percent: 60, target: 40 },
      status: { about: { min: 1, max: 5 } },
      references: [{ key: "deployments/shop/web", type: "scales" }],
    })
  })

  test.each([
    [2, '{status: "True", reason: ScaleDownStabilized}', { say: "holdsScaleDown" }],
    [1, '{status: "True", reason: ScaleDownStabilized}', undefined],
    [5, '{status: "True", reason: TooManyReplicas}', { say: "atMaximum" }],
    [5, '{status: "False", reason: TooManyReplicas}', undefined],
    [5, '{type: ScalingActive, status: "False", message: off}, {status: "True", reason: TooManyReplicas}', undefined],
  ])("that wants %i replicas says what holds it back: %s", (replicas, conditions, detail) => {
    expect(cardOf(`status: {desiredReplicas: ${replicas}, conditions: [${conditions}]}`)?.detail).toEqual(detail)
  })
})

const user = object("spec: {volumes: [{persistentVolumeClaim: {claimName: web}}]}")

test.each([
  ["status: {phase: Pending}", [], "", "starting", { say: "awaitsConsumer", about: { size: "1Gi" } }],
  [
    "status: {phase: Pending}, metadata: {annotations: {volume.kubernetes.io/selected-node: a}}",
    [],
    "",
    "starting",
    "1Gi",
  ],
  [
    "status: {phase: Bound, capacity: {storage: 2Gi}}",
    [user],
    "StatefulSet",
    "ready",
    { say: "claimOf", about: { size: "2Gi", pod: "web" } },
  ],
  ["status: {phase: Bound}", [user, user], "StatefulSet", "ready", "1Gi"],
  ["status: {phase: Lost}", [user], "ReplicaSet", "failed", "1Gi"],
])("a claim with %s", (status, pods, ownerKind, look, detail) => {
  const claim = object("spec: {storageClassName: a, resources: {requests: {storage: 1Gi}}}", status)
  const index = indexWith({ "storageclasses/a": { volumeBindingMode: "WaitForFirstConsumer" } }, pods, ownerKind)
  expect(persistentVolumeClaim.describe(claim as never, index, {} as never)).toMatchObject({ look, detail })
})

const required = "requiredDuringSchedulingIgnoredDuringExecution"
const inZone = "{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}"

test.each([
  [
    "topologySpreadConstraints: [{topologyKey: a}, {topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}]",
    { say: "spreadsOver", about: { key: "…/hostname" } },
  ],
  [
    `affinity: {podAffinity: {${required}: [{topologyKey: a}, {topologyKey: b, labelSelector: {matchLabels: {app: db}}}]}}`,
    { say: "runsNear", about: { key: "b", pods: "app=db" } },
  ],
  [
    `affinity: {podAntiAffinity: {${required}: [{topologyKey: a, labelSelector: {}}]}}`,
    { say: "runsApartFromAny", about: { key: "a" } },
  ],
  [
    `affinity: {nodeAffinity: {${required}: {nodeSelectorTerms: [${inZone}]}}}`,
    { say: "needsNode", about: { labels: "…/zone in (a)" } },
  ],
  [`affinity: {nodeAffinity: {${required}: {nodeSelectorTerms: [${inZone}, ${inZone}]}}}`, undefined],
])("a Pod states the first rule that the scheduler must obey: %#", (spec, fact) => {
  expect(placementRule(object(`spec: {${spec}}`) as Pod)).toEqual(fact)
})

describe("a Pod's version", () => {
  const card = (workload: string, digests: string, detail?: string) =>
    ({ key: "pod", workload, version: "1", facts: { digests }, detail }) as GraphObject

  test("has a digest only if its workload runs another build of that tag", () => {
    const cards = [card("web", "aaaa1"), card("web", "bbbb1"), card("db", "cccc1"), card("db", "cccc1")]
    expect(withBuilds(cards).map(({ version }) => version)).toEqual(["1@aaaa", "1@bbbb", "1", "1"])
    expect(withBuilds(cards).map(({ versionIndex = 0 }) => versionIndex)).toEqual([0, 1, 0, 0])
  })

  test("is said to have moved if the registry has another image, and there is no other note", () => {
    const index = indexWith({ pod: object('spec: {containers: [{image: "web:1"}]}') })
    const cards = [card("web", "old"), card("web", "new"), card("web", "old", "Other")]
    const moved = withMovedTags(cards, index, [{ fullName: "web:1", digest: "new" } as HeldImage])
    expect(moved.map(({ detail }) => detail)).toEqual([{ say: "tagMoved" }, undefined, "Other"])
  })
})

test("a selector is shown as its author wrote it, or not at all", () => {
  const selectors = ["matchLabels: {app: web, pod-template-hash: a}", "matchLabels: {a: b}, matchExpressions: [{}]", ""]
  expect(selectors.map((each) => selectorOf(object(`spec: {selector: {${each}}}`) as ApiObject))).toEqual([
    "app=web",
    undefined,
    undefined,
  ])
})

test("a mapping is cut to four short fields, and can hide credentials", () => {
  expect(fieldsText({ a: 1, list: [1], b: { c: false, d: null }, e: "x".repeat(37), f: "x".repeat(38) })).toBe(
    `a: 1 · b.c: false · e: ${"x".repeat(37)} · f: ${"x".repeat(36)}…`,
  )
  const values = { db: { password: "x" }, apiKey: 1, useToken: true, key: "k", more: 1 }
  expect(fieldsText(values, { masksCredentials: true })).toBe(
    "db.password: *** · apiKey: *** · useToken: true · key: k · …",
  )
  expect(fieldsText(values.db)).toBe("password: x")
})
