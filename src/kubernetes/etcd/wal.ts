// Reads and writes a member's data directory. Nothing written here survives a power loss before a later sync is done.
import { deepFreeze } from "../../core/base/freeze.ts"
import { Table } from "../../core/base/table.ts"
import type { Disk } from "../../core/sim/types.ts"
import { type DbFile, dbFrom, dbPath, type Entry, type WalFile, walFrom, walPath } from "./data-files.ts"
import type { MemberState } from "./member.ts"
import { isMemberChange, membershipOf } from "./membership.ts"
import { cloneMvcc, emptyMvcc } from "./mvcc.ts"
import type { Recovered } from "./recovered.ts"

/** The state of a member without data. */
export const nothingRecovered = (): Recovered => ({
  wal: { type: "etcd/wal", id: "", clusterId: "", term: 0, vote: "", commit: 0, entries: new Table() },
  db: { type: "etcd/db", index: 0, term: 0, store: emptyMvcc(), membership: membershipOf([]) },
})

/** Undefined if there is no log; an error if the files are damaged. `shown` is the directory as the flags name it. */
export function recover(
  disk: Pick<Disk, "read">,
  directory: string,
  shown = directory,
): Recovered | string | undefined {
  const [walEntry, dbEntry] = [disk.read(walPath(directory)), disk.read(dbPath(directory))]
  if (walEntry === undefined) return undefined
  if (dbEntry === undefined) return `database file (${dbPath(shown)}) of the backend is missing`
  const [wal, db] = [walFrom(walEntry), dbFrom(dbEntry)]
  if (!wal) return "walpb: crc mismatch"
  if (!db) return "invalid database"
  const [first = db.index + 1] = wal.entries.first() ?? []
  if (first > db.index + 1)
    return `database file (${dbPath(shown)} index ${db.index}) does not match with snapshot (index ${first - 1})`
  return { wal, db }
}

/** `--force-new-cluster`: keeps the data and removes every other member, so that none of them can replace the log. */
export function withoutOtherMembers({ wal, db }: Recovered, own: { name: string; peerUrl: string }): Recovered {
  const entries = wal.entries
    .values()
    .map((entry): [number, Entry] => [
      entry.index,
      isMemberChange(entry.proposal) ? Object.freeze({ ...entry, proposal: null }) : entry,
    ])
  const members = [{ id: wal.id, name: own.name, peerUrl: own.peerUrl, clientUrl: "", learner: false }]
  const known = wal.entries
    .values()
    .flatMap(({ proposal }) => (isMemberChange(proposal) && proposal.id ? [proposal.id] : []))
    .concat(
      db.membership.members.map(({ id }) => id),
      db.membership.removed,
    )
  const membership = deepFreeze({ members, removed: [...new Set(known)].filter((id) => id !== wal.id) })
  return { wal: { ...wal, entries: new Table(entries) }, db: { ...db, membership } }
}

/** Whether the log in the data directory is the one that this process opened. If not, its writes reach no file there. */
const ownsFiles = (state: MemberState, disk: Disk): boolean =>
  (disk.read(state.walPath) as Partial<WalFile> | undefined)?.openedAt === state.startedAt

/** Creates the files, or takes over those that the member has recovered from. */
export function openFiles(state: MemberState, disk: Disk): void {
  disk.write(state.walPath, walOf(state))
  writeDb(state, disk)
}

export function writeWal(state: MemberState, disk: Disk): void {
  if (ownsFiles(state, disk)) disk.write(state.walPath, walOf(state))
}

const walOf = ({ id, clusterId, term, group, wal, startedAt }: MemberState): WalFile =>
  Object.freeze({
    type: "etcd/wal",
    id,
    clusterId,
    term,
    vote: group.vote,
    commit: group.commit,
    entries: wal.clone(),
    openedAt: startedAt,
  })

/** Saves what has been applied. The clone shares everything with the running store and costs only its roots. */
export function writeDb(state: MemberState, disk: Disk): void {
  const { applied: index, appliedTerm: term, store, group, config } = state
  const db: DbFile = { type: "etcd/db", index, term, store: cloneMvcc(store), membership: group.membership }
  if (ownsFiles(state, disk)) disk.write(dbPath(config.dataDirectory), db)
  state.snapshot = index
}

export function removeEntries({ wal }: MemberState, first: number, last: number): void {
  for (let index = first; index <= last; index++) wal.delete(index)
}

/** Removes old entries up to `through`, at most `count` of them. */
export function trim(state: MemberState, through: number, count: number): void {
  const last = Math.min(through, state.trimmed + count)
  removeEntries(state, state.trimmed + 1, last)
  state.trimmed = Math.max(last, state.trimmed)
}
