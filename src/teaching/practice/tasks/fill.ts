// Gives each drawn task its namespace, its nodes and the values of its variables.
import { Picker } from "../picker.ts"
import { pickValues, readFilled } from "../template.ts"
import type { DrawnTask } from "./draw.ts"
import { taskShape, type TaskFields } from "./format.ts"

export interface FilledTask extends DrawnTask {
  readonly fields: TaskFields
  readonly namespace: string
  /** The workers that no other task uses. */
  readonly nodes: readonly string[]
}

/** The workers that all tasks share are node-1 and node-2. */
export const sharedNodeCount = 2

// No name contains another. Changing these lists changes every exam.
const namespaces =
  `alder aspen basalt birch cedar cobalt coral delta ember fjord garnet hazel indigo jasper juniper kelp
  larch maple nickel onyx pearl quartz rowan sierra topaz tundra umber walnut willow zinc`.split(/\s+/)
const applications = `billing booking catalog checkout courier gallery invoices ledger mailer orders payroll pricing
  profiles ratings reports search shipping tickets tracker wallet`.split(/\s+/)

/** `skipped` is the number of tasks before these in their set, so that they keep their namespaces without them. */
export function fillTasks(drawn: readonly DrawnTask[], seed: number, skipped = 0): readonly FilledTask[] {
  const unused = new Picker(seed, "tasks/namespaces").shuffled(namespaces).slice(0, namespaces.length - skipped)
  let nodeCount = sharedNodeCount
  return drawn.map((each) => {
    const { task } = each
    const picker = new Picker(seed, `task/${task.id}`)
    const namespace = unused.pop() as string
    const nodes = Array.from({ length: task.nodes ?? 0 }, () => `node-${++nodeCount}`)
    const app = picker.one(applications)
    const known = {
      ns: namespace,
      app,
      workload: `workload('Deployment', '${app}', '${namespace}')`,
      ...Object.fromEntries(nodes.map((node, i) => [i === 0 ? "node" : "node2", node])),
    }
    const fields = readFilled(task, pickValues(task, task.variables, known, picker), taskShape)
    return { ...each, fields, namespace, nodes }
  })
}
