// Tells a scenario's author why its alerts do not fire.
import type { Problem } from "../../../core/base/shape/shape.ts"
import type { Monitoring } from "../../../kubernetes/monitoring/contract.ts"
import type { ClusterReader } from "../conditions/cluster-reader.ts"
import { whyUnavailable } from "../conditions/metrics.ts"
import type { WrittenScript } from "../script/written.ts"
import { whyEmpty, whyMetricIsMissing } from "./alert-expression.on-demand.ts"
import { pagingAlertsOf } from "./paging.ts"

/** A sentence for each alert that the opening still waits for. */
export const whyNotPaged = (script: WrittenScript, reader: ClusterReader): readonly string[] =>
  pagingAlertsOf(script).flatMap((name) => {
    const why = whyNotFiring(reader.monitoring(), name)
    return why === undefined ? [] : [`The alert ${name} is not firing: ${why}`]
  })

function whyNotFiring(monitoring: Monitoring, name: string): string | undefined {
  if (monitoring.type !== "running") return whyUnavailable[monitoring.type]
  const [rule] = monitoring.alertingRules(name)
  if (!rule) return "Prometheus has not loaded its rule"
  if (rule.lastError !== "") return rule.lastError
  if (rule.alerts.some(({ state }) => state === "firing")) return undefined
  return (
    whyMetricIsMissing(monitoring, rule.expr) ??
    whyEmpty(monitoring, rule.expr) ??
    `its expression has not yet been true for ${rule.forMs / 1_000}s`
  )
}

/** Warns of alerts that need a metric which does not exist at the end of a run. */
export const alertWarnings = (script: WrittenScript, reader: ClusterReader): readonly Problem[] =>
  (script.alerts ?? []).flatMap(({ expr }, i) => {
    const monitoring = reader.monitoring()
    const why = monitoring.type === "running" ? whyMetricIsMissing(monitoring, expr) : undefined
    return why === undefined ? [] : [{ path: `alerts[${i}].expr`, message: `could not fire: ${why}` }]
  })
