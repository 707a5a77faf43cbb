import type { DbFile, WalFile } from "./data-files.ts"
import { isMemberChange } from "./membership.ts"

/** The state that a member recovers from its data directory at startup. */
export interface Recovered {
  readonly wal: WalFile
  readonly db: DbFile
}

/**
 * The last configuration change that is known to be committed. A restarted member applies the log up to there before it
 * campaigns: with an older configuration it could win with a quorum that does not overlap the current one.
 */
export const committedConfiguration = ({ wal, db }: Recovered): number =>
  wal.entries.values(db.index + 1, wal.commit + 1).findLast(({ proposal }) => isMemberChange(proposal))?.index ??
  db.index
