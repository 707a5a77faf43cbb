// Which container runtime a run of kubeadm uses.
import { instanceConfigPath } from "../../machine/config/kubeadm/kubelet-files.ts"
import { endpointOf, runtimeNames } from "../../machine/config/runtimes.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flags } from "../../machine/command-kit/flags.ts"
import { onNode } from "../node-shell/operations.ts"
import type { Command, Step } from "./command.ts"
import { readIfPresent } from "./disk.ts"

/** `init` and `join` look for a socket. Other commands use the endpoint that those two recorded. */
export function* selectRuntime({ name, flags: known }: Command, flags: Flags): Step {
  const hasFlag = known.some((flag) => flag.name === "cri-socket")
  const given = hasFlag ? flags.text("cri-socket") : ""
  const instance = name === "init" || name === "join" ? undefined : yield* readIfPresent(instanceConfigPath)
  const recorded = /^containerRuntimeEndpoint:\s*["']?([^\s"']+)/m.exec(instance ?? "")?.[1]
  const endpoint = given || recorded || (yield* detect(hasFlag))
  yield* onNode("useEndpoint", endpoint.includes("://") ? endpoint : `unix://${endpoint}`)
}

/** Upstream: DetectCRISocket. A containerd whose CRI plugin is disabled has a socket too. */
function* detect(mustBeUnique: boolean): Step<string> {
  const found = (yield* onNode("listeningRuntimes")).map(endpointOf)
  if (found.length > 1 && mustBeUnique)
    throw commandError(
      `found multiple CRI endpoints on the host. Please define which one do you wish to use by setting the 'criSocket' field in the kubeadm configuration file: ${found.join(", ")}`,
    )
  return found.at(-1) ?? endpointOf(runtimeNames[0])
}
