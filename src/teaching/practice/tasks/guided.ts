// Writes one task of a set as a scenario for practice, in a cluster of its own.
import type { DiagramPart } from "../../../world/scenarios/direction.ts"
import type { Bank } from "./bank.ts"
import { guidedNameOf, nameOf, type GuidedCode } from "./code.ts"
import type { Track } from "./curriculum.ts"
import { DrawError, drawTasks } from "./draw.ts"
import { fillTasks, type FilledTask } from "./fill.ts"
import { clusterOf, taskOf, yamlOf } from "./generate.ts"
import { practiceFields } from "./practice-script.ts"
import { isSetUp, setupOf } from "./setup.ts"

const applicationParts: readonly DiagramPart[] = [
  "nodes",
  "workloads",
  "services",
  "routes",
  "config",
  "storage",
  "scheduling",
]

/** What the diagram draws besides the applications. */
const trackParts: Readonly<Partial<Record<Track, readonly DiagramPart[]>>> = {
  shipping: ["replicasets"],
  policy: ["meters", "rbac"],
  cluster: ["control-plane", "agents"],
  security: ["control-plane", "rbac"],
}

/** The task has the same names and values as in its set. Throws a `DrawError` for an impossible code. */
export function generateGuidedTask(bank: Bank, code: GuidedCode): string {
  const { set, number } = code
  const tasks = fillTasks(drawTasks(bank, set).slice(number - 1, number), set.seed, number - 1)
  const [filled] = tasks
  if (!filled) throw new DrawError(`${nameOf(set)} has no task ${number}.`)
  const { namespace, fields } = filled
  const { title, text, hint, explanation, solution, track } = fields
  const task = {
    ...taskOf(filled, tasks),
    title,
    text: text.trimEnd(),
    explanation,
    solution: solution.map((command) => ({ ...command })),
  }
  return yamlOf({
    apiVersion: "orrery.dev/v1alpha1",
    kind: "Scenario",
    metadata: { name: guidedNameOf(code).replace(/_.*/, "") },
    spec: {
      description: descriptionOf(filled),
      cluster: clusterOf(tasks, set.edition),
      taskSet: guidedNameOf(code),
      diagram: { show: [...applicationParts, ...(trackParts[track] ?? [])], messages: "none" },
      timeline: setupOf(tasks, [`kubectl config use-context ${namespace}`]),
      openWhen: isSetUp,
      ...practiceFields(task, hint),
    },
  })
}

const descriptionOf = ({ namespace, nodes, fields: { host } }: FilledTask): string =>
  [
    `kubectl is set to the namespace \`${namespace}\`.`,
    ...(host === undefined ? [] : [`Connect to the machine with \`ssh ${host}\`.`]),
    ...(nodes.length === 0 ? [] : ["The taint `dedicated` is not a fault: leave it in place."]),
  ].join(" ")
