// Runs the commands of a unit's Exec settings. Only those that finish at once and need no shell are simulated.
import { baseName } from "../../../core/base/base-name.ts"
import { formatTime, instantAt, type Instant } from "../../../core/base/instant.ts"
import type { UnitCommand } from "../../../machine/config/systemd.ts"
import { logService } from "../../../machine/containers/host/journal.ts"
import { commonCommands } from "../../../machine/shell/commands/index.ts"
import { own } from "../../../machine/shell/variables.ts"
import type { Context } from "../../../core/sim/types.ts"
import { nodeFiles } from "../files.ts"
import type { KernelCommand } from "../kernel/command.ts"
import { modprobe, rmmod } from "../kernel/modules.ts"
import { swapoff, swapon } from "../kernel/swap.ts"
import { systemTools } from "../../../machine/containers/system-tools/index.ts"
import { nodeSystem } from "../../../machine/containers/system-tools/system.ts"

const kernelCommands: Readonly<Record<string, KernelCommand>> = {
  modprobe,
  rmmod,
  swapoff,
  swapon,
  sysctl: (args, here) => systemTools.sysctl(args, nodeSystem(here)),
}
const otherCommands = "chmod chown cp echo false install ln mkdir mv rm test touch true".split(" ")

function programOf({ argv: [path = ""] }: UnitCommand): KernelCommand | undefined {
  const name = baseName(path)
  if (!/^((\/usr)?\/s?bin\/)?[^/]+$/.test(path)) return undefined
  return otherCommands.includes(name) ? (commonCommands[name] as KernelCommand) : own(kernelCommands, name)
}

export const isSimulated = (command: UnitCommand): boolean => programOf(command) !== undefined

export interface CommandFailure {
  readonly command: string
  /** As systemd prints it: "1/FAILURE". */
  readonly status: string
}

/** Runs commands in order until one fails, and writes their output to the service's journal. */
export function runUnitCommands(
  context: Context,
  service: string,
  commands: readonly UnitCommand[],
): CommandFailure | undefined {
  const now = instantAt(context.epochMicros as Instant, context.now)
  const log = (level: "plain" | "systemd", text: string): void => logService(context, service, level, text)
  for (const command of commands) {
    const text = command.argv.join(" ")
    const result = programOf(command)?.(command.argv.slice(1), {
      context,
      files: nodeFiles(context, "/"),
      directory: "/",
      input: "",
      env: {},
      now,
      time: formatTime(now),
      dialect: "bash",
      readDevice: () => "",
    })
    if (!result) {
      log("systemd", `${service}.service: ${text} is not simulated, and was skipped`)
      continue
    }
    for (const line of `${result.output}${result.errors}`.split("\n").filter(Boolean)) log("plain", line)
    if (result.code === 0 || command.mayFail) continue
    const status = result.code === 1 ? "1/FAILURE" : String(result.code)
    log("systemd", `${service}.service: Control process exited, code=exited, status=${status}`)
    log("systemd", `${service}.service: Failed with result 'exit-code'.`)
    return { command: text, status }
  }
  return undefined
}
