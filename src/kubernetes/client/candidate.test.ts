import { expect, it } from "vitest"
import { requester } from "./api-client.ts"
import { candidate, type Candidate } from "./candidate.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"
import type { Program } from "../../core/sim/types.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    candidateTest: { readonly type: "early" }
  }
}

it("ignores the leader's timers until it is elected", () => {
  const calls: string[] = []
  const own = requester({
    name: "part",
    user: { name: "system:part", groups: ["system:masters"] },
    qps: 20,
    burst: 30,
  })
  const component = candidate(
    { name: "part", requester: own },
    { begin: () => void calls.push("begins"), onTimer: (_, __, { type }) => void calls.push(type), onReply: () => {} },
  )
  const eager: Program<Candidate> = {
    ...component,
    start(context, config) {
      context.timer("early", (context.now + 1) as typeof context.now, { type: "early" })
      return component.start(context, config)
    },
  }
  const world = new ApiWorld({ beside: [[eager, { server: "10.0.0.10" }]] })
  world.run(8)
  expect(calls).toEqual(["begins"])
})
