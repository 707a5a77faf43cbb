import { describe, expect, it } from "vitest"
import { caseCount } from "../testing/case-count.ts"
import { swarm } from "./swarm.ts"

const seeds = caseCount(50, 5)
/** Those beyond, which once found something: a Pod whose API server ended between marking and removing it. */
const remembered = [190]

describe("a cluster under random work and random faults", () => {
  it.each([...Array.from({ length: seeds }, (_, i) => i + 1), ...remembered])(
    "comes right again and goes quiet: seed %i",
    (seed) => {
      const { problems } = swarm(seed)
      expect(problems, `again with: npm run orrery -- swarm --from ${seed} --seeds 1`).toEqual([])
    },
  )
})
