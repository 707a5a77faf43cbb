// Model-written ordinary mistakes for which earlier releases gave no reason, or a misleading one.
import { readFileSync } from "node:fs"
import { assert, expect, test } from "vitest"
import { goalFeedback } from "../../src/cli/diagnosis-text.ts"
import { builtinScenario } from "../../src/cli/grade/builtin.ts"
import { minutes, seconds, type Micros } from "../../src/core/base/time.ts"
import { boot } from "../../src/world/cluster/headless-cluster.ts"
import { readSolution } from "../../src/world/cluster/scenario-file.ts"
import { sample } from "../support/sample.ts"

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
])("the feedback on %s names the mistake @slow", (answer, task, expected) => {
  expect(feedbackOn(answer, `practice-a771_${task}`, minutes(1))).toContain(expected)
})

// No message of these tasks foresees the mistake. The last column is a marker, an expected value or a valid choice.
test.each(
  sample([
    ["copied-toleration", "daemonset", /`tolerations` of the Pod spec in DaemonSet/, /labels|volumes|\.name/],
    ["older-snapshot", "etcd-restore", /`etcdutl snapshot restore` with `.*etcd-c.db`/, /example\.com|etcd-a/],
    ["two-rules", "gateway-split", /You set `spec.rules\[1\].backendRefs`/, /another value/],
    ["image-not-rebuilt", "image-user", /`docker build`, but it has to run again/, /lacks/],
  ] as const),
)("a comparison with the model solution names the mistake %s @slow", (answer, task, named, unsaid) => {
  const feedback = feedbackOn(answer, `practice-b7091_${task}`, minutes(3))
  expect(feedback).toMatch(named)
  expect(feedback).not.toMatch(unsaid)
})

test("a repair that the learner has not tried is only offered @slow", () => {
  const failed = failedChecksOf("taint-removed-by-hand", "practice-b7091_node-evictions", minutes(3))
  const why = failed.map((each) => each.why).join()
  expect(why).toContain("has disk pressure")
  expect(why).not.toContain("evictionHard")
  expect(failed.map(({ expected }) => expected).join()).toContain("`evictionHard[nodefs.available]`")
})

const feedbackOn = (answer: string, code: string, workTime: Micros): string =>
  failedChecksOf(answer, code, workTime)
    .flatMap(({ why, remarks }) => [why, ...remarks])
    .join("\n")

function failedChecksOf(answer: string, code: string, workTime: Micros) {
  const scenario = builtinScenario(code)
  assert(scenario)
  const text = readFileSync(new URL(`../inputs/honest-mistakes/${answer}.yaml`, import.meta.url), "utf8")
  const answered = readSolution(text, () => undefined, scenario)
  assert("script" in answered)
  const cluster = boot(scenario.topology)
  cluster.sendToRunner({ type: "play/start", script: answered.script, seed: scenario.seed })
  cluster.run(workTime)
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.hasEnded, minutes(2), seconds(2))
  const failed = cluster.scenarioRun?.goals.filter(({ state }) => state === "failed") ?? []
  return failed.map(({ name, remarks = [] }) => ({ ...goalFeedback(cluster, name), remarks }))
}
