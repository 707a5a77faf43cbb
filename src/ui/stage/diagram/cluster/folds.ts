// When the Cluster view may give up its nodes, and when it may give way to the map. Neither may hide the subject.
import type { HostView } from "../../../../worker/protocol/protocol.ts"
import type { DiagramPart } from "../../../../world/scenarios/direction.ts"
import { isHealthy } from "../cards/machine-cards.ts"
import { isSubject, type Display } from "../direction.ts"
import { fold } from "../layout/density.ts"
import { hasFailed, namesMachine, podsOn, withRole, type ClusterFacts } from "./facts.ts"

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

const hasVisitors = ({ visits }: ClusterFacts, { parts }: Display): boolean =>
  parts.includes("users") && visits.sources.length > 0

function isAboutMachines(facts: ClusterFacts, display: Display): boolean {
  const { hosts, openNode, overview } = facts
  // Without the nodes, the Pods of a dead one show that. No card would show any other fault of a machine.
  const isShownByPods = (host: HostView): boolean =>
    host.role === "worker" && !isHealthy(host) && podsOn(facts, host.name).length > 0
  return (
    Boolean(openNode ?? overview) ||
    (isSubject(display, "nodes") && !hasVisitors(facts, display)) ||
    hosts.some((host) => namesMachine(facts, host) || (hasFailed(host) && !isShownByPods(host))) ||
    partsOfMachines.some((part) => isSubject(display, part))
  )
}

/** The display at a step of `fold`. Areas replace the nodes. That happens one step later if a node has died. */
export function foldedDisplay(facts: ClusterFacts, whole: Display, step: number): Display {
  const display = step >= fold.services ? { ...whole, facts: [] } : whole
  const isDue = step >= (facts.hosts.some(hasFailed) ? fold.services : fold.nodes)
  // The nodes give way only to the visitors' way to the Pods.
  const isWorthIt = hasVisitors(facts, display) && withRole(facts, "pod").length > 0
  if (!isDue || !isWorthIt || isAboutMachines(facts, display) || isSubject(display, "entrances")) return display
  const parts = display.parts.map((part) => (part === "nodes" ? "pods" : part))
  return { ...display, parts: isSubject(display, "namespaces") ? parts : parts.filter((part) => part !== "namespaces") }
}

/** Whether one card for each workload would still show what the view is about. */
export function canGiveWayToMap(facts: ClusterFacts, display: Display): boolean {
  const isAboutPods = display.facts.length > 0 || facts.named.some((key) => /^(pods|replicasets)\b/.test(key))
  return (
    withRole(facts, "workload").length + withRole(facts, "route").length > 1 &&
    !isAboutPods &&
    !isAboutMachines(facts, display) &&
    !partsInsideWorkloads.some((part) => isSubject(display, part))
  )
}
