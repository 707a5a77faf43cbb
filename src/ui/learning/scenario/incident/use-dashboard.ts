import { useEffect } from "react"
import type { ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import { chooseDisplay } from "../../../stage/diagram/direction.ts"
import { diagramView, showDefaultView, showView, setGraphOptions } from "../../../view-state/diagram-view.ts"

/** Long enough that the start of an incident stays in the graphs until its end. */
const rangeMinutes = 60

/** Opens the Metrics view when a scenario opens that has alerts, or that names a tab of that view. */
export function useDashboard({ status, alerts, diagram }: ScenarioRunView): void {
  const isDue = status === "playing" && (alerts !== undefined || diagram?.metrics !== undefined)
  useEffect(() => {
    if (!isDue) return
    chooseDisplay({ metrics: undefined, workload: undefined })
    setGraphOptions({ rangeMinutes, byPod: false })
    showView("metrics")
  }, [isDue])
  // The next scenario may have no Prometheus, and the next incident has no graphs until it opens.
  const hasAlerts = alerts !== undefined
  useEffect(
    () => () => {
      if (hasAlerts && diagramView.getState().view === "metrics") showDefaultView()
    },
    [hasAlerts],
  )
}
