import type { HostSpec } from "../../core/sim/types.ts"
import { addonProcesses } from "./addons/index.ts"

/**
 * The processes that a user can stop and start on a machine: its static Pod components, then the services that its init
 * system runs, except hidden ones.
 */
export const stoppableProcesses = ({ units, fileManaged = [] }: HostSpec): readonly string[] =>
  [...fileManaged, ...units.filter(({ hidden }) => !hidden)].map(({ name }) => name)

/**
 * The add-on processes that may run in containers on a machine. They can be killed and frozen, and the kubelet restarts
 * them.
 */
export const containerProcesses = ({ units }: HostSpec): readonly string[] =>
  units.some(({ name }) => name === "kubelet") ? addonProcesses : []

/** The names of the processes on a machine that an input of this `type`, such as "process/kill", can target. */
export const processesFor = (spec: HostSpec, type: string): readonly string[] =>
  type === "process/stop" || type === "process/start"
    ? stoppableProcesses(spec)
    : [...stoppableProcesses(spec), ...containerProcesses(spec)]
