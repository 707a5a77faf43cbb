import { candidate, type Candidate } from "../client/candidate.ts"
import { schedulerRequester } from "./requester.ts"
import { leaderCallbacks } from "./leader-callbacks.ts"
import type { SchedulerState } from "./scheduler-state.ts"

export const scheduler = candidate(
  { name: "kube-scheduler", source: "default-scheduler", requester: schedulerRequester, graceful: true },
  leaderCallbacks,
)

/** A leader is ready once its caches have synced. A standby is always ready. */
export const isReady = (state: Candidate): boolean => !state.leads || (state as SchedulerState).ready
