import { describe, expect, test } from "vitest"
import { blame, observation } from "../../world/scenarios/findings/claim.ts"
import { notApplied } from "../why/review/unused-work.ts"
import { evidenceOf } from "./cause.ts"
import { englishOf } from "./phrases.ts"
import { unusableCertificate } from "./rules/network/ingress.ts"
import { probeFails } from "./rules/pod/probes.ts"

test("a diagnosis observes a place and its value, a review blames them, and a symptom claims nothing", () => {
  expect(unusableCertificate({ secret: "tls" }, "").claim).toEqual(observation({ object: "tls", value: "tls" }))
  expect(notApplied({ path: "a.yaml" }, "").claim).toEqual(blame({ command: "kubectl apply", file: "a.yaml" }))
  expect(probeFails({ port: 81 }, "").claim).toBeUndefined()
})

describe("a reason", () => {
  const probe = { container: "web", probe: "readiness", message: "refused" }

  test.each([
    [probeFails({ ...probe, count: 1 }, ""), "has failed once: refused"],
    [probeFails({ ...probe, count: 3 }, ""), "has failed 3 times: refused"],
    [unusableCertificate({ secret: "tls", context: "missing" }, ""), "The TLS Secret tls does not exist"],
  ])("has the variant of its text that its values choose: %#", (reason, text) => {
    expect(englishOf(reason)).toContain(text)
  })

  test("can be sent to the page, and its evidence stays behind", () => {
    const evidence = { cards: [{ kind: "Pod", name: "web" }], rows: [] } as const
    const reason = probeFails(probe, "pods/shop/web", { evidence: () => evidence })
    expect([evidenceOf(reason), evidenceOf(structuredClone(reason))]).toEqual([evidence, undefined])
  })
})
