// Faults go to the scenario runner, as they do from the page's instructor tools.
import type { JsonObject } from "../core/base/json.ts"
import { millis, plus, seconds } from "../core/base/time.ts"
import { scenarioRunnerOf } from "../world/cluster/hosts.ts"
import { manualStepPrefix } from "../world/scenarios/fault-injection.ts"
import type { ScenarioInput } from "../world/scenarios/inputs.ts"
import { readScenario } from "../world/scenarios/script/scenario.ts"
import { checkType, copyAsJson } from "./arguments.ts"
import type { Fault, InjectedFault } from "./contract.ts"
import { invalid, OrreryError } from "./errors.ts"
import type { Simulation } from "./simulation.ts"

/** The most steps that a scenario's timeline can have. */
const faultsMax = 100
/** Long enough for the runner's messages to reach the machines. */
const deliveryTime = millis(10)

export function readFault(given: Fault): JsonObject {
  checkType("fault", given, "object")
  const fault = copyAsJson("fault", given) as JsonObject
  const read = readScenario({ timeline: [{ name: "fault", at: "0s", fault }] })
  const [problem] = "problems" in read ? read.problems : []
  if (problem) throw invalid(`${problem.path.replace(/^.*?timeline\[0\]\./, "")}: ${problem.message}`)
  return fault
}

export async function injectFault(simulation: Simulation, fault: JsonObject): Promise<InjectedFault> {
  if (!simulation.runnerState?.runState) await send(simulation, { type: "play/start", script: { title: "Faults" } })
  const count = simulation.runnerState?.runState?.script.timeline?.length ?? 0
  if (count >= faultsMax) throw new OrreryError("failed", `a cluster takes at most ${faultsMax} faults`)
  const id = `${manualStepPrefix}${count + 1}`
  await send(simulation, { type: "play/fault", fault })
  const stepOf = () => simulation.runnerState?.runState?.steps.get(id)
  if (!stepOf()) {
    await simulation.runUntil(plus(simulation.now, seconds(1)), () => stepOf() !== undefined)
    await simulation.runUntil(plus(simulation.now, deliveryTime))
  }
  const { problem = "the scenario runner is not running", machines = [] } = stepOf() ?? {}
  if (problem !== "") throw new OrreryError("failed", `cannot inject ${fault["kind"] as string}: ${problem}`)
  return { id, machines: [...machines] }
}

export async function endFault(simulation: Simulation, fault: InjectedFault | undefined): Promise<void> {
  const id = fault?.id
  if (typeof id !== "string" || !simulation.runnerState?.runState?.steps.has(id))
    throw invalid("fault must be a result of this cluster's injectFault")
  await send(simulation, { type: "play/recover", cue: id })
}

async function send(simulation: Simulation, input: ScenarioInput): Promise<void> {
  simulation.send(scenarioRunnerOf(simulation.topology), input)
  await simulation.runUntil(plus(simulation.now, deliveryTime))
}
