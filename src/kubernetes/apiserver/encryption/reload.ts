// `--encryption-provider-config-automatic-reload`
import { deepFreeze } from "../../../core/base/freeze.ts"
import { minutes, plus } from "../../../core/base/time.ts"
import { structured } from "../../../machine/config/klog.ts"
import { StartupError } from "../../../machine/config/startup.ts"
import { startupOf } from "../../../machine/containers/programs/startup.ts"
import type { Context } from "../../../core/sim/types.ts"
import { retryUnreadable } from "../cache/feed.ts"
import { log } from "../log.ts"
import type { ApiServerState } from "../state.ts"
import { loadEncryption } from "./configuration.ts"

const pollInterval = minutes(1)

export function armEncryptionReload({ config }: ApiServerState, context: Context): void {
  if (config.encryption?.reloads)
    context.backgroundTimer("encryption", plus(context.now, pollInterval), { type: "apiserver/encryption" })
}

/** Reads the file again. If it is invalid, the server keeps its keys. */
export function reloadEncryption(state: ApiServerState, context: Context): void {
  const { config, process } = state
  armEncryptionReload(state, context)
  if (!config.encryption || !process) return
  try {
    const encryption = deepFreeze(loadEncryption(startupOf(context, process), config.encryption.path, true))
    if (encryption.text === config.encryption.text) return
    state.config = Object.freeze({ ...config, encryption })
    const name = "encryptionconfig"
    log(state, context, "I", structured("controller.go:216", "Loaded new kms encryption config content", { name }))
    retryUnreadable(state, context)
  } catch (error) {
    if (!(error instanceof StartupError)) throw error
    const err = `error processing encryption config file ${config.encryption.path}: ${error.message}`
    log(state, context, "E", structured("controller.go:183", "Unhandled Error", { err }))
  }
}
