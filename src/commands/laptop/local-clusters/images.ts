// Puts the laptop's images on the nodes without a registry: `docker save | ssh NODE ctr images import`.
import { errorMessage } from "../../../machine/command-kit/error-context.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { referenceOf } from "../../../machine/containers/images/index.ts"
import { readFile, readVariable } from "../../../machine/terminal/effects.ts"
import type { CallProgram } from "../../../machine/terminal/machine.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { ssh } from "../../../machine/terminal/network/ssh.ts"
import { containerTools } from "../../docker/docker.ts"
import { onLaptop } from "../../docker/operations.ts"
import { clusterNodes, instead, note, outputOf, type ClusterNode } from "./cluster.ts"
import { loadedKey } from "./loaded-images.ts"

/** Each node takes a connection and a copy. */
const nodesMax = 50

export const runDocker = (...argv: readonly string[]): NetworkRun<string> =>
  outputOf(containerTools.docker.run({ argv }))

export const runOnNode = ({ address }: ClusterNode, command: string, input = ""): NetworkRun<string> =>
  outputOf(ssh.run({ argv: [address, command] }), input)

/** The nodes that can take an image. `only` names some of them. */
export function* imageNodes(only: readonly string[] = []): NetworkRun<readonly ClusterNode[]> {
  const all = yield* clusterNodes()
  const unknown = only.find((name) => !all.some((node) => node.name === name))
  if (unknown !== undefined) throw commandError(`unknown node: "${unknown}"`)
  const nodes = all.filter(({ name }) => only.length === 0 || only.includes(name))
  if (nodes.length > nodesMax || nodes.some(({ runtime }) => runtime !== "containerd"))
    throw commandError(
      `this is not simulated for more than ${nodesMax} nodes, or for a runtime other than containerd: ${instead.registry}`,
    )
  for (const { name, isReady } of nodes) if (!isReady) yield* note(`${name} is not ready, and was skipped.`)
  return nodes.filter(({ isReady }) => isReady)
}

/** Each source is the name of an image or the path of an archive. */
export function* loadImages(
  sources: readonly string[],
  nodes: readonly ClusterNode[],
  isArchive = (source: string): boolean => source.endsWith(".tar"),
): NetworkRun<void> {
  for (const source of sources) {
    const archive = isArchive(source) ? yield* readFile(source) : yield* runDocker("save", source)
    if (typeof archive !== "string") throw commandError(`open ${source}: ${archive.problem}`)
    for (const node of nodes) {
      const saved = yield* runOnNode(node, "ctr -n k8s.io images import -", archive)
      for (const [name] of saved.matchAll(/^\S+/gm)) yield { type: "remember", key: loadedKey(name), value: true }
    }
  }
}

/** Set by `eval $(minikube docker-env)`. */
export const dockerEnvVariable = "MINIKUBE_ACTIVE_DOCKERD"

/** minikube points docker at its node's daemon. Here, docker copies each image that it names to the nodes. */
export const withDockerEnv = (docker: CallProgram): CallProgram => ({
  ...docker,
  *run(args) {
    const namesImages = args.argv.slice(0, 2).some((word) => ["build", "tag", "pull", "load"].includes(word))
    if (!namesImages || !(yield* readVariable(dockerEnvVariable))) return yield* docker.run(args)
    const before = yield* onLaptop("images")
    const result = yield* docker.run(args)
    // A build from the cache changes no tag, so the names on the command line count too.
    const typed = args.argv.map((word) => referenceOf(word.replace(/^(--tag|-t)=/, ""))?.full)
    const named = (yield* onLaptop("images")).flatMap(({ id, tags }) =>
      tags.filter((tag) => typed.includes(tag) || !before.some((old) => old.id === id && old.tags.includes(tag))),
    )
    try {
      if (result === 0) yield* loadImages(named, yield* imageNodes())
      return result
    } catch (error) {
      yield* note(`the image was not copied to the nodes. ${errorMessage(error)}`)
      return 1
    }
  },
})
