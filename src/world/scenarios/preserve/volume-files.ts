// The files on PersistentVolumes. They may change, but not disappear or lose most of their size.
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import { contentsPrefix } from "../../../kubernetes/cloud/volumes.ts"
import { sizeOfText } from "../../../machine/shell/large-files.ts"
import type { EtcdReader, MachineReader } from "../conditions/cluster-reader.ts"
import { kinds } from "../conditions/objects.ts"
import { changesTo, harmIf, type Change } from "./change.ts"
import { directoryOf, ofKind, type Inventory } from "./inventory.ts"

export interface VolumeFile {
  readonly volume: JsonObject
  /** Relative to the volume. */
  readonly path: string
  /** The machine and the key on its disk. */
  readonly machine: string
  readonly key: string
  readonly bytes: number
}

/** For one volume on one machine. */
const filesMax = 200

/** A rewritten file can shrink by chance, such as a counter that starts again. */
const smallBytes = 1_024

export function volumeFilesOf(objects: Inventory, machines: readonly MachineReader[]): readonly VolumeFile[] {
  return ofKind(objects, "PersistentVolume").flatMap((volume) => {
    const handle = textAt(volume, "spec", "csi", "volumeHandle")
    const directory = directoryOf(volume)
    if (!handle && !directory) return []
    const prefix = handle ? `${contentsPrefix(handle)}data/` : directory.replace(/\/*$/, "/")
    return machines.flatMap(({ name: machine, disk }) =>
      [...disk.entries(prefix, prefixEnd(prefix))]
        .flatMap(([key, text]) =>
          typeof text === "string" && text !== ""
            ? [{ volume, path: key.slice(prefix.length), machine, key, bytes: sizeOfText(text) }]
            : [],
        )
        .slice(0, filesMax),
    )
  })
}

/** The files of a volume that was deleted are not listed, because that is a change of its own. */
export function lostFiles(
  files: readonly VolumeFile[],
  machines: readonly MachineReader[],
  store: EtcdReader,
): readonly Change[] {
  return files.flatMap(({ volume, path, machine, key, bytes }) => {
    const text = machines.find(({ name }) => name === machine)?.disk.read(key)
    const left = typeof text === "string" ? sizeOfText(text) : 0
    if (left > 0 && (bytes <= smallBytes || left >= bytes / 2)) return []
    if (!store.object(kinds.volumes, nameOf(volume), "")) return []
    const harms = harmIf(true, "files", `has lost ${left > 0 ? "most of " : ""}its file ${path}`, path)
    return changesTo(volume, harms)
  })
}
