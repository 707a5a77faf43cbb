// Commands and loops of a shell that use CPU or memory.
import type { Micros } from "../../base/time.ts"
import type { Context } from "../../sim/types.ts"
import { setLoad } from "../resources/accounting.ts"
import { cgroupOf } from "../resources/cgroups.ts"
import { finishAt } from "../resources/cpu.ts"
import type { StartLoad } from "./commands/contract.ts"
import type { ProcessConfig } from "./contract.ts"
import { change, wake, type Runs } from "./run-state.ts"
import { compute } from "./usage.ts"

/** Holds a load until its time is over or its run ends. */
export function startLoad(
  runs: Runs,
  context: Context,
  { container }: ProcessConfig,
  run: number,
  did: Pick<StartLoad, "load" | "until">,
): void {
  change(runs, run, { loadedContainer: container })
  setLoad(context, container, `run/${run}`, did.load)
  if (did.until) wake(context, run, did.until.micros, did.until.argv)
}

/** A background job takes a process ID until it ends. */
export function countJob(runs: Runs, context: Context, config: ProcessConfig, run: number): void {
  startLoad(runs, context, config, run, { load: { processes: 1 } })
}

export function endLoad(runs: Runs, context: Context, run: number): void {
  const container = runs.active.get(run)?.loadedContainer
  if (container !== undefined) setLoad(context, container, `run/${run}`)
}

/** Handles a shell that loops without waiting. It resumes once it has had this much CPU time. */
export function spin(context: Context, config: ProcessConfig, run: number, micros: Micros): void {
  if (cgroupOf(context.disk, config.container)) compute(context, config, micros)
  wake(context, run, finishAt(context, config, context.now, micros, run) - context.now)
}
