// In edition 2, the goal of the stage Mitigation asked for more than the alert that paged the learner. It now also
// accepts what resolves that alert. Whatever met it before still does, and the fix keeps its stricter condition.
//
// Some alerts can be silenced without helping anyone: by uncordoning a node that must be drained, by taking back a
// scale-up, or by waiting for an OOM kill. Their goals stay as they are.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { pagingAlertsOf } from "../incident/paging.ts"

/** Parts of conditions, each with its replacement. */
const relaxed: readonly (readonly [RegExp, string])[] = [
  // The thresholds of the alerts QueueBacklog and DataStale.
  [/(?<term>'\/tmp\/backlog', '[^']+'\)\.text\.trim\(\)\)) <= 10/g, "$<term> <= 20"],
  [/max\(published_data_age_seconds\) < 30/g, "max(published_data_age_seconds) <= 60"],
  // Kubernetes replaces a failed node's Pods by itself, but only after 5m40s. Until then, a recovery is the learner's.
  [/nodes\(\)\.all\(n, n\.ready == 'True' \|\| n\.unschedulable\)/g, "$& || since('cause') < duration('5m30s')"],
]

const relax = (condition: string): string =>
  relaxed.reduce((text, [part, replacement]) => text.replaceAll(part, replacement), condition)

/** The alerts about users' requests, each with the feedback while it fires. */
const userAlerts = new Map([
  ["UserRequestsFailing", "Users' requests are failing."],
  ["UserRequestsSlow", "More than 10% of users' requests take over 500 ms."],
])

/** The goal with the alert's measure. Other goals are returned as they are. */
export function withAlertMeasure(script: JsonObject, goal: JsonObject): JsonObject {
  if (goal["stage"] !== "Mitigation") return goal
  const unless = listAt(goal, "unless").map((entry) => ({ ...entry, when: relax(textAt(entry, "when")) }))
  const amended = { ...goal, expect: relax(textAt(goal, "expect")), unless }
  return pagingAlertsOf(script).some((name) => userAlerts.has(name)) ? withUserAlerts(script, amended) : amended
}

/**
 * The goal began with two requirements: that no request fails, and that none is slow. Both alerts must be quiet to
 * replace them, because making slow requests fail fast helps no user.
 */
function withUserAlerts(script: JsonObject, goal: JsonObject): JsonObject {
  const [expect, unless] = [textAt(goal, "expect"), listAt(goal, "unless")]
  const alerts = listAt(script, "alerts").filter((alert) => userAlerts.has(textAt(alert, "name")))
  const levels = unless.filter((entry) => textAt(entry, "when").startsWith("!(traffic('users', "))
  const flawless = levels.map((entry) => textAt(entry, "when").slice("!".length)).join(" && ")
  const [first] = levels
  if (!first || !expect.startsWith(flawless) || alerts.length < userAlerts.size) return goal

  const quiet = quietCondition(alerts)
  const whileFlawed = (condition: string, say: string): JsonObject => ({ when: `${condition} && !(${flawless})`, say })
  return {
    ...goal,
    // As one comparison, the old condition is never the closer alternative, so a finding speaks of the alert.
    expect: `((${flawless}) == true || ${quiet})${expect.slice(flawless.length)}`,
    unless: [
      ...unless.slice(0, unless.indexOf(first)),
      ...[...userAlerts].map(([name, say]) => whileFlawed(`firing('${name}')`, say)),
      whileFlawed(`!(${quiet})`, "No alert about users' requests is firing now. That must last for about a minute."),
      ...unless.slice(unless.indexOf(first) + levels.length),
      // These remain for a cluster whose Prometheus is down.
      ...levels,
    ],
  }
}

/**
 * An alert that is close to its threshold resolves by chance at times, so its expression must also have been false for
 * a further window of its rates. That is the script's expression, because the learner can edit the rule.
 */
function quietCondition(alerts: readonly JsonObject[]): string {
  const recent = alerts.map((alert) => `promql('count_over_time((${textAt(alert, "expr")})[45s:15s])')`)
  return [
    "promql('sum(rate(user_requests_total[45s])) > 0').size() > 0",
    ...alerts.map((alert) => `!firing('${textAt(alert, "name")}')`),
    // The empty list keeps a finding from quoting the first query as if it were the reason.
    `([] + ${recent.join(" + ")}).size() == 0`,
  ].join(" && ")
}
