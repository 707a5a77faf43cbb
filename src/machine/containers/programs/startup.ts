import { instantAt, type Instant } from "../../../core/base/instant.ts"
import { commandFailed, klogLine, type Level } from "../../config/klog.ts"
import { StartupError, type Startup } from "../../config/startup.ts"
import type { Context } from "../../../core/sim/types.ts"
import { normalizePath } from "../files/filesystem.ts"
import { exitWith, fileOf, writeOutput, type ProcessConfig } from "./contract.ts"
import { resolveHost } from "../../net/host-names.ts"
import { ownAddress } from "../../net/host-network.ts"

const timeOf = ({ epochMicros, now }: Context): Instant => instantAt(epochMicros as Instant, now)

/** Writes a line in klog's format to a container's log. */
export function klog(context: Context, process: Pick<ProcessConfig, "container">, level: Level, text: string): void {
  writeOutput(context, process, `${klogLine(level, timeOf(context), 1, text)}\n`)
}

export function machineOf(context: Context): Pick<Startup, "hostName" | "address" | "resolve"> {
  const address = ownAddress(context)
  const resolve = (host: string): string => (host === "localhost" ? "127.0.0.1" : resolveHost(context, host))
  return { hostName: context.hostName, address, resolve }
}

/** Why a component last exited by itself. It is kept until the component starts again. */
export interface ExitError {
  /** The ExecStartPre command that failed, if the main process never started. */
  readonly preStart?: string
  readonly message: string
  /** As systemd prints it. */
  readonly status: string
}

/** By the name of the process, or by the path of a static Pod manifest that could not be read. */
export const exitErrorKey = (process: string): string => `exit-errors/${process}`

export function noteError(
  { disk, name }: Pick<Context, "disk" | "name">,
  message: string | undefined,
  status = "1/FAILURE",
): void {
  const key = exitErrorKey(name)
  if (message !== undefined) disk.write(key, { message, status } satisfies ExitError)
  else if (disk.read(key) !== undefined) disk.remove(key)
}

export const startupOf = (context: Context, process: ProcessConfig): Startup => ({
  ...machineOf(context),
  env: process.env,
  argv: process.argv,
  now: timeOf(context),
  read: (path) => fileOf(context, process, normalizePath(path)),
  log: (level, text) => klog(context, process, level, text),
})

/**
 * Reads a component's configuration in its container. If `read` throws a {@link StartupError}, the error is logged,
 * the process exits with 1, and the result is undefined.
 */
export function configure<T>(context: Context, process: ProcessConfig, read: (startup: Startup) => T): T | undefined {
  noteError(context, undefined)
  try {
    return read(startupOf(context, process))
  } catch (error) {
    if (!(error instanceof StartupError)) throw error
    if (error.isUsage) writeOutput(context, process, `Error: ${error.message}\n`)
    else klog(context, process, "E", commandFailed(error.message))
    noteError(context, error.message)
    exitWith(context, process, 1)
    return undefined
  }
}
