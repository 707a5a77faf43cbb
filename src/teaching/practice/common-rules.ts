// What every task and incident requires besides its own outcome.

/** The rule that `preserve` enforces, as the learner reads it. */
export const preserveRule =
  "Change only what is needed. Everything else must keep its image, command, settings, replicas, safeguards and data. Add no privileges or permissions that were not asked for, and no substitute for an application."
