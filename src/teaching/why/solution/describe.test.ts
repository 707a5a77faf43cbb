import { describe, expect, test } from "vitest"
import { base64 } from "../../../core/base/base64.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import { changesIn } from "./changes.ts"
import { argumentChanges, missingFlags, redirectChanges, stepsOf } from "./commands.ts"
import type { Comparison } from "./comparison.ts"
import { describeMistake, describeTypo } from "./describe.ts"
import { briefPlaceOf, ownerOf, placeOf, twoPlaces } from "./places.ts"
import type { FileSubject, Subject } from "./subjects.ts"

const keyAndValue = ({ say, about }: Comparison["correction"][number]) =>
  [say.replace("solution/", ""), about["value"] ?? about["flag"] ?? about["commands"] ?? about["command"]]
    .filter(Boolean)
    .join(" ")

/** The mistake that is named, and then what is offered. */
const textsOf = ({ mistake, correction }: Comparison) => [
  mistake && keyAndValue(mistake.reason),
  ...correction.map(keyAndValue),
]

const pod = (spec: string | undefined) =>
  spec === undefined ? undefined : yamlObject(`kind: Pod, metadata: {name: web, namespace: shop}, spec: {${spec}}`)
const subjectOf = (own?: JsonObject, model?: JsonObject, opening?: JsonObject): Subject => ({
  type: "object",
  key: "pods/shop/web",
  opening,
  own,
  model,
})
const file = (machine: string, path: string, own = "", model = ""): FileSubject => ({
  type: "file",
  key: "",
  machine,
  path,
  opening: undefined,
  own,
  model,
})

function compared(subject: Subject, given = "") {
  return describeMistake({ type: "changes", changes: changesIn(subject), subjects: [subject] }, given)
}

describe("a field", () => {
  test.each([
    ["hostname: backned", "hostname: backend", "", ["misspelt `backned`", "expected `backend`"]],
    ["hostname: a", "hostname: backend", "", ["value `a`", "expected `backend`"]],
    ['priority: "80"', "priority: 80", "", ['value `"80"`', "expected 80"]],
    ["hostPID: true", "", "", ["extra `true`", "expected-none"]],
    [
      "hostname: run the program slowly today",
      "hostname: run the program fast today",
      "",
      ["part `slowly`", "expected `run the program fast today`"],
    ],
    ["hostname: run it", "hostname: run it --fast", "", ["incomplete", "expected `run it --fast`"]],
    ["hostname: run it", "hostname: run it --fast", "Add --fast.", ["no-part `--fast`", "expected `run it --fast`"]],
    [`hostname: ${"x ".repeat(31)}`, "hostname: a", "", ["somewhere", "expected `a`"]],
    ["hostname: a, subdomain: b", "hostname: one, subdomain: two", "", [undefined, "expected `one`", "expected `two`"]],
    [
      "hostname: a, subdomain: b",
      "hostname: one, subdomain: two",
      "Call it two.",
      ["value `b`", "expected `one`", "expected `two`"],
    ],
  ])("that is %s, and not %s, in the task %j", (own, model, given, expected) => {
    expect(textsOf(compared(subjectOf(pod(own), pod(model)), given))).toEqual(expected)
  })

  test.each([
    ["priority: 1", "priority: 2", "Set the priority.", "unchanged 1"],
    ["priority: 1", "priority: 2", "Fix it.", undefined],
    ["", "priority: 2", "Set the priority.", "unset"],
    [undefined, "", "Create Pod web.", "absent"],
    [undefined, "", "Create it.", undefined],
    ["", undefined, "Delete Pod web.", "not-deleted"],
  ])("that was left as %j, and not %j, is named only if the task names it: %s", (own, model, given, expected) => {
    expect(textsOf(compared(subjectOf(pod(own), pod(model), pod(own)), given))[0]).toBe(expected)
  })

  test("is blamed with its object, and without its Secret's encoding", () => {
    const secret = (value: string) => yamlObject(`kind: Secret, metadata: {name: db}, data: {a: "${base64(value)}"}`)
    const comparison = compared(subjectOf(secret("red"), secret("blue")))
    expect(textsOf(comparison)).toEqual(["value `red`", "expected `blue`"])
    expect(comparison.mistake?.claims).toEqual([{ type: "blame", object: "db", field: "data.a", value: "red" }])
  })
})

test("an object that the learner has deleted, or added, is named", () => {
  const subjects = [subjectOf(undefined, pod(""), pod("")), subjectOf(pod(""))]
  expect(subjects.map((subject) => textsOf(compared(subject))[0])).toEqual(["deleted", "extra-object"])
})

test.each([
  ["docker push shop:2", "docker push shop:1", ["argument `shop:2`", "expected-argument `shop:1`"]],
  ["git init reprots", "git init reports", ["misspelt-argument `reprots`", "expected-argument `reports`"]],
  [
    "helm install a b --version 2",
    "helm install a b --version 1",
    ["argument `--version 2`", "expected-argument `--version 1`"],
  ],
  ["helm install a b", "helm install a b --wait", ["no-flag `--wait`", "expected-argument `--wait`"]],
  ["helm install a b --atomic", "helm install a b", ["argument `--atomic`", "expected-without `--atomic`"]],
  ["kubectl logs web > out.txt", "kubectl logs web > log.txt", ["file `out.txt`", "expected-file `log.txt`"]],
])("the argument by which `%s` differs from `%s` is named", (own, line, expected) => {
  const changes =
    [redirectChanges, argumentChanges, missingFlags]
      .map((find) => find([own], [{ line }]))
      .find(({ length }) => length > 0) ?? []
  expect(textsOf(describeMistake({ type: "arguments", changes }, ""))).toEqual(expected)
})

test.each([
  [[], "", undefined],
  [[], "Run docker push shop.", "not-run `docker push shop`"],
  [["docker push shop"], "", "again `docker push`"],
])("a step is named if it was asked for, or must be repeated: %j %j", (entered, given, mistake) => {
  const steps = stepsOf([{ line: "docker push shop" }], entered)
  expect(textsOf(describeMistake({ type: "steps", steps }, given))).toEqual([
    mistake,
    "expected-steps `docker push shop`",
  ])
})

test("a machine's file needs a reboot, and anything else a restart", () => {
  const reasonFor = (subject: Subject) => describeMistake({ type: "restart", subjects: [subject] }, "").mistake?.reason
  expect(reasonFor(file("node-1", "/etc/a"))).toMatchObject({
    say: "solution/after-reboot",
    about: { machines: "`node-1`" },
  })
  expect(reasonFor(file("laptop", "/home/learner/a"))).toMatchObject({
    say: "solution/after-restart",
    about: { places: "`~/a`" },
  })
})

test("an answer's missing lines are only offered", () => {
  const comparison = describeMistake({ type: "answer", file: file("laptop", "/a", "x", "y") }, "")
  expect(textsOf(comparison)).toEqual(["missing-lines", "expected `y`"])
})

test("a typo that no copy has tried says so", () => {
  const comparison = describeTypo("docker push acme/stroefront", "Push acme/storefront.")
  expect([...textsOf(comparison!), comparison?.isUntried]).toEqual([
    "typo `acme/stroefront`",
    "spelling `acme/storefront`",
    true,
  ])
  expect(describeTypo("docker push acme/other", "Push acme/storefront.")).toBeUndefined()
})

describe("a place", () => {
  const subject = subjectOf(pod(""))
  const at = (path: string) => ({ subject, path })

  test("is named from its container or its Pod spec", () => {
    expect(placeOf(at("spec.initContainers[a].image"))).toBe("`image` of container `a` in Pod `web`")
    expect(placeOf(at("spec.template.spec.hostname"))).toBe("`hostname` of the Pod spec in Pod `web`")
    expect(briefPlaceOf(at("spec.volumes[a].name"))).toBe("`volumes.name` of Pod `web`")
    expect(ownerOf({ ...subject, hasNamesake: true } as Subject)).toBe("Pod `web` in the namespace `shop`")
    expect(ownerOf(file("node-1", "/etc/a"))).toBe("`/etc/a` on `node-1`")
  })

  test("differs from another of its object from their innermost parent on", () => {
    expect(twoPlaces(at("spec.jobTemplate.spec.template.spec.a"), at("spec.jobTemplate.spec.a"))).toEqual({
      other: "`spec.template.spec.a`",
      place: "`spec.a`",
    })
  })
})
