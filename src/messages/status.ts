/** Node and Pod status. */
export const status = {
  ready: "Ready",
  starting: "Starting",
  notReady: "Not ready",
  failed: "Failed",
  unknown: "Unknown",
  terminating: "Terminating",
  completed: "Completed",
} as const

/** Machine state. */
export const machine = {
  up: "machine up",
  down: "machine off",
  hung: "machine frozen",
  cut: "partitioned",
  upLong: "The machine is running.",
  downLong: "The machine is off. The control plane sees only that heartbeats have stopped.",
  hungLong: "The machine is frozen. The control plane sees only that heartbeats have stopped.",
  cutLong: "A network partition drops all traffic to and from the machine.",
} as const

/** Process state. */
export const processState = {
  starting: "starting",
  running: "running",
  hung: "frozen",
  ended: "exited",
  stopped: "stopped",
} as const

/** Heartbeat age. */
export const age = {
  renewed: "{{age}} ago",
  never: "no heartbeat yet",
} as const
