import { expect, test } from "vitest"
import { caseCount } from "../../dev/testing/case-count.ts"
import { swarm } from "./swarm.ts"

const seeds = Array.from({ length: caseCount(100, 4) }, (_, i) => i + 1)

test.each(seeds)("a cluster converges and goes idle after random workloads and faults: seed %i", (seed) => {
  expect(swarm(seed).problems, `to reproduce: npm run orrery -- swarm --from ${seed} --seeds 1`).toEqual([])
})
