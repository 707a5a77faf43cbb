// The first goal of an incident accepts what resolves its alert.
import { assert, describe, expect, test } from "vitest"
import { openIncident } from "../../src/cli/incident/audit.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { minutes, seconds } from "../../src/core/base/time.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import type { Level } from "../../src/teaching/practice/incidents/code.ts"
import { generateIncident, scenarioFileName } from "../../src/teaching/practice/incidents/generate.ts"
import { argumentsFor } from "../../src/teaching/practice/incidents/incident.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"
import { readScenarioFile } from "../../src/world/cluster/scenario-file.ts"
import type { RunnerState } from "../../src/world/scenarios/run-state.ts"
import { readScenario } from "../../src/world/scenarios/script/scenario.ts"
import { withoutAnswers } from "../../src/world/scenarios/student-copy.ts"

const catalogue = loadCatalogue()

function generated(id: string, seed = 1) {
  const cause = catalogue.causes.find((each) => each.id === id)
  assert(cause)
  return generateIncident(catalogue, planIncident(catalogue, { edition, level: cause.level as Level, seed }, cause))
}

function opened({ files }: ReturnType<typeof generated>) {
  const cluster = openIncident(files)
  if (typeof cluster === "string") assert.fail(cluster)
  return cluster
}

test.each([
  ["pool-too-small", "!firing('UserRequestsSlow')"],
  ["bad-canary", "!firing('UserRequestsFailing')"],
  ["traffic-policy-local", "!firing('UserRequestsFailing')"],
  ["replicas-on-one-node", "n.unschedulable) || since('cause')"],
  ["poison-jobs", "<= 20"],
  ["stale-lock", "age_seconds) <= 60"],
])("in %s, only the first goal has the alert's measure, also in an exam @slow", (id, measure) => {
  const { files } = generated(id)
  const file = readScenarioFile(files[scenarioFileName] ?? "", (name) => files[name])
  assert("scenario" in file)
  const read = readScenario(withoutAnswers(file.scenario.script))
  assert("play" in read)
  expect(read.play.goals.map(({ text }) => text.includes(measure))).toEqual([true, false])
})

describe("in a cluster @long", () => {
  test("a scale-up that resolves the alert is a mitigation, although some requests are still slow", () => {
    const cluster = opened(generateIncident(catalogue, planIncident(catalogue, { edition, level: 2, seed: 709_104 })))
    expect(cluster.feedbackOn("mitigated")).toMatch(/^More than 10% of .* should be quiet\.$/)
    cluster.command("kubectl scale deployment/proxy -n records --replicas=9")
    cluster.run(minutes(2))
    expect(cluster.scenarioRun).toMatchObject({ status: "playing", points: 4 })
  })

  test("deleting the alerting rules is none", () => {
    const cluster = opened(generated("bad-canary"))
    expect(cluster.command("kubectl delete prometheusrule on-call -n monitoring").problem).toBe("")
    cluster.run(minutes(3))
    expect(cluster.scenarioRun?.points).toBe(0)
  })

  test("replacing a failed node's Pods is one, and waiting until Kubernetes does is not", () => {
    const incident = generated("replicas-on-one-node")
    const idle = opened(incident)
    const acting = idle.fork()
    acting.command(`kubectl scale ${argumentsFor(incident.incident.target)} --replicas=4`)
    acting.run(minutes(2))
    idle.run(minutes(8))
    expect([acting.scenarioRun?.points, idle.scenarioRun?.points]).toEqual([4, 0])
  })

  test("a long test of the fix is repeated rarely while the learner does nothing", () => {
    // With this seed, the goal's condition holds throughout. A lapse would discard the record of its test.
    const incident = generated("connections-pin-load", 709_112)
    const cluster = opened(incident)
    const latestTest = () => (cluster.kernel.inspect("director")[0] as RunnerState).runState?.tests.get("resolved")
    cluster.command(`kubectl rollout restart ${argumentsFor(incident.incident.target)}`)
    expect(cluster.runUntil(() => latestTest()?.unprompted === 1, minutes(10), seconds(5))).toBe(true)
    const repeatedAt = latestTest()?.at
    cluster.run(minutes(3))
    expect(latestTest()).toMatchObject({ at: repeatedAt, hasChanged: true })
    cluster.command("kubectl get nodes")
    cluster.run(seconds(2))
    expect(latestTest()?.unprompted).toBe(0)
  })
})
