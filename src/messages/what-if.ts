/** Text for "What if?", which replays a branch with a changed manifest or command. */
export const whatIfMessages = {
  title: "What if?",
  action: "What if? Replay with a changed manifest",
  about:
    "Change what you applied. Your later commands, faults and traffic are replayed at the same times on a new branch.",
  none: "There is nothing to change yet. Apply a manifest or create a workload, send it traffic and break something first.",
  choose: "What to change",
  manifest: "Manifest",
  command: "Command",
  run: "Replay",
  cancel: "Cancel",
  preparing: "Preparing the replay…",
  replaying: "Replaying…",
  refused: "Cannot replay: {{reason}}",
  warning: {
    noPod: "The action at {{time}} cannot be repeated: no Pod on this branch corresponds to {{pod}}.",
    overwritten: "The later version of {{title}} at {{time}} does not have your change, and may undo it.",
    failed: "The command at {{time}} failed on this branch: {{command}}",
  },
} as const
