import type { MachineAction, HostView, ProcessView } from "../../../worker/protocol/protocol.ts"

/** The actions available for a machine in its current state. */
export function hostActions({ name, condition, cut }: Pick<HostView, "name" | "condition" | "cut">): MachineAction[] {
  const types = {
    up: ["host/crash", "host/hang", "host/restart"],
    hung: ["host/resume", "host/crash", "host/restart"],
    down: ["host/restart"],
  } as const
  // A running `cloud` host cannot be crashed, frozen or restarted, because it also stores the cloud's disks, whose
  // failure is not simulated.
  const power = name === "cloud" && condition === "up" ? [] : types[condition]
  return [
    ...power.map((type): MachineAction => ({ type, host: name })),
    { type: cut ? "link/heal" : "link/partition", host: name },
  ]
}

/**
 * The actions available for a process. There are none while its machine is off or frozen, or its static Pod has no
 * manifest.
 */
export function processActions(
  host: Pick<HostView, "name" | "condition">,
  { name, condition, inContainer, missingManifest }: ProcessView,
): MachineAction[] {
  if (host.condition !== "up" || missingManifest !== undefined) return []
  const types = {
    starting: [],
    running: ["process/kill", "process/stop", "process/hang"],
    hung: ["process/resume", "process/kill", "process/stop"],
    ended: ["process/start", "process/stop"],
    stopped: ["process/start"],
  } as const
  return types[condition].flatMap((type): MachineAction[] =>
    inContainer && type === "process/stop" ? [] : [{ type, host: host.name, process: name }],
  )
}
