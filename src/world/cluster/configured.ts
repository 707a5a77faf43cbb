// Runs a component in a container with the configuration that it reads there, and writes its log.
import { isObject } from "../../core/base/json.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { ApiClient } from "../../kubernetes/client/api-client.ts"
import type { Candidate } from "../../kubernetes/client/candidate.ts"
import { failureLine } from "../../kubernetes/client/failures.ts"
import { structured } from "../../machine/config/klog.ts"
import type { Startup } from "../../machine/config/startup.ts"
import type { ProcessConfig } from "../../machine/containers/programs/contract.ts"
import { configure, klog, noteError } from "../../machine/containers/programs/startup.ts"
import { ownAddress } from "../../machine/net/host-network.ts"
import type { Context, Program } from "../../core/sim/types.ts"

interface Logged extends Partial<Pick<Candidate, "election" | "leads">> {
  readonly client?: ApiClient
  /** Set if it logs. */
  container?: string
}

/** `read` gives what is added to the program's config. `source` is where upstream logs that the component starts. */
export function configured(
  program: Program,
  source: string,
  title: string,
  read: (startup: Startup) => object,
): Program {
  const wrapped: Program<Logged> = {
    ...program,
    start(context, config) {
      if (!isObject(config) || !config["argv"]) return program.start(context, config)
      const process = config as ProcessConfig
      const settings = configure(context, process, read)
      if (!settings) return {}
      const version = process.image.replace(/^.*:/, "")
      klog(context, process, "I", structured(source, title, { version }))
      const fromPod = process.address === ownAddress(context) ? {} : { source: process.address }
      const state: Logged = program.start(context, deepFreeze({ ...config, ...settings, ...fromPod }))
      state.container = process.container
      if (state.election?.settings.enabled)
        klog(
          context,
          process,
          "I",
          structured("leaderelection.go:258", "Attempting to acquire leader lease...", lockOf(state)),
        )
      return state
    },
    handle(state, body, context) {
      const { container, client, election } = state
      if (container === undefined || !client) return program.handle(state, body, context)
      const [failure, standing] = [client.failure, election?.state]
      program.handle(state, body, context)
      if (client.failure && client.failure !== failure) klog(context, { container }, "E", failureLine(client.failure))
      if (election?.state !== standing) logElection(state, context, container)
    },
  }
  return wrapped
}

const lockOf = ({ election }: Logged): Record<string, string> => ({
  lock: `${election?.settings.namespace}/${election?.settings.name}`,
})

function logElection(state: Logged, context: Context, container: string): void {
  const standing = state.election?.state
  if (standing === "leader")
    klog(context, { container }, "I", structured("leaderelection.go:272", "Successfully acquired lease", lockOf(state)))
  if (standing !== "candidate") return
  const fields = { ...lockOf(state), err: "context deadline exceeded" }
  klog(context, { container }, "I", structured("leaderelection.go:299", "Failed to renew lease", fields))
  klog(context, { container }, "E", structured("server.go:330", "leaderelection lost"))
  noteError(context, "leaderelection lost")
}
