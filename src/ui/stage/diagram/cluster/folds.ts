// When the Cluster view may give up its nodes, and when it may give way to the map. Neither may hide the subject.
import type { DiagramPart } from "../../../../world/scenarios/direction.ts"
import { isHealthy } from "../cards/machine-cards.ts"
import { isSubject, type Display } from "../direction.ts"
import { withRole, type ClusterFacts } from "./facts.ts"

/** These are drawn in or on the machines. */
const partsOfMachines: readonly DiagramPart[] = [
  "meters",
  "agents",
  "scheduling",
  "control-plane",
  "external",
  "docker",
]
/** The map's closed cards have none of these. */
const partsInsideWorkloads: readonly DiagramPart[] = ["replicasets", "probes", "config", "storage", "rbac", "entrances"]

function isAboutMachines({ hosts, named, openNode, overview }: ClusterFacts, display: Display): boolean {
  const isNamedMachine = (key: string): boolean => key === "nodes" || hosts.some(({ name }) => key.includes(name))
  const hasFault = hosts.some(
    (host) => !isHealthy(host) || host.processes.some(({ condition }) => condition !== "running"),
  )
  return (
    Boolean(openNode ?? overview) ||
    hasFault ||
    named.some(isNamedMachine) ||
    partsOfMachines.some((part) => isSubject(display, part))
  )
}

/** The display with an area for each workload in place of the nodes, if nothing is lost by that. */
export function withoutNodes(facts: ClusterFacts, display: Display): Display {
  if (isAboutMachines(facts, display) || isSubject(display, "entrances")) return display
  const parts = display.parts.map((part) => (part === "nodes" ? "pods" : part))
  return { ...display, parts: isSubject(display, "namespaces") ? parts : parts.filter((part) => part !== "namespaces") }
}

/** Whether one card for each workload would still show what the view is about. */
export function canGiveWayToMap(facts: ClusterFacts, display: Display): boolean {
  const isAboutPods = display.facts.length > 0 || facts.named.some((key) => /^(pods|replicasets)\b/.test(key))
  return (
    withRole(facts, "workload").length > 1 &&
    !isAboutPods &&
    !isAboutMachines(facts, display) &&
    !partsInsideWorkloads.some((part) => isSubject(display, part))
  )
}
