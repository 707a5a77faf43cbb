import type { JsonObject } from "../../core/base/json.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import type { TopologyInput } from "../cluster/topology-inputs.ts"
import type { ScenarioInput } from "../scenarios/inputs.ts"
import type { HostInput } from "../../core/sim/inputs.ts"

/** When the first objects are created. Faults are injected from `faultsStart` and have all ended at `faultsEnd`. */
export const setupTime = seconds(20)
export const faultsStart = seconds(60)
export const faultsEnd = seconds(300)

/** A command line for the laptop's terminal. */
export interface Command {
  readonly type: "command"
  readonly line: string
  readonly stdin?: string
}

export type Action =
  | Command
  | { readonly type: "host"; readonly host: string; readonly input: HostInput }
  | { readonly type: "topology"; readonly input: TopologyInput }
  | { readonly type: "scenario"; readonly input: ScenarioInput }

export type PlanStep = Action & { readonly at: Micros }

export const command = (line: string): Command => ({ type: "command", line })

export const apply = (...objects: readonly JsonObject[]): Command => ({
  ...command("kubectl apply -f -"),
  stdin: objects.map((object) => JSON.stringify(object)).join("\n---\n"),
})
