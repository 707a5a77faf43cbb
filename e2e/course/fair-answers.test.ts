// Model-written ordinary answers that must get full points in edition 1, which does not charge for an outage.
import { readFileSync } from "node:fs"
import { assert, expect, test } from "vitest"
import { builtinScenario } from "../../src/cli/grade/builtin.ts"
import { minutes, seconds } from "../../src/core/base/time.ts"
import { boot } from "../../src/world/cluster/headless-cluster.ts"
import { readSolution } from "../../src/world/cluster/scenario-file.ts"
import { withoutAnswers } from "../../src/world/scenarios/student-copy.ts"

test.each([
  ["revert-deadline", "incident-a1-725835"],
  ["revert-node-selector", "incident-a2-233755"],
  ["own-outage", "incident-a2-81007"],
  ["ended-test-pod", "practice-a771_network-policy-labels"],
  ["debug-copy", "practice-a771_pod-connectivity"],
])("%s solves %s @slow", (answer, code) => {
  const scenario = builtinScenario(code)
  assert(scenario)
  const text = readFileSync(new URL(`../inputs/fair-answers/${answer}.yaml`, import.meta.url), "utf8")
  const solved = readSolution(text, () => undefined, scenario)
  assert("script" in solved)
  const cluster = boot(scenario.topology)
  // The copy that students get in exam mode must be judged as fairly.
  cluster.sendToRunner({ type: "play/start", script: withoutAnswers(solved.script), seed: scenario.seed })
  cluster.run(minutes(1))
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.hasEnded, minutes(8), seconds(2))
  expect(cluster.scenarioRun?.goals.filter(({ state }) => state !== "passed")).toEqual([])
})
