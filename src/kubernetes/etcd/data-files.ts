// The files of a data directory, and snapshot files. A running member keeps its two files on the disk as records that
// share their contents with its memory. A program that reads one gets text, and a member can start from that text, so
// `mv`, `cp` and `tar` work on a data directory.
import { gunzipSync, gzipSync, strFromU8, strToU8 } from "fflate"
import { base64OfBytes, bytesIn } from "../../core/base/base64.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { fingerprint } from "../../core/base/hash.ts"
import { derived } from "../../core/base/memo.ts"
import { Table } from "../../core/base/table.ts"
import { compact } from "./compaction.ts"
import type { Membership } from "./membership.ts"
import { cloneMvcc, type MvccState } from "./mvcc.ts"
import type { Proposal } from "./protocol.ts"
import { snapshotOfStore, restoreStore, type StoreSnapshot } from "./store-snapshot.ts"

export const defaultDataDirectory = "/var/lib/etcd"
export const walPath = (directory: string): string => `${directory}/member/wal/0000000000000000-0000000000000000.wal`
export const dbPath = (directory: string): string => `${directory}/member/snap/db`

/** A Raft log entry. A new leader writes an empty one, which commits all entries before it. */
export interface Entry {
  readonly index: number
  readonly term: number
  readonly proposal: Proposal | null
}

/** The write-ahead log: the member's identity, Raft's hard state and the entries. */
export interface WalFile {
  readonly type: "etcd/wal"
  readonly id: string
  readonly clusterId: string
  readonly term: number
  /** Empty if the member has not voted in this term. */
  readonly vote: string
  readonly commit: number
  readonly entries: Table<number, Entry>
  /** The start time of the process that has the file open. A copy has none. */
  readonly openedAt?: number
}

/** The replicated state after one entry, which makes the log up to there unnecessary. */
export interface DbFile {
  readonly type: "etcd/db"
  readonly index: number
  readonly term: number
  readonly store: MvccState
  readonly membership: Membership
}

export function isDataFile(entry: unknown): entry is WalFile | DbFile {
  const type = (entry as { readonly type?: unknown } | null | undefined)?.type
  return type === "etcd/wal" || type === "etcd/db"
}

type Format = "etcd/wal" | "etcd/db" | "etcd/snapshot"

/** A header with a checksum, then compressed JSON. */
function encode(format: Format, content: object): string {
  const body = base64OfBytes(strFromU8(gzipSync(strToU8(JSON.stringify(content)), { mtime: 0, level: 3 }), true))
  return `${format} ${fingerprint(body, 1)}\n${body}\n`
}

/** Undefined if the text has another format or fails its checksum. */
function decode<T>(format: Format, text: string): T | undefined {
  const [header, body = ""] = text.split("\n")
  if (header !== `${format} ${fingerprint(body, 1)}`) return undefined
  return deepFreeze(JSON.parse(strFromU8(gunzipSync(strToU8(bytesIn(body), true)))) as T)
}

export const hasFormat = (text: string, format: Format): boolean => text.startsWith(`${format} `)

/** Old revisions are left out, which keeps the text within the size limit of a simulated file. */
function compactImage(store: MvccState): StoreSnapshot {
  const copy = cloneMvcc(store)
  compact(copy, copy.revision)
  return snapshotOfStore(copy)
}

export const textOfDataFile = derived<WalFile | DbFile, string>((file) =>
  file.type === "etcd/wal"
    ? encode(file.type, { ...file, entries: file.entries.values(), openedAt: undefined })
    : encode(file.type, { ...file, store: compactImage(file.store) }),
)

/** Takes a disk entry in either form; undefined if it is missing or damaged. */
export function walFrom(entry: unknown): WalFile | undefined {
  if (isDataFile(entry)) return entry.type === "etcd/wal" ? entry : undefined
  const file = typeof entry === "string" && decode<Omit<WalFile, "entries"> & { entries: Entry[] }>("etcd/wal", entry)
  return file ? { ...file, entries: new Table(file.entries.map((each) => [each.index, each])) } : undefined
}

export function dbFrom(entry: unknown): DbFile | undefined {
  if (isDataFile(entry)) return entry.type === "etcd/db" ? entry : undefined
  const file = typeof entry === "string" && decode<Omit<DbFile, "store"> & { store: StoreSnapshot }>("etcd/db", entry)
  return file ? { ...file, store: restoreStore(file.store) } : undefined
}

/** The contents of an `etcdctl snapshot save` file: keys and leases, but no membership. */
export const snapshotText = (store: MvccState): string =>
  encode("etcd/snapshot", { ...compactImage(store), allocatedBytes: 0 })

export function storeFromSnapshot(text: string): MvccState | undefined {
  const image = decode<StoreSnapshot>("etcd/snapshot", text)
  return image && restoreStore(image)
}

/** The files of a new member whose log is empty, by path. */
export function newDataDirectory(
  directory: string,
  { id, clusterId }: Pick<WalFile, "id" | "clusterId">,
  { store, membership }: Pick<DbFile, "store" | "membership">,
): Readonly<Record<string, string>> {
  const wal: WalFile = { type: "etcd/wal", id, clusterId, term: 0, vote: "", commit: 0, entries: new Table() }
  const db: DbFile = { type: "etcd/db", index: 0, term: 0, store, membership }
  return { [walPath(directory)]: textOfDataFile(wal), [dbPath(directory)]: textOfDataFile(db) }
}
