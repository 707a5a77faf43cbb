import { prefixEnd } from "../../core/base/table.ts"
import type { Disk } from "../../core/sim/types.ts"

// The cloud's resources are records on its host's disk. The API server syncs them before it responds.

const prefixOf = (collection: string): string => `cloud/${collection}/`

export const readRecord = <T>(disk: Pick<Disk, "read">, collection: string, name: string): T | undefined =>
  disk.read(prefixOf(collection) + name) as T | undefined

/** All records of a collection, in the order of their names. */
export const listRecords = <T>(disk: Pick<Disk, "entries">, collection: string): T[] =>
  Array.from(disk.entries(prefixOf(collection), prefixEnd(prefixOf(collection))), ([, record]) => record as T)

export const writeRecord = (disk: Disk, collection: string, name: string, record: object): void =>
  disk.write(prefixOf(collection) + name, record)

export const removeRecord = (disk: Disk, collection: string, name: string): void =>
  disk.remove(prefixOf(collection) + name)
