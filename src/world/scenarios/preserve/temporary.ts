// Data that a reboot or a restart would lose.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { harmIf, type Harm } from "./change.ts"
import { directoryOf } from "./inventory.ts"

const isWithin = (directory: string, path: string): boolean => `${path}/`.startsWith(directory.replace(/\/*$/, "/"))

/** Whether a machine loses the path when it reboots. */
export const isTemporary = (path: string): boolean =>
  ["/tmp", "/run", "/var/run", "/dev/shm"].some((directory) => isWithin(directory, path))

export function temporaryVolumeHarms(volume: JsonObject): readonly Harm[] {
  const path = directoryOf(volume)
  return harmIf(isTemporary(path), "temporary", `keeps its data in ${path}, which is temporary storage`)
}

/** Whether a path in a Pod's first container is on its machine's disk. */
export const isOnDisk = (pod: JsonObject, path: string): boolean =>
  listAt(listAt(pod, "spec", "containers")[0], "volumeMounts").some((mount) => {
    const volume = listAt(pod, "spec", "volumes").find(({ name }) => name === mount["name"])
    const source = textAt(volume, "hostPath", "path")
    return isWithin(textAt(mount, "mountPath"), path) && source !== "" && !isTemporary(source)
  })
