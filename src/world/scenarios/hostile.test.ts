import { expect, it } from "vitest"
import { millis } from "../../core/base/time.ts"
import { boot } from "../cluster/headless-cluster.ts"
import { defaultTopology } from "../cluster/topology.ts"

/** A condition with ten nested loops over the nodes, far too expensive to finish. */
const endless = "abcdefghij"
  .split("")
  .reduceRight((inner, name) => `nodes().all(${name}, ${inner})`, "elapsed >= duration('0s')")

it("conditions that are too expensive have no value and do not block the cluster @slow", () => {
  const cluster = boot(defaultTopology)
  const goals = Array.from({ length: 50 }, (_, i) => ({
    name: `goal-${i}`,
    expect: "false",
    unless: Array.from({ length: 20 }, () => ({ when: `!(${endless})`, say: `{{ ${endless} }}`.repeat(5) })),
  }))
  cluster.sendToRunner({ type: "play/start", seed: 1, script: { title: "Endless", goals } })
  cluster.run(millis(300))
  expect(cluster.scenarioRun?.status).toBe("playing")
  expect(cluster.scenarioRun?.goals.every(({ state, why }) => state === "open" && why === "")).toBe(true)
})
