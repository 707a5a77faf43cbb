// A systemd unit is masked by a link to /dev/null in place of its file. Nothing can start it then.
import { linkText } from "../base/link-text.ts"
import type { Disk } from "./types.ts"

/** Where an administrator's unit files are. Those in the runtime directory last until the next boot. */
export const localUnitDirectory = "/etc/systemd/system"
export const runtimeUnitDirectory = "/run/systemd/system"

export const maskLink = linkText("/dev/null")

/** `unit` has its suffix, as in "kubelet.service". */
export function maskOf(disk: Pick<Disk, "read">, unit: string): "masked" | "masked-runtime" | undefined {
  if (disk.read(`${localUnitDirectory}/${unit}`) === maskLink) return "masked"
  return disk.read(`${runtimeUnitDirectory}/${unit}`) === maskLink ? "masked-runtime" : undefined
}
