import { readConfiguration, type PodSecurityConfiguration } from "../../../core/api/pod-security/configuration.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { flagOf } from "../../../machine/containers/images/component.ts"
import { exitWith, fileOf, writeOutput, type ProcessConfig } from "../../../machine/containers/programs/contract.ts"
import type { Context } from "../../../core/sim/types.ts"

/** Reads `--admission-control-config-file` in the server's container. If it cannot be used, the process exits. */
export function loadAdmissionConfiguration(
  context: Context,
  config: Json,
): { readonly podSecurity?: PodSecurityConfiguration } {
  if (!isObject(config) || !config["argv"]) return {}
  const process = config as ProcessConfig
  const path = flagOf(process, "admission-control-config-file")
  if (path === undefined) return {}
  const read = readConfiguration(path, (file) => fileOf(context, process, file))
  if (read.ok) return { podSecurity: deepFreeze(read.value) }
  writeOutput(context, process, `Error: failed to apply admission: ${read.error}\n`)
  exitWith(context, process, 1)
  return {}
}
