/** Text for follow mode, which shows the effects of the user's last action one message at a time. */
export const followMessages = {
  begin: "Follow your last action step by step",
  end: "Stop following",
  badge: "Slow motion",
  badgeSpeed: "Slow motion: {{times}}× slower",
  runOn: "Resume speed",
  runOnHint: "Stops following and returns to your selected speed.",
  hint: "Shows the effects of your action one message at a time. Timing is not to scale: messages are slowed down, and repeated steps and waits are shortened.",
} as const
