// A container's /proc/mounts, as containerd sets it up. Masked paths and most mount options are left out.
import type { Disk } from "../../../core/sim/types.ts"
import type { Mount } from "./mounts.ts"
import { remoteOf } from "./remote-volumes.ts"

export const nodeDisk = "/dev/vda1"

const runtimeMounts: readonly string[] = [
  "proc /proc proc rw,nosuid,nodev,noexec,relatime",
  "tmpfs /dev tmpfs rw,nosuid,size=65536k,mode=755",
  "sysfs /sys sysfs ro,nosuid,nodev,noexec,relatime",
  "cgroup /sys/fs/cgroup cgroup2 ro,nosuid,nodev,noexec,relatime",
  "shm /dev/shm tmpfs rw,nosuid,nodev,noexec,relatime,size=65536k",
]

export const isInMemory = (mount: Mount): boolean =>
  mount.type === "disk" ? mount.tmpfsBytes !== undefined : mount.onDisk !== true

const optionsOf = (readOnly: boolean): string => `${readOnly ? "ro" : "rw"},relatime`

function volumeEntry(disk: Disk, mount: Mount): string {
  const remote = remoteOf(disk, mount)
  const [device, type] = isInMemory(mount) ? ["tmpfs", "tmpfs"] : [remote?.device ?? nodeDisk, remote?.fsType ?? "ext4"]
  return `${device} ${mount.path.replaceAll(" ", "\\040")} ${type} ${optionsOf(mount.readOnly)}`
}

export function mountTableFiles(
  disk: Disk,
  mounts: readonly Mount[],
  readOnlyRoot = false,
): Readonly<Record<string, string>> {
  const entries = [
    `overlay / overlay ${optionsOf(readOnlyRoot)}`,
    ...runtimeMounts,
    ...mounts.map((mount) => volumeEntry(disk, mount)),
  ]
  const table = entries.map((entry) => `${entry} 0 0\n`).join("")
  return { "/proc/mounts": table, "/proc/self/mounts": table }
}
