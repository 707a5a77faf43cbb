import { describe, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { modifiedKey } from "../../../machine/terminal/permissions.ts"
import { actionOf, inputOf, lineOf } from "../../fixtures/actions.ts"
import type { WriteLog } from "../../history/write-log.ts"
import { actionsOf, isAnswer, isChange, isGiven, latestAttempt, unobservedActions } from "./attempts.ts"

const kernelWith = (files: Record<string, unknown> = {}, outcomes: Record<string, string> = {}) =>
  ({
    hosts: [{ disk: { view: new Map(Object.entries(files)) } }],
    setup: { epochMicros: seconds(1_000) },
    outcomes: new Map(Object.entries(outcomes)),
  }) as unknown as Kernel

/** The actions of inputs, each with what it was seen to write. */
function observed(written: readonly (readonly [Input, object?])[], kernel = kernelWith()) {
  const writes = new Map(written.map(([input, each]) => [input, each && { deletedObjects: new Set(), ...each }]))
  const log = { complete: async () => {}, of: (input: Input) => writes.get(input) } as unknown as WriteLog
  return actionsOf(kernel, log, [...writes.keys()])
}

const typed = (run: string, text: string) => inputOf({ type: "terminal/type", run, text })

describe("an observed action", () => {
  test("has the extent of its writes, whatever its text suggests", async () => {
    const actions = await observed([
      [inputOf({ type: "play/mark" })],
      [lineOf("kubectl delete pod a"), { extent: "nothing" }],
      [lineOf("./unknown"), { extent: "change" }],
      [lineOf("vim a.yaml"), { extent: "draft" }],
      [lineOf("not handled yet")],
      [inputOf({ type: "host/stop" })],
    ])
    expect(actions.map(({ extent }) => extent)).toEqual(["nothing", "change", "draft", "nothing", "change"])
  })

  test.each([
    ["kubectl delete pod a", "change"],
    ["kubectl get pod a", "nothing"],
  ])("`%s`, when refused, counts as %s", async (line, extent) => {
    const kernel = kernelWith({}, { [`end/${line}`]: "exit code 1", [`stderr/${line}`]: "error: no" })
    expect(await observed([[lineOf(line), { extent: "nothing" }]], kernel)).toMatchObject([{ extent }])
  })

  test("at another prompt is a change by its text, and otherwise belongs to its session", async () => {
    const actions = await observed([
      [lineOf("ssh"), { extent: "nothing" }],
      [lineOf("debug"), { extent: "inspection" }],
      [typed("ssh", "systemctl restart kubelet\n")],
      [typed("ssh", "ls\n")],
      [typed("debug", "exit\n"), { extent: "change" }],
    ])
    expect(actions.slice(2).map(({ extent }) => extent)).toEqual(["change", "nothing", "inspection"])
  })

  test("is undone only by a later deletion of its own object", async () => {
    const actions = await observed([
      [lineOf("create a"), { object: "a" }],
      [lineOf("create b"), { object: "b" }],
      [lineOf("replace a"), { object: "a", deletedObjects: new Set(["a"]) }],
      [lineOf("create a again"), { object: "a" }],
    ])
    expect(actions.map(({ isUndone }) => isUndone)).toEqual([true, false, false, false])
  })
})

describe("an unobserved action", () => {
  test.each([
    ["kubectl scale deployment web --replicas=2", "change"],
    ["kubectl get pod a -o yaml > a.yaml", "draft"],
    ["kubectl debug a --image=busybox", "draft"],
    ["kubectl get pods > /dev/null", "nothing"],
    ["kubectl get pods 2>errors.yaml", "nothing"],
    ["kubectl get pods", "nothing"],
  ])("`%s` counts as %s", (line, extent) => {
    const inputs = [inputOf({ type: "play/mark" }), lineOf(line)]
    expect(unobservedActions(kernelWith(), inputs)).toEqual([{ input: inputs[1], text: line, extent, isUndone: false }])
  })

  test.each([
    [10, "change"],
    [11, "nothing"],
  ])("that runs at 10 s a script saved at %i s counts as %s", (savedAt, extent) => {
    const path = "/home/learner/fix.sh"
    const kernel = kernelWith({ [path]: "kubectl delete pod a", [modifiedKey(path)]: seconds(1_000 + savedAt) })
    for (const line of ["sh fix.sh", "./fix.sh", "sh ~/fix.sh", `sh ${path}`])
      expect(unobservedActions(kernel, [lineOf(line, 10)]), line).toMatchObject([{ extent }])
  })
})

test("anything written is an answer, but not everything is a change", () => {
  const actions = (["nothing", "inspection", "draft", "change"] as const).map((extent) => actionOf("a", extent))
  expect(actions.map(isAnswer)).toEqual([false, true, true, true])
  expect(actions.map(isChange)).toEqual([false, false, false, true])
})

describe("a lesson's text", () => {
  const given = ["kubectl run a \\\n  --image=nginx\nkubectl get pods", "kind: Pod\nspec: {}", "cat <<E\na\nE\nls"]

  test.each([
    ["kubectl run a --image=nginx", undefined, true],
    ["kubectl  get pods ", undefined, true],
    [given[0]!, undefined, true],
    ["kubectl run a", undefined, false],
    ["kubectl run a --image=redis", undefined, false],
    ["kubectl apply -f -", "kind: Pod\nspec: {}\n", true],
    ["kubectl apply -f -", "kind: Pod", false],
    ["cat <<E\na\nE", undefined, true],
    ["cat <<E\nb\nE", undefined, false],
  ])("gives %j with the input %j: %s", (line, stdin, expected) => {
    expect(isGiven(actionOf(line, "change", 0, stdin), given)).toBe(expected)
  })

  test("gives nothing that is typed at another prompt", () => {
    expect(isGiven({ ...actionOf("ls"), input: typed("ssh", "ls") }, ["ls"])).toBe(false)
  })
})

test("the latest change is an attempt once the learner has contributed to it", () => {
  const [given, own, draft, look] = [
    actionOf("apply"),
    actionOf("a"),
    actionOf("b", "draft"),
    actionOf("c", "inspection"),
  ]
  expect(latestAttempt([look, given], ["apply"])).toBeUndefined()
  expect(latestAttempt([given, draft], ["apply"])).toBeUndefined()
  expect(latestAttempt([draft], [])).toBeUndefined()
  expect(latestAttempt([draft, given], ["apply"])).toBe(given)
  expect(latestAttempt([given, own, draft], ["apply"])).toBe(own)
})
