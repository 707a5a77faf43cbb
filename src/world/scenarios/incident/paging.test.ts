import { expect, test } from "vitest"
import { pagingAlertsOf, reportOf } from "./paging.ts"

const script = {
  alerts: [
    { name: "DiskFull", expr: "free == 0" },
    { name: "RequestsFailing", expr: "errors > 0" },
  ],
  openWhen: "since('report') >= duration('0s')",
  timeline: [
    { name: "page", when: "firing('RequestsFailing')", do: { focus: [] } },
    { name: "report", after: "page", do: { say: "Support: the shop is down." } },
    { name: "later", when: "firing('DiskFull')", do: { say: "The disk is the cause." } },
  ],
}

test("only the alert and the message that open a scenario are known in advance", () => {
  expect(pagingAlertsOf(script)).toEqual(["RequestsFailing"])
  expect(reportOf(script)).toBe("Support: the shop is down.")
})

test("a message with an expression is not known in advance", () => {
  expect(reportOf({ ...script, timeline: [{ name: "report", do: { say: "{{ node }} is down." } }] })).toBeUndefined()
})
