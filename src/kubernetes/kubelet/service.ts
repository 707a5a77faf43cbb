// The kubelet as a systemd service: how it starts, and the journal lines for startup failures.
import { instantAt, type Instant } from "../../core/base/instant.ts"
import { prefixEnd } from "../../core/base/table.ts"
import { commandFailed } from "../../machine/config/klog.ts"
import { runtimeAt } from "../../machine/config/runtimes.ts"
import { ignoredSettingsOf, StartupError, type Startup } from "../../machine/config/startup.ts"
import { commandLine } from "../../machine/config/systemd.ts"
import { failService } from "../../machine/containers/host/journal.ts"
import { hostKernelOf, startKernel } from "../../machine/containers/host-kernel/running.ts"
import { swapTable } from "../../machine/containers/host-kernel/settings.ts"
import { machineOf, noteError } from "../../machine/containers/programs/startup.ts"
import { connectionError, dialError, validationError } from "../../machine/containers/runtime/connection.ts"
import { kubeletRuntime, kubeletRuntimeKey } from "../../machine/containers/runtime/records.ts"
import { linkTarget, readThroughLinks, resolveLinks } from "../../machine/shell/links.ts"
import type { Context } from "../../core/sim/types.ts"
import { readKubeletConfig } from "./configuration.ts"
import { withCurrentRole } from "./initial-role.ts"
import { log } from "./journal.ts"
import type { KubeletConfig } from "./node-status/node-status.ts"

const unit = "kubelet"
/** /bin is a link to /usr/bin. */
const executables = ["/usr/bin/kubelet", "/bin/kubelet", "kubelet"]

/** The kubelet's configuration from its unit and its files. Undefined if it cannot start; then it has exited. */
export function startService(context: Context, machine: KubeletConfig): KubeletConfig | undefined {
  startKernel(context)
  noteError(context, undefined)
  const argv = commandLine(context, unit)
  const systemdFails = (error: string, status: string): undefined => {
    log(context, "systemd", `${unit}.service: ${error}`)
    return failService(context, error, status)
  }
  if (!argv.ok) return systemdFails(argv.error, "1/FAILURE")
  const [executable = ""] = argv.value
  const readLink = (path: string): string | undefined => linkTarget(textOf(context.disk.read(path)))
  if (![executable, resolveLinks(executable, readLink)].some((path) => executables.includes(path ?? "")))
    return systemdFails(`Failed at step EXEC spawning ${executable}: No such file or directory`, "203/EXEC")
  try {
    const startup = startupOf(context, argv.value)
    const config = readKubeletConfig(
      { ...startup, log: (level, text) => log(context, level, text) },
      withCurrentRole(context.disk, machine),
    )
    const runtime = runtimeAt(config.runtimeEndpoint ?? "")
    if (runtime === undefined) return exitWithoutRuntime(context, config)
    if (runtime !== kubeletRuntime(context.disk)) context.disk.write(kubeletRuntimeKey, runtime)
    return config
  } catch (error) {
    if (!(error instanceof StartupError)) throw error
    log(context, "E", commandFailed(error.message))
    return failService(context, error.message, "1/FAILURE")
  }
}

const textOf = (entry: unknown): string | undefined => (typeof entry === "string" ? entry : undefined)

function startupOf(context: Context, argv: readonly string[]): Omit<Startup, "log"> {
  const readEntry = (path: string): string | undefined => {
    const kernel = path === "/proc/swaps" ? hostKernelOf(context) : undefined
    return kernel ? swapTable(kernel) : textOf(context.disk.read(path))
  }
  const read = (path: string): string | undefined => readThroughLinks(readEntry, path)
  const filesIn = (directory: string): readonly string[] | undefined => {
    const path = directory.replace(/\/+$/, "")
    const keys = Array.from(context.disk.entries(`${path}/`, prefixEnd(`${path}/`)), ([key]) => key)
    const exists = keys.length > 0 || context.disk.read(path) !== undefined
    return exists ? keys.filter((key) => read(key) !== undefined) : undefined
  }
  return {
    ...machineOf(context),
    argv,
    env: {},
    now: instantAt(context.epochMicros as Instant, context.now),
    read,
    filesIn,
  }
}

/** What a kubelet that started now would log about settings that are not simulated. */
export function ignoredSettings(context: Context, machine: KubeletConfig): readonly string[] {
  const argv = commandLine(context, unit)
  if (!argv.ok) return []
  return ignoredSettingsOf(startupOf(context, argv.value), (startup) => readKubeletConfig(startup, machine))
}

/** The kubelet's first CRI call has failed. */
export function exitWithoutRuntime(context: Context, { runtimeEndpoint = "" }: KubeletConfig): undefined {
  const cause = connectionError(context, runtimeEndpoint) ?? dialError(runtimeEndpoint.replace("unix://", ""))
  const error = `failed to run Kubelet: ${validationError(runtimeEndpoint, cause)}`
  log(context, "E", commandFailed(error))
  return failService(context, error, "1/FAILURE")
}
