/** Text for saving, opening and sharing clusters. */
export const share = {
  clusters: "Clusters",
  kept: "Saved in this browser",
  here: "current",
  unopened: { newer: "Needs a newer version", invalid: "Cannot be opened" },
  deleted: "this cluster has been deleted.",
  setupStopped: "The simulation stopped during the setup. Try again.",
  attemptUnsaved:
    "The attempt did not start and does not count, because browser storage is full. Delete clusters you no longer need, and start again.",
  otherTab: {
    title: "Open in another tab",
    locked: "A cluster runs in one tab at a time. If you continue here, the other tab saves your work and stops.",
    handedOver: "You continued this work in another tab. You can close this one, or bring the work back.",
    noResponse:
      "The other tab has not handed over the work. Try again, or switch to that tab: it may be busy, or unable to save.",
    takeOver: "Continue here",
    newRun: "Start a separate run",
    waiting: "Waiting for the other tab…",
  },
  item: "{{date}} · actions: {{inputs}}",
  itemWithSeed: "{{date}} · actions: {{inputs}} · seed {{seed}}",
  sandbox: "Sandbox",
  sandboxWith: "Sandbox: {{subject}}",
  forget: "Delete",
  confirmForget: "Delete, and lose any points in it?",
  forgotten: "Deleted. You can undo this until you close this tab.",
  undoForget: "Undo",
  none: "No saved clusters.",
  file: "Open a file…",
  open: "Share",
  report: "Report a problem",
  act: "Share a link to what is on screen",
  hint: "The link opens a copy of this cluster at the current simulated time. It contains the seed, the machines and every action so far on this branch.",
  hintWithReplay: "Whoever opens this link watches the test run again, in their own browser.",
  hintWithMoments:
    "The link opens a copy of this cluster at the current simulated time, with the lecture's moments, their predictions and answers, and every action that leads to them.",
  includeNotes: "Include the lecturer's notes, in the link and in the file",
  exact: "This cluster as it is now",
  short: {
    lesson: "Opens this lesson, without your progress.",
    scenario: "Starts the same drill, incident or exam, without what you have done.",
    example: "Opens this example in a new cluster.",
  },
  unknownExample: "There is no example named {{name}}",
  making: "Creating link…",
  size: "{{count}} characters",
  copy: "Copy link",
  copied: "Copied",
  tooLong: "Cannot create a link: {{refused}}. Save the cluster as a file instead.",
  save: "Save as a file",
  saveHint: "Includes all branches. Drop the file onto this page to open it.",
  drop: "Drop manifests, a folder or a recording to open them",
  close: "Close",
  loadingEngine: "Loading the simulator…",
  preparing: "Opening the cluster…",
  running: "Replaying the recording: {{now}} of {{until}}…",
  stoodStill: "the simulation stopped responding during replay",
  notice: {
    linked: "Opened from a link as a separate cluster.",
    another_same: "This cluster was recorded with a different version of Orrery and replays identically.",
    another_differs:
      "This cluster was recorded with a different version of Orrery and replays differently. {{subject}}: recorded {{recorded}}, now {{replayed}}.",
    sameOutcomes: "This cluster was recorded with a different version of Orrery. All recorded outcomes are the same.",
    sameOutcomesLater:
      "This cluster was recorded with a different version of Orrery. Some commands or goals now take longer, but all recorded outcomes are the same.",
    full: "Browser storage is full, so your latest changes are not saved. Save this cluster as a file from Share, or delete clusters you no longer need.",
    progressUnsaved:
      "Your progress could not be saved because browser storage is full or blocked. Download a backup to keep it.",
    importUnsaved: "The import could not be saved in this browser. It will be gone when you close this tab.",
    editorUnsaved:
      "The editor's text could not be saved because browser storage is full. It will be lost when you close this tab.",
    runMissing: "Your earlier attempt is not in this browser, or the assignment has changed, so it starts again.",
    sandboxBusy:
      "Your latest sandbox cluster is open in another tab, so this tab shows a different one. Menu > Clusters lists them all.",
    lessonClusterMissing:
      "This lesson's cluster is missing or cannot be opened, so you continue in a new one. Your answers are kept, but you may need to repeat earlier changes to the cluster.",
    another_unknown:
      "This cluster was recorded with a different version of Orrery. The replay could not be checked against the original.",
    damagedLink: "Cannot open this link to a scenario, because it is damaged or incomplete. Ask for the link again.",
    unreadable:
      "Cannot open this recording: {{message}}. Your cluster is unchanged. If it was shared with you, ask for a new copy.",
    needsNewer:
      "This work needs a newer version of Orrery. Connect to the internet, and reload the page. The work is unchanged, and is included in hand-ins and backups.",
    unopened: "Cannot open the saved cluster: {{message}}. It is unchanged, and is included in hand-ins and backups.",
    stalled:
      "The simulation stopped responding while it opened your work, and is trying again. Nothing is lost. Closing other tabs may help.",
    memory:
      "Browser storage is unavailable, so this cluster will be lost when you close the page. Save it as a file to keep it.",
    evictable:
      "Your work is saved only in this browser, which may delete it to free space. Safari deletes it after seven days of use without a visit to this site.",
    restored: "Backup restored. Clusters added: {{added}}. Nothing that was here has been replaced.",
    partlyRestored: "Backup restored, except for parts that could not be read: {{parts}}. Clusters added: {{added}}.",
    restoredUnsaved:
      "The backup is open in this tab, but browser storage is full or blocked, so not all of it was saved. Keep the file.",
    restoredOtherName:
      "Backup restored. You are working as {{name}}. Drills, incidents and exams that were done as {{other}} count only under that name.",
    backupOfOtherCourse:
      "This backup belongs to the course {{theirs}}, and this page shows {{ours}}. Restore it in its own course. Nothing was changed.",
    backupUnreadable: "Cannot restore this backup: {{message}}. Nothing was changed.",
    restarted: "The simulation restarted at {{time}}, before the error.",
    stoodStill:
      "The simulation stopped responding and restarted from its last save at {{time}}. If this happens again, close other tabs, or rewind to before your last action.",
    back: "Back to my cluster",
    takeOver: "Continue it here",
    dismiss: "Close",
  },
} as const
