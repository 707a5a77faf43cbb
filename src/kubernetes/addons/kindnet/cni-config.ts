import { cniFolder, hasCniConfig, kindnetConfig, kindnetConfigPath } from "../../../machine/config/cni.ts"
import { notifyLocally, type LocalNotification } from "../../../machine/net/local.ts"
import { noticeOf, type Context, type FileChanged } from "../../../core/sim/types.ts"

/** Writes the node's CNI configuration, which is what makes a new Node Ready. */
export function writeCniConfig(context: Context, podCidr: string | undefined): void {
  if (podCidr === undefined) return
  const isFirst = !hasCniConfig(context.disk)
  context.disk.write(kindnetConfigPath, kindnetConfig(podCidr))
  if (isFirst) notifyOfCniConfig(context)
}

/** Makes the kubelet look at the CNI configuration again. */
export function notifyOfCniConfig(context: Context): void {
  const changed: FileChanged & LocalNotification = {
    type: "file/changed",
    file: cniFolder,
    binding: noticeOf(cniFolder),
  }
  notifyLocally(context, changed)
}
