// @long
import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { monitoredShop } from "../../../dev/testing/monitoring.ts"
import { alertWarnings, whyNotPaged } from "./silent-alerts.ts"

const cases = [
  ["Misspelled", "sum(rate(user_request_total[1m])) > 0", "no metric user_request_total (check its name"],
  ["Inside", "sum(rate(user_requests_total[1m])) > 0", "from: outside"],
  ["Label", 'rate(up{job="none"}[1m]) > 0', 'up{job="none"}[1m] matches no series'],
  ["Threshold", "(max(up) / 3 > 5) unless missing", "it compares 0.3333 > 5, which is false"],
  ["Fallback", "(missing or vector(0)) > 1", "it compares 0 > 1"],
  ["Pending", "absent(missing)", "has not yet been true for 600s"],
] as const
const alerts = cases.map(([name, expr]) => ({ name, expr, for: "10m" }))
const cluster = monitoredShop()
cluster.sendToRunner({ type: "play/start", script: { alerts, goals: [{ name: "open", expect: "false" }] } })
cluster.run(seconds(120))

test.each(cases)("explains why %s is not firing", (name, _, why) => {
  expect(whyNotPaged({ alerts, openWhen: `firing('${name}')` }, cluster.reader)).toEqual([expect.stringContaining(why)])
})

test("warns only of the metrics that an alert needs", () => {
  expect(alertWarnings({ alerts }, cluster.reader).map(({ path }) => path)).toEqual([
    "alerts[0].expr",
    "alerts[1].expr",
  ])
})
