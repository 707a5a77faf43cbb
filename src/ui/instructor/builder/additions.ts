// The steps and goals that the Add buttons write, with values from the cluster so that they work as they are.
import type { JsonObject } from "../../../core/base/json.ts"
import { text, valueAt } from "../../../core/base/json-path.ts"
import { allowedBeside, writeGoal, type GoalKind, type GoalValues } from "./goal-kinds.ts"
import {
  destinationKey,
  webServices,
  type Destination,
  type Inventory,
  type Service,
  type Workload,
} from "./inventory.ts"
import { appended, itemsOf, listOf, namesOf, slugOf, startOf, uniqueName } from "./spec.ts"
import type { Edit } from "./yaml-edit.ts"

/** The edit that installs the controllers which these destinations need, if any is missing. */
export function addonEdits(spec: JsonObject, destinations: readonly Destination[]): readonly Edit[] {
  const installed = listOf(spec["addons"])
  const all = [...new Set([...installed, ...destinations.flatMap(({ addon }) => addon ?? [])])]
  return all.length > installed.length ? [[["addons"], all]] : []
}

/** The stream of user requests to a destination, and the edits that add it if the scenario has none. */
export function flowTo(
  spec: JsonObject,
  destination: Destination,
): { readonly flow: string; readonly edits: readonly Edit[] } {
  const [flows, { name, fields }] = [itemsOf(spec, "traffic"), destination]
  const existing = flows.find((each) => destinationKey(each) === destinationKey(fields))
  if (existing) return { flow: text(existing["name"]), edits: [] }
  const flow = uniqueName(flows.length === 0 ? "users" : slugOf(`${name.slice(0, 30)}-users`), namesOf(flows))
  return {
    flow,
    edits: [
      appended(spec, "traffic", { name: flow, ...fields, rps: 5, failOn4xx: true }),
      ...addonEdits(spec, [destination]),
    ],
  }
}

/** Where users go unless the author chooses. Users of a node port keep trying a node that is down, which few stories want. */
export const usualDestination = ({ destinations }: Inventory): Destination | undefined =>
  destinations.find(({ way }) => way !== "NodePort")

export const workloadValues = ({ kind, name, namespace, selector, containers }: Workload): Partial<GoalValues> => ({
  kind,
  workload: name,
  namespace,
  selector,
  image: containers[0]?.image ?? "",
})

export const serviceValues = ({ name, namespace, port }: Service): Partial<GoalValues> => ({
  service: name,
  serviceNamespace: namespace,
  port: String(port),
})

/** What the cluster must have for each kind of goal. */
export const needsOf: Readonly<Record<GoalKind, readonly ("flow" | "workload" | "service")[]>> = {
  answers: ["flow"],
  staysUp: ["flow"],
  fast: ["flow"],
  replicas: ["workload"],
  image: ["workload"],
  connects: ["workload", "service"],
  isolated: ["service"],
  survivesNode: ["service"],
  survivesRollout: ["workload", "service"],
  survivesHang: ["workload"],
  nodes: [],
  deploys: [],
  safeguards: [],
}

export const canAdd = (kind: GoalKind, spec: JsonObject, inventory: Inventory): boolean =>
  needsOf[kind].every(
    (need) =>
      ({
        flow: itemsOf(spec, "traffic").length + inventory.destinations.length,
        workload: inventory.workloads.length,
        service: inventory.services.length,
      })[need] > 0,
  )

/** The steps that break something, in the order of their times. */
function failureSteps(spec: JsonObject): readonly string[] {
  const steps = itemsOf(spec, "timeline")
  const failures = steps.filter(
    (step) =>
      "fault" in step ||
      ["run", "kubectl", "apply", "patch", "delete", "traffic"].some(
        (action) => valueAt(step, ["do", action]) !== undefined,
      ),
  )
  const timeOf = (name: string): number => startOf(steps, name) ?? Number.MAX_SAFE_INTEGER
  return namesOf(failures).toSorted((a, b) => timeOf(a) - timeOf(b))
}

const hyphenated = (name: string): string =>
  slugOf(name.replaceAll(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, "-"))

export function goalAddition(kind: GoalKind, spec: JsonObject, inventory: Inventory, nodes: number): readonly Edit[] {
  const [workload] = inventory.workloads
  const [web = inventory.services[0]] = webServices(inventory)
  const destination = usualDestination(inventory)
  const [firstFlow] = namesOf(itemsOf(spec, "traffic"))
  const { flow, edits } =
    needsOf[kind].includes("flow") && firstFlow === undefined && destination
      ? flowTo(spec, destination)
      : { flow: firstFlow, edits: [] }
  const { title, ...goal } = writeGoal(kind, {
    ...(workload && workloadValues(workload)),
    ...(web && serviceValues(web)),
    flow,
    ratio: kind === "staysUp" ? "0.5" : "0.99",
    time: "200ms",
    count: String(kind === "nodes" ? nodes : workload?.replicas),
    allowed: allowedBeside(["probes", "replicas", "application", "objects", "security"]),
  } as GoalValues)
  // A goal of recovery counts from the last failure, so that it cannot pass before that has happened.
  const since = failureSteps(spec).at(kind === "staysUp" ? 0 : -1)
  const timing = kind === "safeguards" ? {} : { ...(since !== undefined && { since }), within: "5m" }
  const unique = uniqueName(hyphenated(kind), namesOf(itemsOf(spec, "goals")))
  return [...edits, appended(spec, "goals", { name: unique, title, ...timing, ...goal })]
}

/** In a drill, students are told of a step only when the run has ended, unless it is a message to them. */
export const isHiddenInDrill = (step: JsonObject): boolean => valueAt(step, ["do", "say"]) === undefined

export function stepAddition(spec: JsonObject, name: string, at: string, action: JsonObject): Edit {
  const unique = uniqueName(hyphenated(name), namesOf(itemsOf(spec, "timeline")))
  return appended(spec, "timeline", {
    name: unique,
    at,
    ...action,
    ...(isHiddenInDrill(action) && !("experiment" in spec) && { reveal: "OnGoal" }),
  })
}
