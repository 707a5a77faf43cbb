import { defaultPaths } from "../../../../commands/kubectl/kubeconfig-paths.ts"
import { kubectl } from "../../../../commands/kubectl/kubectl.ts"
import type { Run } from "../../../terminal/effects.ts"
import type { ProgramArgs } from "../../../terminal/machine.ts"
import { inClusterConfig, type InClusterConfig } from "./in-cluster.ts"

export { readsManifest } from "../../../../commands/kubectl/kubectl.ts"

const name = "in-cluster"

const kubeconfigOf = ({ server, token, namespace }: InClusterConfig): string =>
  JSON.stringify({
    clusters: [{ name, cluster: { server } }],
    users: [{ name, user: { token } }],
    contexts: [{ name, context: { cluster: name, user: name, namespace } }],
    "current-context": name,
  })

/** kubectl in a container. Without a kubeconfig it acts as the Pod's ServiceAccount. */
export function* kubectlInPod(args: ProgramArgs): Run<number> {
  const config = args.argv[0] === "config" ? undefined : yield* inClusterConfig()
  const [path] = yield* defaultPaths()
  const run = kubectl(args)
  let step = run.next()
  while (!step.done) {
    const effect = step.value
    const result = yield effect
    const isMissing = effect.type === "file" && effect.path === path && typeof result !== "string"
    step = run.next(config && isMissing ? kubeconfigOf(config) : result)
  }
  return step.value
}
