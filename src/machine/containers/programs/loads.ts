// Commands and loops of a shell that use CPU or memory.
import type { Micros } from "../../../core/base/time.ts"
import { wake } from "../../processes/host.ts"
import { completeCommand, writeCommandOutput } from "../../processes/lifecycle.ts"
import { commandOf, update } from "../../processes/table.ts"
import { done } from "../../shell/commands/contract.ts"
import { setLoad } from "../resources/accounting.ts"
import { cgroupOf } from "../resources/cgroups.ts"
import { finishAt } from "../resources/cpu.ts"
import { canFork } from "../resources/pids.ts"
import type { StartLoad } from "./commands/contract.ts"
import type { ContainerHost } from "./process-table.ts"
import { compute } from "./usage.ts"

/** Holds a load until its time is over or its command ends. */
export function startLoad(host: ContainerHost, id: number, { load, output, forkError, until }: StartLoad): void {
  const { table, context, config } = host
  writeCommandOutput(host, id, { fd: 1, text: output })
  if (forkError !== undefined && !canFork(context.disk, load.processes ?? 0))
    return completeCommand(host, id, done(1, "", forkError))
  if (!commandOf(table, id)) return
  setLoad(context, config.container, `command/${id}`, load)
  if (!until) return
  update(table, id, { activity: { type: "sleep", argv: until.argv } })
  wake(host, id, until.micros)
}

/** A background job takes a process ID until it ends. */
export const countJob = ({ context, config }: ContainerHost, id: number): void =>
  setLoad(context, config.container, `job/${id}`, { processes: 1 })

export function endLoad({ context, config }: ContainerHost, name: string): void {
  if (cgroupOf(context.disk, config.container)?.loads[name]) setLoad(context, config.container, name)
}

/** Handles a shell that loops without waiting. It resumes once it has had this much CPU time. */
export function spin(host: ContainerHost, id: number, micros: Micros): void {
  const { context, config } = host
  if (cgroupOf(context.disk, config.container)) compute(context, config, micros)
  wake(host, id, finishAt(context, config, context.now, micros, id) - context.now)
}
