import { containerdConfigPath } from "../../config/runtimes.ts"
import type { Context, Program } from "../../../core/sim/types.ts"
import { tomlDuplicateIn } from "../../config/toml.ts"
import { failService, logService } from "../host/journal.ts"
import { noteError } from "../programs/startup.ts"
import { criDisabledKey } from "./connection.ts"
import { criSockets } from "./cri.ts"
import { handleRuntimeEvent, startRuntime } from "./service.ts"
import { newRuntime, type RuntimeState } from "./state.ts"

/** containerd serves the CRI through a plugin, which its configuration can disable. */
export const containerd: Program<RuntimeState> = {
  name: "containerd",
  start(context, config) {
    const configuration = configurationOf(context)
    const error = configurationError(configuration)
    if (error !== undefined) {
      logService(context, "containerd", "plain", error)
      failService(context, error)
      return newRuntime("containerd", {})
    }
    noteError(context, undefined)
    if (isCriDisabledIn(configuration)) {
      context.disk.write(criDisabledKey, true)
      return newRuntime("containerd", {})
    }
    context.disk.remove(criDisabledKey)
    return startRuntime("containerd", criSockets.containerd, context, config)
  },
  handle: handleRuntimeEvent,
}

export function configurationOf({ disk }: Context): string {
  const text = disk.read(containerdConfigPath)
  return typeof text === "string" ? text : ""
}

/** Why containerd exits when it reads this configuration. */
export function configurationError(configuration: string): string | undefined {
  const duplicate = tomlDuplicateIn(configuration)
  return duplicate && `containerd: failed to unmarshal TOML: ${duplicate}`
}

/** `disabled_plugins` is the only setting that is read. */
export function isCriDisabledIn(configuration: string): boolean {
  const plugins = /^\s*disabled_plugins\s*=\s*\[([^\]]*)\]/m.exec(configuration)?.[1]
  return /["'](io\.containerd\.grpc\.v1\.)?cri["']/.test(plugins ?? "")
}
