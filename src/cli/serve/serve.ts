import { seconds } from "../../core/base/time.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import { makeCertificates } from "./certificates.ts"
import { RequestHandler } from "./request-handler.ts"
import { listen } from "./https-server.ts"
import { clearKubeconfig, removeKubeconfig, writeKubeconfig } from "./kubeconfig.ts"
import { defaultLimits, type Limits } from "./limits.ts"
import { LiveCluster, type Speed } from "./live-cluster.ts"
import { callLocalWebhooks, withLocalWebhooks } from "./local-webhooks.ts"
import { preload, type Manifest } from "./preload.ts"
import { defaultToken } from "./token.ts"

export interface ServeOptions {
  readonly topology: Topology
  /** 0 picks a free port. */
  readonly port: number
  readonly speed: Speed
  /** Where the kubeconfig is written. */
  readonly kubeconfig: string
  /** The administrator's bearer token. */
  readonly token?: string
  /** Applied before the kubeconfig is written. */
  readonly manifests?: readonly Manifest[]
  /** Whether the API server calls webhooks whose URL names a loopback address on this machine. */
  readonly localWebhooks?: boolean
  readonly limits?: Partial<Limits>
  /** Called before the cluster boots. */
  readonly created?: (cluster: LiveCluster) => void
  /** Called once `/readyz` is ok and the kubeconfig is written. */
  readonly ready: (served: Served) => void
}

/** A cluster that is being served. */
export interface Served {
  readonly port: number
  readonly cluster: LiveCluster
  readonly handler: RequestHandler
  /** How many clients are connected. */
  readonly connections: () => number
}

/**
 * The simulated time that passes before serving starts, so that the Nodes are Ready. The web page boots its clusters
 * for the same time. The clock starts this far in the past and runs at full speed until it matches the wall clock.
 */
const bootMicros = seconds(60)
/** Startup fails if the server is not ready after this long. */
const bootMicrosMax = seconds(600)

/**
 * Runs a cluster and serves it over HTTPS until `stop` is signalled, then closes all connections. Rejects if the port
 * is in use, the kubeconfig cannot be written, a manifest is refused, or a failed assertion stops the simulation.
 */
export async function serve(options: ServeOptions, stop: AbortSignal): Promise<void> {
  const { topology, port, speed, kubeconfig, token = defaultToken, limits: own, created, ready } = options
  const { manifests = [], localWebhooks = false } = options
  const finished = new Promise<void>((resolve) => stop.addEventListener("abort", () => resolve()))
  let fail: (error: unknown) => void = () => {}
  const failure = new Promise<never>((_, reject) => (fail = reject))
  const { setup } = openCluster(topology, { epochMicros: Date.now() * 1_000 - bootMicros, shards: 1 })
  const cluster = new LiveCluster(withLocalWebhooks(setup, localWebhooks), speed, fail)
  const stopWebhooks = localWebhooks ? callLocalWebhooks(cluster) : undefined
  created?.(cluster)
  const certificates = await makeCertificates()
  const limits = { ...defaultLimits, ...own }
  const handler = new RequestHandler(cluster, limits, token)
  const listening = await listen(handler, certificates, port, limits)
  const access = { port: listening.port, authority: certificates.authority, token }
  try {
    clearKubeconfig(kubeconfig)
    const started = cluster.boot(readiness(cluster)).then(async (booted) => {
      if (!booted) return
      await preload(cluster, topology, manifests)
      if (stop.aborted) return
      writeKubeconfig(kubeconfig, access)
      ready({ port: listening.port, connections: listening.connections, cluster, handler })
    })
    await Promise.race([finished, failure, started.then(() => finished)])
  } finally {
    removeKubeconfig(kubeconfig, access)
    cluster.stop()
    stopWebhooks?.()
    await listening.close()
  }
}

/** Startup is complete once the simulated clock is less than this far behind the wall clock. */
const behindMicrosMax = seconds(1)

/**
 * Returns a check for whether the cluster is ready. It polls `/readyz`, and then waits for the simulated clock to catch
 * up with the wall clock, which advanced during boot. It stops waiting if the gap no longer shrinks.
 */
function readiness(cluster: LiveCluster): () => boolean {
  let [ready, polling] = [false, false]
  let [goal, behind] = [bootMicros as number, Number.POSITIVE_INFINITY]
  return () => {
    if (!ready && cluster.now > bootMicrosMax)
      throw new Error("the API server is not ready after ten simulated minutes")
    if (!ready && !polling) {
      polling = true
      cluster.request({ method: "GET", path: "/readyz", headers: {} }, (output) => {
        polling = false
        ready = output.type === "http/head" && output.response.status === 200
      })
    }
    if (!ready || cluster.now < goal) return false
    const left = Date.now() * 1_000 - cluster.kernel.setup.epochMicros - cluster.now
    if (left < behindMicrosMax || left >= behind) return true
    behind = left
    goal = cluster.now + left
    return false
  }
}
