// Applies manifests before the first client connects, with the kubectl of the simulated laptop.
import type { Json } from "../../core/base/json.ts"
import { terminalAt } from "../../world/cluster/hosts.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import type { TerminalInput, TerminalOutput } from "../../machine/shell/terminal.ts"
import type { ActorId } from "../../core/sim/types.ts"
import type { LiveCluster } from "./live-cluster.ts"

export interface Manifest {
  /** The path that it was found under, for error messages. */
  readonly source: string
  readonly text: string
}

/** The API server refused a manifest. */
export class PreloadError extends Error {}

/** Server-side, because the annotation of a client-side apply is too small for large CustomResourceDefinitions. */
const apply = "kubectl apply --server-side -f -"
const awaitDefinitions = `for name in $(kubectl get crd -o name); do kubectl wait --for=condition=Established $name || exit; done`

/**
 * Applies the manifests in order, and waits until their kinds are served. Those that fail are applied once more at the
 * end, because they may have needed a later namespace or CustomResourceDefinition.
 */
export async function preload(cluster: LiveCluster, topology: Topology, manifests: readonly Manifest[]): Promise<void> {
  if (manifests.length === 0) return
  const terminal = terminalAt(undefined, cluster.kernel.hosts, topology) as ActorId
  const errorOf = (line: string, stdin = ""): Promise<string> => runLine(cluster, terminal, line, stdin)
  const failed: Manifest[] = []
  for (const manifest of manifests) if ((await errorOf(apply, manifest.text)) !== "") failed.push(manifest)
  const notServed = await errorOf(`(${awaitDefinitions})`)
  if (notServed !== "") throw new PreloadError(notServed)
  for (const { source, text } of failed) {
    const error = await errorOf(`${apply} && (${awaitDefinitions})`, text)
    if (error !== "") throw new PreloadError(`${source}: ${error}`)
  }
}

/** Resolves with why the line failed, or "" if it succeeded. */
function runLine(cluster: LiveCluster, terminal: ActorId, line: string, stdin: string): Promise<string> {
  const input: TerminalInput = { type: "terminal/line", run: `preload-${cluster.now}`, line, stdin }
  let errors = ""
  return new Promise((resolve) => {
    const listener = (value: Json): void => {
      const output = value as TerminalOutput | null
      if (output?.run !== input.run) return
      if (output.type === "terminal/out" && output.stream === "stderr") errors += output.text
      if (output.type !== "terminal/end") return
      cluster.outputListeners.delete(listener)
      resolve(output.exit === 0 ? "" : errors.trim() || `exit code ${output.exit}`)
    }
    cluster.outputListeners.add(listener)
    cluster.input(terminal, input)
  })
}
