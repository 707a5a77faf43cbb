import { expect, test } from "vitest"
import { seed } from "../../src/tooling/test-tiers.ts"
import { auditSolutions, shareForFirstCommands } from "../../src/cli/tasks/audit.ts"
import { loadBank } from "../../src/cli/tasks/bank.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import { generateTaskSet } from "../../src/teaching/practice/tasks/generate.ts"
import { isLongRun } from "../support/sample.ts"
import { sampleContent } from "./sample-content.ts"

const bank = loadBank()

const tasks = isLongRun ? bank : sampleContent(bank, 10, ({ path }) => `practice/tasks/${path}`)

test.each(tasks.map(({ id }) => id))("task %s @slow", (id) => {
  expect(auditSolutions(generateTaskSet(bank, { kind: "practice", ids: [id], edition, seed }))).toEqual([])
})

test("an upgrade loses no points because another task's setup has just deleted a Node @slow", () => {
  const ids = ["upgrade-control-plane", "network-addon-install"]
  expect(auditSolutions(generateTaskSet(bank, { kind: "practice", ids, edition, seed: 147 }))).toEqual([])
})

test.each(["pod-priority", "configmap-file", "ingress-tls"])(
  "%s gives some points for an object that is not used yet @slow",
  (id) => {
    const share = shareForFirstCommands(generateTaskSet(bank, { kind: "practice", ids: [id], edition, seed }), 1)
    expect(share).toBeGreaterThan(0)
    expect(share).toBeLessThan(2 / 3)
  },
)
