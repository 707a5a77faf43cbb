import { expect, test } from "vitest"
import { lastAppliedAnnotation } from "../../commands/kubectl/last-applied.ts"
import { objectWith } from "../../dev/testing/stored-cluster.ts"
import {
  describe,
  fact,
  fieldOf,
  kubectl,
  listed,
  namesakeEvidence,
  ownLabels,
  requestCard,
} from "../diagnosis/evidence.ts"
import { words } from "../diagnosis/phrases.ts"
import { endOf, focusOf, leadingTrack, type Gate, type GateState, type Track } from "./contract.ts"
import { lessonPath } from "./lesson-path.ts"
import { leastAdvanced } from "./tracks.ts"

/** Its gates are named by their index. */
const track = (...states: (GateState | "suspect")[]): Track => ({
  id: states.join(),
  subject: "lesson",
  label: "",
  gates: states.map((state, i): Gate => ({
    name: `lesson:${i}`,
    sentences: [],
    ...(state === "suspect" ? { state: "passed", isSuspect: true } : { state }),
  })),
})

test.each([
  [track("suspect", "assumed", "waiting", "stopped"), "lesson:2", "lesson:2"],
  [track("assumed", "suspect", "passed"), undefined, "lesson:1"],
  [track("passed", "assumed", "passed"), undefined, "lesson:1"],
  [track("passed", "passed"), undefined, "lesson:1"],
])("a track opens on its end, or else on what is in doubt: %#", (each, end, focus) => {
  expect([endOf(each)?.name, focusOf(each)?.name]).toEqual([end, focus])
})

test("a track that has stopped comes before one that waits, and four are kept", () => {
  const [passed, waiting, stopped] = [track("passed"), track("waiting"), track("stopped")]
  const paths = [
    [passed, waiting, stopped],
    [passed, waiting],
    [passed, track("assumed")],
  ]
  expect(paths.map((tracks) => leadingTrack({ tracks }))).toEqual([stopped, waiting, passed])
  expect(leastAdvanced([passed, passed, waiting, passed, stopped])).toEqual([stopped, waiting, passed, passed])
})

test("a lesson's path ends at its first row that is false or has a sentence", () => {
  const gatesOf = (result: string | boolean) =>
    lessonPath([
      ["A", true],
      ["B", result],
      ["C", true],
    ]).tracks[0]?.gates
  expect(gatesOf("")?.map(({ state }) => state)).toEqual(["passed", "passed", "passed"])
  expect(gatesOf(false)?.[1]?.sentences).toEqual([words("lesson-stopped", { gate: "B" })])
  expect(gatesOf("No.")?.slice(1)).toEqual([
    { name: "lesson:B", state: "stopped", sentences: ["No."] },
    { name: "lesson:C", state: "unreached", sentences: [] },
  ])
})

test("a fact's value is never empty, and a long one keeps its start and its end", () => {
  const values = [0, false, " ", undefined, "a".repeat(240), "a".repeat(100) + "b".repeat(160)]
  expect(values.map((value) => fact("", value).value)).toEqual([
    "0",
    "false",
    words("not-set"),
    words("not-set"),
    "a".repeat(240),
    `${"a".repeat(80)} … ${"b".repeat(160)}`,
  ])
})

test("a list has six values, and never leaves out the one that was meant", () => {
  expect([listed([]), listed([1, 2, 2, 3, 4, 5, 6], "6")]).toEqual([words("none"), "1, 2, 3, 4, 5, 6"])
  for (const requested of ["backend", "backned"])
    expect(listed([1, 2, 3, 4, 5, 6, "backend"], requested)).toBe("backend, 1, 2, 3, 4, 5, …")
})

test("labels that Kubernetes adds are left out", () => {
  const added = [
    "pod-template-hash",
    "controller-uid",
    "topology.kubernetes.io/zone",
    "statefulset.kubernetes.io/pod-name",
  ]
  expect(ownLabels({ app: "web", ...Object.fromEntries(added.map((key) => [key, "x"])) })).toEqual(["app=web"])
})

test("a field has the manifest that was applied, unless that is a Secret's", () => {
  const fieldIn = (kind: string) =>
    fieldOf(objectWith(kind, { annotations: { [lastAppliedAnnotation]: "{}" } }), "data")
  expect(fieldIn("ConfigMap")).toEqual({
    kind: "ConfigMap",
    name: "web",
    namespace: "shop",
    path: "data",
    applied: "{}",
  })
  expect(fieldIn("Secret").applied).toBeUndefined()
})

test("a command names its namespace, unless that is the default", () => {
  expect([kubectl("get pods", "default"), describe(objectWith("Pod"))]).toEqual([
    "kubectl get pods",
    "kubectl describe pod web -n shop",
  ])
})

test("a namesake is evidence only in another namespace", () => {
  const evidenceFor = (namespace: string, name: string) =>
    namesakeEvidence(requestCard, namespace, name, [objectWith("Service")])
  expect([evidenceFor("shop", "web"), evidenceFor("blog", "db")]).toEqual([undefined, undefined])
  expect(evidenceFor("blog", "web")?.rows).toMatchObject([
    { isWrong: false },
    { left: { value: "blog" }, right: { value: "shop" }, isWrong: true },
  ])
})
