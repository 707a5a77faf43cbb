/** Backups, imported progress and scenario results. */
export const savedWork = {
  backups: "Backups",
  downloadBackup: "Download a backup",
  restoreBackup: "Restore a backup…",
  evictable: "This browser may delete saved work. Safari does so after seven days of use without a visit.",
  lastBackup: "Your last backup is from {{date}}.",
  noBackup: "You have not downloaded a backup yet.",
  original: "Download cluster {{id}} as it was before an upgrade",
  unreadable: "Download unreadable cluster {{id}}",
  unreadableProgress: "Some saved progress could not be read. The original data is unchanged.",
  downloadProgress: "Download the original",
  moving:
    "Your work is saved in this browser. To continue in another one, download a backup here and restore it there.",
  passed: "Passed · {{points}}/{{pointsMax}} points",
  failed: "Not passed yet · {{points}}/{{pointsMax}} points",
} as const
