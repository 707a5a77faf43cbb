// The kernel parameters that a node or a container sees. A Pod has its own network parameters, and shares the others.
import { hostKernelOf, setKernel } from "../host-kernel/running.ts"
import { noSuchFile, parametersOf, withParameter } from "../host-kernel/settings.ts"
import { podParameters, sharesParameter } from "../sysctls.ts"
import type { System } from "./system.ts"

export function visibleParameters({ context, container }: System): ReadonlyMap<string, string> {
  const kernel = hostKernelOf(context)
  if (container) return podParameters(container.security, kernel)
  return kernel ? parametersOf(kernel) : new Map()
}

/** Returns the error of writing the parameter's file. Only a privileged container may write below /proc/sys. */
export function setParameter({ context, container, files }: System, name: string, value: string): string | undefined {
  if (container && !container.security.privileged) return "Read-only file system"
  if (container ? container.security.user.uid : files.permissions?.user.uid) return "Permission denied"
  if (container && !sharesParameter(container.security, name))
    return "privileged mode permits this, but changing a running Pod's own parameters is not simulated"
  const kernel = hostKernelOf(context)
  const next = kernel ? withParameter(kernel, name, value) : noSuchFile
  if (typeof next === "string") return next
  setKernel(context, next)
  return undefined
}
