import { expect, it } from "vitest"
import { asker } from "./api-client.ts"
import { candidate, type Candidate } from "./candidate.ts"
import { ApiWorld } from "../testing/apiserver.ts"
import type { Program } from "../sim/types.ts"

it("ignores the leader's timers until it is elected", () => {
  const heard: string[] = []
  const own = asker({
    name: "part",
    user: { name: "system:part", groups: ["system:masters"] },
    qps: 20,
    burst: 30,
  })
  const part = candidate(
    { name: "part", asker: own },
    { begin: () => void heard.push("begins"), onTimer: (_, __, { type }) => void heard.push(type), onHeard: () => {} },
  )
  const eager: Program<Candidate> = {
    ...part,
    start(context, config) {
      context.timer("early", (context.now + 1) as typeof context.now, { type: "early" })
      return part.start(context, config)
    },
  }
  const world = new ApiWorld({ beside: [[eager as Program, { server: "10.0.0.10" }]] })
  world.run(8)
  expect(heard).toEqual(["begins"])
})
