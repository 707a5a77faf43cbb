// The steps and goals that the Add buttons write, with values from the cluster so that they work as they are.
import type { JsonObject } from "../../core/base/json.ts"
import { text, valueAt } from "../../core/base/json-path.ts"
import { allowedBeside, writeGoal, type GoalKind, type GoalValues } from "./goal-kinds.ts"
import { trafficTarget, webServices, type Inventory, type Service, type Workload } from "./inventory.ts"
import { appended, itemsOf, namesOf, slugOf, startOf, uniqueName } from "./spec.ts"
import type { Edit } from "./yaml-edit.ts"

/** The stream of user requests to a Service, and the edit that adds it if the scenario has none. */
export function flowTo(spec: JsonObject, service: Service): { readonly flow: string; readonly edits: readonly Edit[] } {
  const [flows, to] = [itemsOf(spec, "traffic"), trafficTarget(service)]
  const existing = flows.find((each) => `svc/${text(each["to"]).replace(/^(svc|service)\//, "")}` === to)
  if (existing) return { flow: text(existing["name"]), edits: [] }
  const flow = uniqueName(flows.length === 0 ? "users" : slugOf(`${service.name}-users`), namesOf(flows))
  return { flow, edits: [appended(spec, "traffic", { name: flow, to, rps: 5, failOn4xx: true })] }
}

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
        flow: itemsOf(spec, "traffic").length + webServices(inventory).length,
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
      ["run", "kubectl", "patch", "delete", "traffic"].some((action) => valueAt(step, ["do", action]) !== undefined),
  )
  const timeOf = (name: string): number => startOf(steps, name) ?? Number.MAX_SAFE_INTEGER
  return namesOf(failures).toSorted((a, b) => timeOf(a) - timeOf(b))
}

export function goalAddition(kind: GoalKind, spec: JsonObject, inventory: Inventory, nodes: number): readonly Edit[] {
  const [workload] = inventory.workloads
  const [web = inventory.services[0]] = webServices(inventory)
  const [firstFlow] = namesOf(itemsOf(spec, "traffic"))
  const { flow, edits } =
    needsOf[kind].includes("flow") && firstFlow === undefined && web
      ? flowTo(spec, web)
      : { flow: firstFlow, edits: [] }
  const { name, ...goal } = writeGoal(kind, {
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
  const unique = uniqueName(name, namesOf(itemsOf(spec, "goals")))
  return [...edits, appended(spec, "goals", { name: unique, ...timing, ...goal })]
}

/** Students are told of a step only when the run has ended, unless it is a message to them. */
export function stepAddition(spec: JsonObject, name: string, at: string, action: JsonObject): Edit {
  const isMessage = valueAt(action, ["do", "say"]) !== undefined
  const unique = uniqueName(
    slugOf(name.replaceAll(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, "-")),
    namesOf(itemsOf(spec, "timeline")),
  )
  return appended(spec, "timeline", { name: unique, at, ...action, ...(!isMessage && { reveal: "OnGoal" }) })
}
