// If an alert about users' requests paged the learner, what resolves it counts as a mitigation.
//
// Other alerts can be silenced without helping anyone, for example by uncordoning a node that must be drained. Their
// symptoms have conditions of their own.
import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { TeamSpec } from "./formats.ts"

export type Advice = TeamSpec["warnings"][number]

interface Recovery {
  readonly expect: string
  /** The feedback while an alert fires, and the one after that. */
  readonly firing: readonly Advice[]
  readonly waiting: Advice
}

/**
 * The condition that replaces `flawless`, which asks that no request fails or is slow. All the alerts about users must
 * be quiet, because making slow requests fail fast helps nobody. Undefined if `alert` is not one of them.
 */
export function recoveryFrom(alert: string, team: TeamSpec, flawless: string): Recovery | undefined {
  const { userAlerts } = team
  if (userAlerts?.firing[alert] === undefined) return undefined
  const quiet = quietCondition(team.alerts.filter((each) => textAt(each, "name") in userAlerts.firing))
  const whileFlawed = (condition: string, say: string): Advice => ({ when: `${condition} && !(${flawless})`, say })
  return {
    // As one comparison, `flawless` is never the closer alternative, so a finding speaks of the alert.
    expect: `(${flawless}) == true || ${quiet}`,
    firing: Object.entries(userAlerts.firing).map(([name, say]) => whileFlawed(`firing('${name}')`, say)),
    waiting: whileFlawed(`!(${quiet})`, userAlerts.waiting),
  }
}

/**
 * An alert that is close to its threshold resolves by chance at times, so its expression must also have been false for
 * a further window of its rates. That is the team's expression, because the learner can edit the rule.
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
