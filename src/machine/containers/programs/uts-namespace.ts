// The host name that the containers of a Pod share.
import type { Disk } from "../../../core/sim/types.ts"
import { hostNameKey } from "../files/disk-layout.ts"
import { cgroupOf } from "../resources/cgroups.ts"
import type { ContainerCommandContext } from "./commands/contract.ts"
import type { ProcessConfig } from "./contract.ts"

export function utsNamespaceOf(
  disk: Disk,
  process: ProcessConfig,
): Pick<ContainerCommandContext, "hostName" | "setHostName"> {
  const original = process.files["/etc/hostname"]?.trim() ?? ""
  const pod = cgroupOf(disk, process.container)?.uid
  if (pod === undefined || process.security.hostNetwork) return { hostName: original }
  return {
    hostName: (disk.read(hostNameKey(pod)) as string | undefined) ?? original,
    setHostName: (name) => disk.write(hostNameKey(pod), name),
  }
}
