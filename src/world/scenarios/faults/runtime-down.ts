import { runtimes } from "../../../machine/config/runtimes.ts"
import { kubeletRuntime } from "../../../machine/containers/runtime/records.ts"
import { noSettings, toHosts } from "./actions.ts"
import type { FaultInput, Machine, MachineFault } from "./fault.ts"

/** Acts on the CRI server that each machine was provisioned with. */
const toRuntimes = (machines: readonly Machine[], type: "process/stop" | "process/start"): readonly FaultInput[] =>
  machines.flatMap((machine) => {
    const runtime = kubeletRuntime({ read: (key) => machine.spec.disk?.[key] })
    return toHosts([machine], { type, process: runtimes[runtime].units[0] })
  })

/** A node's CRI server is stopped: its containers keep running, and the kubelet reports that the node is not ready. */
export const runtimeDown: MachineFault = {
  hits: "machines",
  roles: ["worker", "control-plane"],
  unit: "kubelet",
  settings: noSettings,
  begin: ({ machines }) => toRuntimes(machines, "process/stop"),
  end: ({ machines }) => toRuntimes(machines, "process/start"),
}
