// How a program in a Pod finds the API server and its own identity. Upstream: client-go's rest.InClusterConfig.
import { readFile, readVariable, type Run } from "../../../terminal/effects.ts"
import type { Context } from "../../../../core/sim/types.ts"
import { fileOf, type ProcessConfig } from "../contract.ts"

const directory = "/var/run/secrets/kubernetes.io/serviceaccount"

/** The Pod's token, for a program that is an actor. */
export const serviceAccountToken = (context: Context, process: ProcessConfig): string | undefined =>
  fileOf(context, process, `${directory}/token`)?.trim()

export interface InClusterConfig {
  readonly server: string
  readonly token: string
  readonly namespace: string
}

/** Undefined if the Pod has no ServiceAccount token. */
export function* inClusterConfig(): Run<InClusterConfig | undefined> {
  const host = yield* readVariable("KUBERNETES_SERVICE_HOST")
  const port = yield* readVariable("KUBERNETES_SERVICE_PORT")
  const token = yield* readFile(`${directory}/token`)
  if (!host || !port || typeof token !== "string") return undefined
  const own = (yield* readVariable("POD_NAMESPACE")) || (yield* readFile(`${directory}/namespace`))
  return {
    server: `https://${host}:${port}`,
    token: token.trim(),
    namespace: typeof own === "string" ? own : "default",
  }
}
