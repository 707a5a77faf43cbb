// etcd's data files and snapshots are compressed here. In real ones, a search finds every value that is not encrypted.

export const isEtcdFile = (text: string | undefined): boolean => /^etcd\/(?:wal|db|snapshot) \w+\n/.test(text ?? "")

export const etcdFileNotSearched =
  "searching etcd's files is not simulated. A real one shows every value that is not encrypted; use etcdctl get"
