import { describe, expect, test } from "vitest"
import { Table } from "../../../core/base/table.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { modifiedKey } from "../../../machine/terminal/permissions.ts"
import type { ClusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import { actionOf } from "../../fixtures/actions.ts"
import { failedChange, failureOf, lastWritten, unusedFiles } from "./review-commands.ts"

/** A kernel in which these commands have failed with these errors. */
const failing = (errors: Record<string, string>) =>
  ({
    outcomes: new Map(
      Object.entries(errors).flatMap(([line, error]) => [
        [`end/${line}`, "exit code 1"],
        [`stderr/${line}`, error],
      ]),
    ),
  }) as unknown as Kernel

const restart = "kubectl rollout restart deployment web"
const scale = "kubectl scale deployment web --replicas=x"

test("what was last written is a change's manifest or command, and not a restart", () => {
  const apply = actionOf("kubectl apply -f -", "change", 0, "kind: Pod")
  expect(lastWritten([actionOf(scale), apply, actionOf("ls", "nothing")])).toBe("kind: Pod")
  expect(lastWritten([apply, actionOf(scale), actionOf(restart), actionOf("kubectl delete pod a")])).toBe(scale)
  expect(lastWritten([apply, actionOf(`${scale}; ${restart}`)])).toBe(`${scale}; ${restart}`)
  expect(lastWritten([])).toBe("")
})

test.each([
  ["Warning: old\nsome progress\nerror: no such\n  flag\n", "no such flag"],
  ["cp: no such file", "cp: no such file"],
  [String.raw`Error from server: error when applying patch "{\"a\":1}": it is invalid`, "it is invalid"],
  ["error: timed out waiting for the condition", undefined],
  ["command terminated with exit code 1", undefined],
  ["a".repeat(260), "a".repeat(260)],
  ["a".repeat(261), `${"a".repeat(260)}…`],
])("only the cause of an error is quoted: %#", (printed, error) => {
  expect(failureOf(failing({ a: printed }), actionOf("a"))[0]?.about["error"]).toBe(error)
})

test.each([
  ["the last change has failed", [scale], scale, [], true],
  ["only a restart follows", [scale, restart], scale, [], true],
  ["the restart has failed", [scale, restart], restart, [], true],
  ["a later change has worked", [scale, "kubectl delete service a"], scale, [], false],
  ["the lesson gives the command", [scale], scale, [scale], false],
  [
    "a given command applies the learner's file",
    ["kubectl apply -f a"],
    "kubectl apply -f a",
    ["kubectl apply -f a"],
    true,
  ],
  ["a test follows in the same line", [`${scale}; curl web`], `${scale}; curl web`, [], false],
])("whether an error is blamed if %s", (_, lines, failed, given, isBlamed) => {
  const actions = lines.map((line) => actionOf(line))
  const blamed = failedChange(failing({ [failed]: "error: no" }), actions, given)
  expect(blamed).toMatchObject(isBlamed ? [{ say: "review/failed", about: { error: "no" } }] : [])
})

describe("a file that was saved after the last change", () => {
  const manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n"
  const emptyCluster = { object: () => undefined, list: () => [] } as unknown as ClusterSnapshot
  const apply = actionOf("kubectl apply -f b.yaml", "change", 5)
  const save = actionOf("vim", "draft", 10)

  function remarksOn(files: Record<string, string>, savedAt = 10, actions = [apply, save]) {
    const entries = Object.entries(files).flatMap(([name, text]): [string, unknown][] => [
      [`/home/learner/${name}`, text],
      [modifiedKey(`/home/learner/${name}`), seconds(1_000 + savedAt)],
    ])
    const laptop = { spec: { name: "laptop" }, disk: { view: new Table(entries) } }
    const kernel = { hosts: [laptop], setup: { epochMicros: seconds(1_000) } } as unknown as Kernel
    return unusedFiles(kernel, actions, emptyCluster).map(({ say, about }) => `${say} ${about["path"]}`)
  }

  test.each([
    [{ "a.yml": manifest }, ["review/not-applied a.yml"]],
    [{ "site/kustomization.yaml": "" }, ["review/not-applied site/kustomization.yaml"]],
    [{ "app/Dockerfile": "" }, ["review/not-built app/Dockerfile"]],
    [{ "a.txt": manifest, "values.yaml": "replicas: 1", "chart/templates/a.yaml": manifest }, []],
    [{ "backup.yaml": `${manifest}  uid: 1\n` }, []],
    [{ "site/.git/HEAD": "", "site/apps/a.yaml": manifest }, []],
  ])("is mentioned if it is meant to be used: %#", (files, remarks) => {
    expect(remarksOn(files)).toEqual(remarks)
  })

  test("is not mentioned if it is older, or a command may have used it", () => {
    expect(remarksOn({ "a.yaml": manifest }, 9)).toEqual([])
    expect(remarksOn({ "a.yaml": manifest }, 10, [save, apply])).toEqual([])
    expect(remarksOn({ "a.yaml": manifest }, 10, [save, actionOf("kubectl get pods", "nothing", 11)])).toHaveLength(1)
  })
})
