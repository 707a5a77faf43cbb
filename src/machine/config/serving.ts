// The flags that the controller manager and the scheduler share for their own HTTPS port and their client.
import type { Flags } from "./flags.ts"
import { loadKubeconfig } from "./kubeconfig.ts"
import { fail, requireBundle, type Startup } from "./startup.ts"

export const portMax = 65_535

export interface Serving {
  /** Empty with `--secure-port=0`. */
  readonly healthPorts: readonly number[]
  /** Whether the client keeps its usual rate. */
  readonly limited: boolean
}

/** The port's delegated authentication is not simulated, but its files must be readable. */
export function servingOf(startup: Startup, flags: Flags, defaultPort: number): Serving {
  const port = flags.number("secure-port") ?? defaultPort
  if (port < 0 || port > portMax)
    fail(`--secure-port ${port} must be between 0 and ${portMax}, inclusive. 0 for turning off secure port`)
  flags.assume({ "bind-address": "127.0.0.1", "kube-api-qps": "-1" })
  flags.assume({ "bind-address": "0.0.0.0" })
  for (const kind of ["authentication", "authorization"]) {
    const path = flags.text(`${kind}-kubeconfig`)
    if (path) loadKubeconfig(startup, path, `failed to get delegated ${kind} kubeconfig`)
  }
  const bundles = {
    "client-ca-file": "unable to load client CA provider",
    "requestheader-client-ca-file": "unable to create request header authentication config",
  }
  for (const [flag, prefix] of Object.entries(bundles)) {
    const path = flags.text(flag)
    if (path) requireBundle(startup, path, prefix)
  }
  return { healthPorts: port === 0 ? [] : [port], limited: !startup.argv.includes("--kube-api-qps=-1") }
}
