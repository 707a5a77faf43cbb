import { expect, test } from "vitest"
import { keyText } from "../../../dev/testing/path-evidence.ts"
import { object, pod } from "../../../dev/testing/preparation.ts"
import type { GateName } from "../../../teaching/diagnosis/gates.ts"
import type { Gate, Track } from "../../../teaching/path/contract.ts"
import type { Assumption, Choices } from "../../../teaching/resilience/assumptions/contract.ts"
import { fieldIn, Preparation } from "../../../teaching/resilience/assumptions/preparation.ts"
import { readPasted } from "../../../teaching/resilience/reading/pasted.ts"
import { assumptionsBehind, withAssumedGates } from "./assumed-gates.ts"
import { assumedInReading } from "./assumed-in-reading.ts"

const passed = (name: GateName, word = "own"): Gate => ({ name, state: "passed", word, sentences: [] })
const trackOf = (...gates: Gate[]): Track => ({ id: "", subject: "request", label: "", gates })
const about = (name: GateName, more: Partial<Assumption> = {}): Assumption => ({
  id: "a",
  text: "",
  symptoms: [],
  fields: [],
  gate: { name, word: "supplied" },
  ...more,
})

test.each<[Assumption, Choices, readonly string[]]>([
  [about("service"), {}, ["service supplied", "pods assumed-word", "port assumed-word"]],
  [about("port", { control: "port" }), {}, ["port own"]],
  [about("port", { control: "port" }), { a: 80 }, []],
  [about("service"), { a: false }, []],
  [about("running"), {}, []],
])(
  "a passed gate is assumed if it, or one that leads to it, rests on an assumption: %#",
  (assumption, choices, expected) => {
    const others = [
      { ...passed("running"), isSuspect: true },
      { ...passed("ready"), state: "stopped" },
    ] as const
    const { gates } = withAssumedGates(
      trackOf(passed("route"), passed("service"), passed("pods"), passed("port"), ...others),
      [assumption],
      choices,
    )
    expect(
      gates.filter(({ state }) => state === "assumed").map(({ name, word = "" }) => `${name} ${keyText(word)}`),
    ).toEqual(expected)
  },
)

test("a route's track rests on the assumptions about its own Service, Pods and volumes", () => {
  const route = object(
    "Ingress",
    "in",
    "spec: {rules: [{http: {paths: [{backend: {service: {name: front}}}, {backend: {service: {name: api}}}]}}]}",
  )
  const objects = [
    object("Service", "front", "spec: {selector: {app: web}}"),
    object("Service", "api"),
    pod("volumes: [{persistentVolumeClaim: {claimName: data}}]"),
    object("PersistentVolumeClaim", "data"),
    object("PersistentVolumeClaim", "unused"),
    object("PersistentVolume", "disk"),
  ]
  const it = new Preparation([route, ...objects], {})
  for (const field of objects.map((each) => fieldIn(each)))
    it.assume(about("image", { id: field.name, fields: [field] }))
  it.assume(about("service", { id: "other backend", fields: [fieldIn(route)] }))
  expect(assumptionsBehind(route, trackOf(passed("service", "front:80")), it).map(({ id }) => id)).toEqual([
    "front",
    "web",
    "data",
    "disk",
  ])
})

const manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n"

test.each([
  [manifest, []],
  [manifest + manifest, ["separate-files? 5"]],
  [`${manifest}# b.yaml\n${manifest}`, ["separate-files 6"]],
  [`${manifest}  ...\n`, ["omission 5"]],
  [`${manifest}  uid: x\n`, ["exported 3"]],
  ["Only some words", []],
])("what reading has assumed is listed with its line: %#", (text, expected) => {
  expect(
    assumedInReading(readPasted(text)).map(({ id, isSuspect, line }) => `${id}${isSuspect ? "?" : ""} ${line}`),
  ).toEqual(expected)
})

test.each([
  [`Hello there\n${manifest}`, "line 1."],
  [`Hello there\n\nSee this\n${manifest}Any ideas\n`, "lines 1 to 3 and 8."],
])("the lines that were not run are listed as ranges: %#", (text, lines) => {
  expect(assumedInReading(readPasted(text))[0]?.text).toContain(`without ${lines}`)
})
