import { expect, test } from "vitest"
import { caseCount } from "../../dev/testing/case-count.ts"
import { swarm } from "./swarm.ts"

// src/messages/evidence.test.ts checks seeds 1 to 3, whose decisions it needs anyway.
const firstSeed = 4 + 100 * Math.abs(Number(process.env["ORRERY_TEST_SEED"] ?? 1) - 1)
const seeds = Array.from({ length: caseCount(100, 1) }, (_, i) => firstSeed + i)

test.each(seeds)("a cluster converges and goes idle after random workloads and faults: seed %i @medium", (seed) => {
  expect(swarm(seed).problems, `to reproduce: npm run orrery -- swarm --from ${seed} --seeds 1`).toEqual([])
})
