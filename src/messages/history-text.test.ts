import { expect, test } from "vitest"
import { openCatalogue } from "./catalogue.ts"
import { historyActionText, measureText, requestErrorsText } from "./history-text.ts"

openCatalogue()

const lane = (errors: Record<string, number>) => ({ name: "users", succeeded: 0, failed: 0, errors, counts: [] })

test("counts each cause of failure over all streams", () => {
  expect(requestErrorsText({ traffic: [lane({ timeout: 90, dns: 298 }), lane({ timeout: 6 })] })).toBe(
    "DNS lookup failed: 298, timed out: 96",
  )
  expect(requestErrorsText({ traffic: [lane({ timeout: 6 })] })).toBe("timed out")
})

test("gives a short duration in milliseconds", () => {
  expect([0, 0.032767, 1.5].map((value) => measureText(value, "s"))).toEqual(["0 s", "33 ms", "1.5 s"])
})

test("the end of a fault has its author's title", () => {
  expect(historyActionText({ at: 1, type: "recovery", kind: "DNSError", title: "Outage" })).toBe("Ended: Outage")
})
