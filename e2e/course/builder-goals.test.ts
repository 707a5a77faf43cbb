// @long
// Each kind of goal that the scenario builder's forms write, against a failure and its fix.
import { describe, expect, it } from "vitest"
import type { JsonObject } from "../../src/core/base/json.ts"
import { checkDraft } from "../../src/worker/session/check-draft.ts"
import { goalKindNames, type GoalKind } from "../../src/ui/instructor/builder/goal-kinds.ts"
import { editYaml, type Edit } from "../../src/ui/instructor/builder/yaml-edit.ts"
import { edited, start, withGoal, withStep } from "../support/builder-drafts.ts"

const run = (line: string): JsonObject => ({ do: { run: line } })
const patch = (spec: JsonObject): string =>
  `kubectl patch deployment nginx -p '${JSON.stringify({ spec: { template: { spec } } })}'`
const container = (fields: JsonObject): string => patch({ containers: [{ name: "nginx", ...fields }] })
const probe = { httpGet: { path: "/", port: 80 }, periodSeconds: 2 }
const [scaleDown, scaleUp] = [
  "kubectl scale deployment nginx --replicas=0",
  "kubectl scale deployment nginx --replicas=3",
]
const policy = {
  apiVersion: "networking.k8s.io/v1",
  kind: "NetworkPolicy",
  metadata: { name: "own" },
  spec: { podSelector: {}, ingress: [{ from: [{ podSelector: {} }] }] },
}

/** For each kind of goal, a failure and its fix. */
const cases: Readonly<Record<GoalKind, readonly [failure: JsonObject, fix: string]>> = {
  answers: [run(scaleDown), scaleUp],
  staysUp: [run(scaleDown), scaleUp],
  fast: [
    { fault: { kind: "Latency", target: { names: ["node-1"] }, with: { delay: "300ms" } } },
    "kubectl drain node-1 --ignore-daemonsets --force",
  ],
  replicas: [
    { fault: { kind: "NodeCrash", target: { names: ["node-1"] } } },
    "kubectl scale deployment nginx --replicas=6",
  ],
  image: [run("kubectl set image deployment/nginx nginx=nginx:1.26"), "kubectl rollout undo deployment nginx"],
  connects: [
    run("kubectl -n kube-system scale deployment coredns --replicas=0"),
    "kubectl -n kube-system scale deployment coredns --replicas=2",
  ],
  isolated: [run("true"), `echo '${JSON.stringify(policy)}' | kubectl apply -f -`],
  survivesNode: [run("kubectl scale deployment nginx --replicas=1"), scaleUp],
  survivesRollout: [
    run("true"),
    container({ readinessProbe: probe, lifecycle: { preStop: { sleep: { seconds: 5 } } } }),
  ],
  survivesHang: [run("true"), container({ livenessProbe: probe })],
  nodes: [{ fault: { kind: "KubeletDown", target: { names: ["node-1"] } } }, "ssh node-1 sudo systemctl start kubelet"],
  deploys: [run("kubectl cordon node-1 node-2 node-3"), "kubectl uncordon node-1"],
  safeguards: [run("kubectl scale deployment nginx --replicas=1"), scaleUp],
}

describe("a goal fails without the fix and passes with it", () => {
  it.each(goalKindNames)("%s", (kind) => {
    const [failure, fix] = cases[kind]
    const ending: Edit = [["stopWhen"], [{ when: "elapsed > duration('1m')", verdict: "Passed" }]]
    const draft = edited(withGoal(withStep(start, failure), kind), [
      kind === "safeguards" ? ending : [["goals", 0, "within"], "90s"],
    ])
    const solution = editYaml("", [
      [["timeline", 0], { name: "fix", at: kind === "staysUp" ? "6s" : "20s", ...run(fix) }],
    ])
    const runs = [...checkDraft({ ...draft, solution }, 1)]
    expect(
      runs.map(({ verdict }) => verdict),
      JSON.stringify(runs.map(({ goals, warnings }) => [goals, warnings])),
    ).toEqual(["failed", "passed"])
  })
})
