import { describe, expect, test } from "vitest"
import { compareWithRecording, nodeBack, nodeKilled, pods, workloads, type Report } from "../../dev/testing/traces.ts"

const scenarios = [nodeKilled, nodeBack, ...workloads, ...pods]
const reports = new Map<string, Report>()

function reportOf(scenario: (typeof scenarios)[number]): Report {
  const report = reports.get(scenario.name) ?? compareWithRecording(scenario)
  reports.set(scenario.name, report)
  return report
}

describe("agreement with a real control plane", () => {
  for (const scenario of scenarios) {
    test(`in the recording ${scenario.name}${scenario === nodeKilled ? " @medium" : " @slow"}`, () => {
      const { rows, agreeing, excused, unexcused, uncounted, stale } = reportOf(scenario)
      const agreeingOfAll = (agreeing * rows) / (rows + uncounted.length)
      const summary = `${scenario.name}: ${agreeing.toFixed(1)} % of ${rows} rows agree (${agreeingOfAll.toFixed(1)} % of ${rows + uncounted.length} with those that do not count)`
      console.log(
        [summary, `excused: ${excused.length}`, ...excused, `not counted: ${uncounted.length}`, ...uncounted].join(
          "\n",
        ),
      )
      expect(unexcused).toEqual([])
      expect(stale).toEqual([])
      expect(agreeing).toBeGreaterThanOrEqual(95)
    })
  }

  // Each `absent` entry gives a reason for leaving something out of the comparison. Scenarios share these reasons, so a
  // reason is obsolete only if no recording needs it.
  test("every reason for leaving rows or fields out is still needed @slow", () => {
    const reasons = new Set(scenarios.flatMap(({ absent }) => absent.map(({ why }) => why)))
    const needed = new Set(scenarios.flatMap((scenario) => reportOf(scenario).neededReasons))
    expect([...reasons].filter((why) => !needed.has(why))).toEqual([])
  })
})
