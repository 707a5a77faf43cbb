import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { expect, onTestFinished, test, vi } from "vitest"
import type { Command } from "./command.ts"
import { courseCommand } from "./commands/course.ts"
import { lessonCommand } from "./commands/lesson.ts"
import { scenarioCommand } from "./commands/scenario.ts"

const didNotEnd = "did not end within the check's limit of 500,000 steps"

async function run(command: Command, ...args: readonly string[]): Promise<{ code: number; output: string }> {
  const lines: string[] = []
  for (const stream of ["log", "error"] as const)
    vi.spyOn(console, stream).mockImplementation((line: string) => void lines.push(line))
  onTestFinished(() => void vi.restoreAllMocks())
  return { code: await command.run(args), output: lines.join("\n") }
}

function folderOf(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), "orrery-endless-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return folder
}

test.each([
  ["lab-answer-yes", 0, `? step1        this command ${didNotEnd}\n      yes`],
  ["endless-verify", 1, `✗ step1        v.sh ${didNotEnd}`],
  ["lab-installs-helm", 0, "✓ intro        runs, and has no verify script\n  ✓ step1"],
])("the lab %s gets a verdict @slow", async (name, code, text) => {
  const folder = join(import.meta.dirname, "../../e2e/inputs/labs", name)
  expect(await run(lessonCommand, "check", folder)).toEqual({ code, output: expect.stringContaining(text) })
})

const labOf = (files: Readonly<Record<string, string>>): string =>
  folderOf({
    "index.json": JSON.stringify({
      details: { steps: [{ text: "one.md", background: "setup.sh", verify: "verify.sh" }] },
      backend: { imageid: "kubernetes-kubeadm-1node" },
    }),
    "one.md": "`touch done`{{exec}}",
    "setup.sh": "true",
    "verify.sh": "test -f done",
    ...files,
  })

const inPod = "kubectl run p --image=busybox -- sleep 1d; kubectl wait --for=condition=Ready pod/p; kubectl exec p --"

test.each([
  ["a job that ignores Ctrl-C", { "setup.sh": "trap '' INT; yes > /dev/null & wait" }, 1, `setup.sh ${didNotEnd}`],
  ["a verify script that sleeps", { "verify.sh": "sleep 1d" }, 1, "verify.sh did not end within five minutes"],
  ["a verify script that waits for the work", { "verify.sh": "until [ -f done ]; do :; done" }, 0, "fails at first"],
  ["a loop in a container", { "one.md": `\`${inPod} yes\`{{exec}} \`touch done\`{{exec}}` }, 0, "p -- yes\n  ✓"],
  ["a solution", { "solutions/one.sh": "cat /dev/urandom > /dev/null" }, 1, "cat /dev/urandom"],
  ["a loop that sleeps", { "setup.sh": "while true; do date; sleep 0.1; done &" }, 0, "✓"],
])("a lab with %s @slow", async (_, files, code, text) => {
  expect(await run(lessonCommand, "check", labOf(files))).toEqual({ code, output: expect.stringContaining(text) })
})

test("a lesson's check names the command of its solution @slow", async () => {
  const folder = folderOf({
    "lesson.md": `---\nid: a\ntitle: A\nminutes: 1\ngoal: {id: made, expect: "exists('ConfigMap', 'a')"}\n---\n:::check{goal="made"}\nMake it.\n:::\n`,
    "solve.txt": "$ until kubectl get configmap a; do :; done\n",
  })
  const output = expect.stringContaining(`✗ this command ${didNotEnd}: until kubectl get configmap a`)
  expect(await run(lessonCommand, "check", folder)).toEqual({ code: 1, output })
})

const scenarioWith = (spec: object): string =>
  JSON.stringify({
    apiVersion: "orrery.dev/v1alpha1",
    kind: "Scenario",
    metadata: { name: "loop" },
    spec: { title: "Loop", minutes: 1, goals: [{ name: "never", within: "2m", expect: "false" }], ...spec },
  })

test("the checks of a scenario and of its course name the command of a step @slow", async () => {
  const folder = folderOf({
    "index.yaml": "id: c\ntitle: C\ntracks: [{title: T, items: [loop.yaml]}]\n",
    "loop.yaml": scenarioWith({ timeline: [{ name: "spin", at: "1s", do: { run: "cat /dev/zero > /dev/null" } }] }),
  })
  const result = { code: 1, output: expect.stringContaining(`${didNotEnd}: cat /dev/zero`) }
  expect(await run(scenarioCommand, "check", join(folder, "loop.yaml"))).toEqual(result)
  expect(await run(scenarioCommand, "run", join(folder, "loop.yaml"))).toEqual(result)
  expect(await run(courseCommand, "check", folder)).toEqual(result)
})

test("the limit holds in the copy of the cluster that a goal's test runs in @medium", async () => {
  const goals = [{ name: "tested", within: "2m", expect: "true", test: [{ run: "cat /dev/zero > /dev/null" }] }]
  const file = join(folderOf({ "loop.yaml": scenarioWith({ goals }) }), "loop.yaml")
  expect(await run(scenarioCommand, "check", file)).toEqual({ code: 1, output: expect.stringContaining(didNotEnd) })
})
