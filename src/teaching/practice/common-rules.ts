// What every task and incident requires besides its own outcome.

/** The rules that `preserve` enforces, as the learner reads them. A released edition keeps its wording. */
export const preserveRule = (edition: number): string =>
  edition > 1
    ? "Do not lose data, remove a safeguard, grant more access than is needed or replace an application. A repair must last."
    : "Change only what is needed. Everything else must keep its image, command, settings, replicas, safeguards and data. Add no privileges or permissions that were not asked for, and no substitute for an application."
