import { callerOf } from "../../../core/api/calls/caller.ts"
import type { Caller } from "../../../core/api/calls/contract.ts"
import { isJobPod } from "../../../core/api/images/assumptions.ts"
import { expectationsOf } from "../../../core/api/images/stand-in.ts"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import type { Context } from "../../../core/sim/types.ts"
import { environmentOf, tooLong, type Environment } from "../environment/environment.ts"
import { expand, expandAll, expandedMax } from "../../../core/api/expansion.ts"
import type { Mount } from "../../../machine/containers/files/mounts.ts"
import { pulledImage } from "../../../machine/containers/images/pulled.ts"
import { standInsMakeCalls } from "../../../machine/net/directory.ts"
import type { KubeletState } from "../kubelet-state.ts"
import type { Worker } from "../pod-workers/state.ts"
import type { AppliedResources, NewProcess } from "../../../machine/containers/runtime/cri.ts"
import { dnsFilesOf, inheritedResolvConf, type ClusterDns } from "../environment/dns-files.ts"
import { serviceEnvironment } from "../environment/service-environment.ts"
import { isStatic } from "../static-pods/annotations.ts"
import { containerMounts } from "../volumes/container-mounts.ts"
import type { Sources } from "../volumes/contents.ts"
import { fileInVolume, sourcesFor } from "../volumes/pod-volumes.ts"
import type { SecurityRequest } from "../../../machine/containers/security.ts"
import { imageUserOf, seccompProfileOf, securityRequestOf, whyNotNonRoot } from "./security-context.ts"
import { wholeValue } from "../../../core/base/quantity.ts"
import { appliedResources } from "./container-resources.ts"

/** A container's runtime configuration, apart from its image. */
export interface ContainerConfig {
  readonly env: Environment
  readonly mounts: readonly Mount[]
  readonly security: SecurityRequest
  readonly resources: AppliedResources
  readonly dns?: ClusterDns
  readonly nodeResolvConf?: string
  readonly caller?: Caller
}

export type ContainerConfigResult = Result<ContainerConfig>

/** Builds a container's configuration, or returns an error. Upstream: generateContainerConfig. */
export function configure(
  state: KubeletState,
  context: Context,
  { pod }: Worker,
  container: Container,
): ContainerConfigResult {
  // Static Pods don't wait for the Service informer, because one of them may be the API server.
  if (!state.services.synced && !isStatic(pod))
    return refusal("services have not yet been read at least once, cannot construct envvars")
  const services = serviceEnvironment(
    state.services.cache.values(),
    pod.metadata.namespace ?? "",
    pod.spec.enableServiceLinks ?? true,
  )
  const sources = sourcesFor(state, context, pod)
  const env = environmentOf(pod, container, services, sources, (volume, file) =>
    fileInVolume(context, pod, volume, file),
  )
  if (!env.ok) return env
  let size = 0
  for (const word of [...(container.command ?? []), ...(container.args ?? [])])
    if ((size += expand(word, (name) => env.value[name]).length) > expandedMax) return tooLong
  const nodeMemory = wholeValue(state.config.size.memory)
  const mounts = containerMounts(pod, container, env.value, context)
  if (!mounts.ok) return mounts
  const { dns } = state.config
  const inherited = inheritedResolvConf(context.disk, dns)
  if (!inherited.ok) return inherited
  const refused = whyNotNonRoot(pod, container, imageUserOf(context, container))
  if (refused !== undefined) return refusal(refused)
  const seccomp = seccompProfileOf(pod, container, state.config.seccompDefault)
  return success({
    env: env.value,
    nodeResolvConf: inherited.value,
    mounts: mounts.value,
    resources: appliedResources(pod, container, nodeMemory),
    ...(dns ? { dns } : {}),
    ...(makesCalls(context, container) && {
      caller: callerOf(pod, container, { object: (key) => sourceAt(sources, key), automatic: services }),
    }),
    security: { ...securityRequestOf(pod, container), ...(seccomp && { seccomp }) },
  })
}

/** A built image becomes a stand-in if its program is not simulated. */
function makesCalls(context: Context, { image = "" }: Container): boolean {
  const found = standInsMakeCalls(context) ? pulledImage(context, image) : undefined
  return (found?.standIn ?? found?.build) !== undefined
}

function sourceAt({ object }: Sources, key: string): JsonObject | undefined {
  const [plural, , name = ""] = key.split("/")
  const found = object(plural as "configmaps" | "secrets", name)
  return found.ok ? found.value : undefined
}

/** The process that the runtime starts for a container. */
export const processOf = (
  pod: Pod,
  container: Container,
  address: string,
  { env, mounts, security, resources, dns, nodeResolvConf, caller }: ContainerConfig,
): NewProcess => ({
  name: `${pod.metadata.name}/${container.name}`,
  command: expandAll(container.command, env),
  args: expandAll(container.args, env),
  directory: container.workingDir ?? "",
  env,
  ports: (container.ports ?? []).map(({ containerPort }) => containerPort),
  expectations: expectationsOf(pod.spec, container, isJobPod(pod)),
  ...(caller && { caller }),
  mounts,
  files: dnsFilesOf(pod, address, dns, nodeResolvConf),
  security,
  ...pidSharingOf(pod, container),
  resources,
  ...(container.stdin
    ? { reads: { stdin: true, tty: container.tty ?? false, once: container.stdinOnce ?? false } }
    : {}),
})

function pidSharingOf({ spec }: Pod, { name }: Container): Pick<NewProcess, "sharesPids"> {
  if (spec.hostPID) return { sharesPids: { withNode: true } }
  if (spec.shareProcessNamespace) return { sharesPids: {} }
  const target = spec.ephemeralContainers?.find((each) => each.name === name)?.targetContainerName
  return target ? { sharesPids: { target } } : {}
}
