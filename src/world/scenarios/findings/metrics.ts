// What a query returns, and why an alert does or does not fire.
import { formatDuration } from "../../../core/base/duration.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { millis, seconds } from "../../../core/base/time.ts"
import { Unmeasured } from "../../../core/cel/values.ts"
import type { Labels } from "../../../core/promql/labels.ts"
import type { RunningPrometheus } from "../../../kubernetes/monitoring/contract.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { whyUnavailable } from "../conditions/metrics.ts"
import { kinds } from "../conditions/objects.ts"
import { expectation, type Comparison } from "./comparisons.ts"
import type { Part, Statement } from "./contract.ts"
import { accessOf, callBehind, shown, stringArguments } from "./places.ts"
import { code } from "./wording.ts"

/** Undefined for a part that does not read Prometheus. */
export function metricStatement(
  { reader }: EvalContext,
  term: Part,
  comparison: Comparison | undefined,
): Statement | undefined {
  const call = callBehind(comparison?.actual ?? term, "promql", "firing")
  if (!call) return undefined
  const monitoring = reader.monitoring()
  if (monitoring.type !== "running") return { found: whyUnavailable[monitoring.type] }
  const [argument = ""] = stringArguments(call)
  if (call.function === "firing") return alertStatement(reader, monitoring, argument)
  const query = `The query ${code(oneLine(argument))}`
  const result = monitoring.query(argument)
  if (!result.ok) return { found: `${query} fails with ${code(result.error)}` }
  if (call.items.length === 0)
    return {
      found: `${query} returns nothing`,
      details: [...missingMetrics(monitoring, argument), ...downTargets(monitoring)],
    }
  if (comparison && accessOf(comparison.actual)?.key === "value")
    return {
      found: `${query} returns ${comparison.actual.error instanceof Unmeasured ? "NaN" : shown(comparison.actual)}`,
      should: expectation(comparison),
    }
  return { found: `${query} returns ${call.items.length} series`, rejected: 1, details: downTargets(monitoring) }
}

const oneLine = (expression: string): string => expression.trim().replaceAll(/\s+/g, " ")

const missingMetrics = (prometheus: RunningPrometheus, query: string): readonly string[] =>
  prometheus.notesOn(query).map((note) => `In Orrery, ${note}.`)

function downTargets(prometheus: RunningPrometheus): readonly string[] {
  const down = prometheus.targets().find(({ health }) => health === "down")
  return down ? [`A target of the job ${code(down.job)} is down: ${code(down.lastError)}.`] : []
}

function subjectOf(labels: Labels): string {
  const pairs = Object.entries(labels).filter(([name]) => !["alertname", "severity", "job", "instance"].includes(name))
  return pairs.length > 0 ? ` for ${code(pairs.map(([name, value]) => `${name}="${value}"`).join(", "))}` : ""
}

/** Why the Prometheus Operator last rejected a rule of this name. */
function rejectionOf({ store }: EvalContext["reader"], name: string): string | undefined {
  return (store?.objects(kinds.events) ?? [])
    .filter((event) => textAt(event, "reason") === "InvalidConfiguration")
    .toSorted(
      (a, b) => Number(textAt(a, "metadata", "resourceVersion")) - Number(textAt(b, "metadata", "resourceVersion")),
    )
    .map((event) => textAt(event, "message").split(`${JSON.stringify(name)}: `)[1])
    .findLast((reason) => reason !== undefined)
}

function alertStatement(reader: EvalContext["reader"], prometheus: RunningPrometheus, name: string): Statement {
  const rules = prometheus.alertingRules(name)
  const [first] = rules
  if (!first) {
    const rejection = rejectionOf(reader, name)
    return {
      found: `Prometheus has no alerting rule named ${code(name)}`,
      details: [
        rejection
          ? `A warning Event says that it was rejected: ${code(rejection)}.`
          : "A new PrometheusRule takes about 10 seconds to load, and one that is invalid gets a warning Event.",
      ],
    }
  }
  const title = `The alert ${code(name)}`
  const broken = rules.find(({ lastError }) => lastError !== "")
  if (broken) return { found: `${title} cannot be evaluated: ${code(broken.lastError)}` }
  if (rules.some(({ isEvaluated }) => !isEvaluated)) return { found: `${title} has not been evaluated yet` }
  const alerts = rules.flatMap(({ alerts: own, forMs }) => own.map((alert) => ({ ...alert, forMs })))
  const firing = alerts.find(({ state }) => state === "firing")
  if (firing)
    return {
      found: `${title} is firing${subjectOf(firing.labels)} with the value ${Number(firing.value.toPrecision(3))}`,
      should: "be quiet",
    }
  const pending = alerts.find(({ state }) => state === "pending")
  if (pending) {
    const active = formatDuration(seconds(Math.floor((prometheus.nowMs - pending.activeAtMs) / 1_000)))
    return {
      found: `${title} is still pending after ${active}, because its \`for\` is ${formatDuration(millis(pending.forMs))}`,
    }
  }
  const details = missingMetrics(prometheus, first.expr)
  return {
    found: `${title} is not firing, because ${code(oneLine(first.expr))} returns nothing`,
    ...(details.length > 0 && { details }),
  }
}
