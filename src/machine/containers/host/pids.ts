// The PIDs that a node gives to the processes of its runtime.
import type { Disk } from "../../../core/sim/types.ts"

const counterKey = "runtime/pid"
/** In each block of this size, the PIDs below `firstPid` belong to systemd's units. */
const block = 2 ** 16
const firstPid = 1_020
const pidMax = 2 ** 22
/** Leaves room for a process's supervisor before it, and for its children after it. */
const spacing = 61

export const initPid = 1

/** The PID of the shim or monitor that is started just before a process. */
export const supervisorOf = (pid: number): number => pid - 19

export function allocatePid(disk: Disk): number {
  const next = (((disk.read(counterKey) as number | undefined) ?? 0) + spacing) % pidMax
  const pid = Math.max(next, next - (next % block) + firstPid)
  disk.write(counterKey, pid)
  return pid
}
