import { useEffect } from "react"
import { usersEntry } from "../../../../worker/protocol/metrics.ts"
import type { ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import { useCan } from "../../../cluster/engine/policy.ts"
import { world } from "../../../cluster/engine/world.ts"
import { chooseDisplay } from "../../../stage/diagram/direction.ts"
import { diagramView, showDefaultView, showView, setGraphOptions } from "../../../view-state/diagram-view.ts"

/** Long enough that the start of an incident stays in the graphs until its end. */
const rangeMinutes = 60

/** Users' requests are followed on the map. Other alerts can be about a node, which only the Cluster view draws. */
function showRevealedCluster(): void {
  const [alert] = world.getState().diagram.incidentAlerts ?? []
  if (alert?.entry === usersEntry) showDefaultView("application")
  else showView("cluster")
}

/**
 * Opens the Metrics view when a scenario opens that has alerts, or that names a tab of that view. The hint that reveals
 * an incident's cluster replaces the graphs with it.
 */
export function useDashboard({ status, alerts, diagram, isIncident }: ScenarioRunView): void {
  const isDue = status === "playing" && (alerts !== undefined || diagram?.metrics !== undefined)
  useEffect(() => {
    if (!isDue) return
    chooseDisplay({ metrics: undefined, workload: undefined })
    setGraphOptions({ rangeMinutes, byPod: false })
    showView("metrics")
  }, [isDue])
  const isRevealed = useCan("seeInternals") && isDue && isIncident === true
  useEffect(() => {
    if (isRevealed && diagramView.getState().view === "metrics") showRevealedCluster()
  }, [isRevealed])
  // The next scenario may have no Prometheus, and the next incident has no graphs until it opens.
  const hasAlerts = alerts !== undefined
  useEffect(
    () => () => {
      if (hasAlerts && diagramView.getState().view === "metrics") showDefaultView()
    },
    [hasAlerts],
  )
}
