import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test, vi } from "vitest"
import { scenarioCommand } from "../commands/scenario.ts"

const hang = { name: "fault", at: "20s", fault: { kind: "ServerHang", target: { selector: "app=web", count: 1 } } }
const badImage = {
  name: "fault",
  at: "20s",
  do: { run: "kubectl set image deployment/web '*=nginx:0.0'; kubectl delete replicasets --all" },
}
const served = "traffic('users', duration('10s')).success >= 0.99"

/** The exit code of `scenario check`, and the lazy repairs of which it warns. */
async function check(step: object, expectation: string, repair: string): Promise<readonly (number | string)[]> {
  const folder = mkdtempSync(join(tmpdir(), "orrery-lazy-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const spec = {
    title: "Outage",
    cluster: { profile: 4 },
    manifests: ["web.yaml"],
    traffic: [{ name: "users", to: "svc/web", rps: 2 }],
    timeline: [step],
    goals: [{ name: "repaired", since: "fault", within: "2m", stable: "20s", expect: expectation }],
  }
  const scenario = { apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "outage" }, spec }
  const solution = { timeline: [{ name: "repair", at: "40s", do: { kubectl: repair } }] }
  copyFileSync(join(import.meta.dirname, "template/drills/web.yaml"), join(folder, "web.yaml"))
  writeFileSync(join(folder, "outage.yaml"), JSON.stringify(scenario))
  writeFileSync(join(folder, "outage.solution.yaml"), JSON.stringify(solution))
  const warnings: string[] = []
  vi.spyOn(console, "log").mockImplementation(() => undefined)
  vi.spyOn(console, "error").mockImplementation((line: string) => void warnings.push(line))
  onTestFinished(() => void vi.restoreAllMocks())
  const code = await scenarioCommand.run(["check", join(folder, "outage.yaml"), "--seeds", "1"])
  return [code, ...warnings.map((line) => /outage.yaml: (.*) passes\. If/.exec(line)?.[1] ?? line)]
}

test("a fault that a new Pod cures gets warnings, and the check still passes @slow", async () => {
  const result = await check(hang, served, "rollout restart deployment/web")
  expect(result.slice(0, 3)).toEqual([0, "Restarting the workloads", "Deleting the Pods"])
})

test("a goal that holds without Pods gets warnings @slow", async () => {
  expect(await check(badImage, "pods('app=web').all(p, p.ready)", "set image deployment/web *=nginx:1.27")).toEqual([
    0,
    "Scaling down to zero",
    "Deleting the workloads",
  ])
})

test("a scenario that needs its repair gets none @slow", async () => {
  expect(await check(badImage, served, "set image deployment/web *=nginx:1.27")).toEqual([0])
})
