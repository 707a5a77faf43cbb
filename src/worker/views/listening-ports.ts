// The TCP ports that each container of a Pod has opened, as `ss -lp` would list them.
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { loopbackMark } from "../../machine/containers/programs/contract.ts"
import type { ListeningPort } from "../protocol/diagram.ts"
import { machinesOf, runtimePodOf } from "./marks/machines.ts"

export type PortReader = (pod: Pod, container: string) => readonly ListeningPort[]

export const portReader =
  (kernel: Kernel): PortReader =>
  (pod, container) => {
    const machine = machinesOf(kernel).get(pod.spec.nodeName ?? "")
    if (!machine || machine.host.condition === "down") return []
    const { bindings, actors } = machine.host
    const { containers } = runtimePodOf(machine, pod)
    const running = containers.find(({ name, state }) => name === container && state === "running")
    if (running?.process === undefined) return []
    const prefix = `tcp/${pod.status.podIP}:`
    return [...bindings]
      .filter(([key, slot]) => actors[slot]?.id === running.process && key.startsWith(prefix))
      .map(([key]) => ({ port: Number(key.slice(prefix.length)), isLoopback: bindings.has(loopbackMark(key)) }))
      .filter(({ port }) => Number.isInteger(port))
      .toSorted((a, b) => a.port - b.port)
  }
