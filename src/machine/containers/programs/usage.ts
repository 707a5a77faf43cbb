// How programs account for the CPU time and memory that they use. See ../resources/.
import type { Context } from "../../../core/sim/types.ts"
import { updateCgroup } from "../resources/accounting.ts"
import { cgroupOf } from "../resources/cgroups.ts"
import { count, countedBytes } from "../resources/counters.ts"
import type { ProcessConfig } from "./contract.ts"

type Process = Pick<ProcessConfig, "container">

/** Adds CPU time to a process's usage. */
export const compute = (context: Context, { container }: Process, micros: number): void =>
  count(context, container, micros)

/** Sets the memory that a process holds beyond its resting usage. */
export function hold(context: Context, { container }: Process, bytes: number): void {
  const before = cgroupOf(context.disk, container)?.heldBytes ?? countedBytes(context.disk, container)
  if (before !== bytes && !updateCgroup(context, container, { heldBytes: bytes }))
    count(context, container, 0, { bytes })
}
