import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Context, Disk } from "../../../core/sim/types.ts"
import type { Level } from "../../config/klog.ts"
import { noteError } from "../programs/startup.ts"

/** A line in a service's systemd journal. */
export interface JournalLine {
  readonly at: Micros
  /** "systemd" for a line that systemd writes about the service, and "plain" for one that is not in klog's format. */
  readonly level: Level | "systemd" | "plain"
  /** Which run of the service wrote the line: the process's `incarnation`, which changes on each restart. */
  readonly life: number
  /** Which boot of the machine it belongs to. */
  readonly boots: number
  readonly text: string
}

/** The maximum number of lines kept. The oldest are dropped first. */
const linesMax = 200
const keyOf = (service: string): string => `journal/${service}`

export const journalOf = (disk: Pick<Disk, "read">, service: string): readonly JournalLine[] =>
  (disk.read(keyOf(service)) as readonly JournalLine[] | undefined) ?? []

export function logService(
  { disk, now, incarnation, boots }: Context,
  service: string,
  level: JournalLine["level"],
  text: string,
): void {
  disk.write(
    keyOf(service),
    deepFreeze([...journalOf(disk, service), { at: now, level, life: incarnation, boots, text }].slice(-linesMax)),
  )
}

/** Ends a service that cannot start, with systemd's lines about that. */
export function failService(context: Context, error: string, status = "1/FAILURE"): undefined {
  const { name } = context
  logService(context, name, "systemd", `${name}.service: Main process exited, code=exited, status=${status}`)
  logService(context, name, "systemd", `${name}.service: Failed with result 'exit-code'.`)
  noteError(context, error, status)
  context.exit(1)
  return undefined
}
