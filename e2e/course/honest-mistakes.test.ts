// @slow
// Model-written ordinary mistakes for which 0.2.0 gave no reason, or a misleading one.
import { readFileSync } from "node:fs"
import { assert, expect, test } from "vitest"
import { goalFeedbackText } from "../../src/cli/diagnosis-text.ts"
import { builtinScenario } from "../../src/cli/grade/builtin.ts"
import { minutes, seconds } from "../../src/core/base/time.ts"
import { boot } from "../../src/world/cluster/headless-cluster.ts"
import { readSolution } from "../../src/world/cluster/scenario-file.ts"

test.each([
  ["silent-selector", "canary", "Its selector is `app=gallery,track=stable`"],
  ["silent-namespace", "job-parallel", "Job `payroll` is in the namespace `default`"],
  [
    "silent-backup-manifest",
    "control-plane-no-new-pods",
    "also reads /etc/kubernetes/manifests/kube-controller-manager.yaml.bak",
  ],
  ["silent-registry", "private-image", "lacks a valid image pull secret"],
  ["misleading-request", "autoscaler", "the Pods have no cpu requests"],
  ["misleading-permission", "kubelet-monitoring-access", "should not include `get nodes/proxy`"],
])("the feedback on %s names the mistake", (answer, task, expected) => {
  const scenario = builtinScenario(`practice-a771_${task}`)
  assert(scenario)
  const text = readFileSync(new URL(`../inputs/honest-mistakes/${answer}.yaml`, import.meta.url), "utf8")
  const answered = readSolution(text, () => undefined, scenario)
  assert("script" in answered)
  const cluster = boot(scenario.topology)
  cluster.sendToRunner({ type: "play/start", script: answered.script, seed: scenario.seed })
  cluster.run(minutes(1))
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.hasEnded, minutes(2), seconds(2))
  const failed = cluster.scenarioRun?.goals.filter(({ state }) => state === "failed") ?? []
  expect(failed.map(({ name }) => goalFeedbackText(cluster, name)).join("\n")).toContain(expected)
})
