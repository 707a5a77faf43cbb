import { expect, test } from "vitest"
import { blame, observation } from "../../world/scenarios/findings/claim.ts"
import { claimsOf } from "./claims.ts"

const claims = (say: string, about: object) => claimsOf({ say, about } as never)

test("a diagnosis observes a place and its value, and a review blames them", () => {
  expect(claims("cause/probe-port", { port: 81 })).toEqual([observation({ field: "httpGet.port", value: "81" })])
  expect(claims("not/tls", { secret: "tls" })).toEqual([observation({ object: "tls", value: "tls" })])
  expect(claims("review/not-applied", { path: "a.yaml" })).toEqual([
    blame({ command: "kubectl apply", file: "a.yaml" }),
  ])
})

test("a symptom claims nothing", () => expect(claims("not/probe", { port: 81 })).toEqual([]))
