import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import type { HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { validScript } from "./valid-script.ts"

/** A fork of a cluster in which these faults have just begun. */
export function withFaults(cluster: HeadlessCluster, ...faults: readonly JsonObject[]): HeadlessCluster {
  const fork = cluster.fork()
  const timeline = faults.map((fault, i) => ({ name: `step-${i}`, at: "0s", fault }))
  const goals = [{ name: "never", expect: "false", within: "30m" }]
  fork.sendToRunner({ type: "play/start", script: validScript({ timeline, goals }) })
  fork.run(seconds(2))
  return fork
}

/** Runs a command, and returns what it printed and how many simulated seconds it took. */
export function timed(cluster: HeadlessCluster, line: string): { readonly text: string; readonly seconds: number } {
  const start = cluster.now
  const { output } = cluster.command(line)
  return { text: output, seconds: (cluster.now - start) / seconds(1) }
}
