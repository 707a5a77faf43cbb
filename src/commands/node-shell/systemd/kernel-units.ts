// The units that apply the kernel's settings at boot.
import {
  bootServices,
  swapAreaAt,
  swapEntries,
  swapTarget,
  swapUnitOf,
} from "../../../machine/containers/host-kernel/boot.ts"
import { hostKernelOf, setKernel } from "../../../machine/containers/host-kernel/running.ts"
import type { HostKernel } from "../../../machine/containers/host-kernel/settings.ts"
import { done, type CommandExit } from "../../../machine/shell/commands/contract.ts"
import type { Context } from "../../../core/sim/types.ts"
import { maskOf } from "../../../core/sim/unit-masks.ts"
import { dead, jobFailure, type Unit } from "./unit.ts"

/** None if the machine's kernel settings are not simulated. */
export function kernelUnits(context: Context): readonly Unit[] {
  const kernel = hostKernelOf(context)
  if (!kernel) return []
  const { disk } = context
  const change = (to: (current: HostKernel) => HostKernel): CommandExit => {
    setKernel(context, to(hostKernelOf(context) ?? kernel))
    return done(0)
  }
  const setActive = (name: string, isActive: boolean): CommandExit =>
    change((current) => {
      const others = (current.inactiveUnits ?? []).filter((each) => each !== name)
      return { ...current, inactiveUnits: isActive ? others : [...others, name] }
    })
  /** Stopping such a unit undoes nothing: swap stays on after `systemctl stop swap.target`. */
  const bootUnit = (name: string, description: string, sub: string, run: () => void): Unit => ({
    name,
    description,
    state: kernel.inactiveUnits?.includes(name) ? dead : { active: "active", sub },
    enablement: "static",
    start() {
      run()
      return setActive(name, true)
    },
    stop: () => void setActive(name, false),
    files: () => [],
  })
  const services = bootServices.map(({ name, description, apply }) =>
    bootUnit(name, description, "exited", () => void change((current) => apply(current, disk))),
  )
  const active = kernel.swaps.map(({ path }) => path)
  const swapUnit = (path: string): Unit => {
    const othersIn = ({ swaps: all }: HostKernel): HostKernel["swaps"] => all.filter((each) => each.path !== path)
    const area = swapAreaAt(disk, path)
    return {
      name: swapUnitOf(path),
      description: path,
      state: active.includes(path) ? { active: "active", sub: "active" } : dead,
      enablement: "generated",
      start: () =>
        area
          ? change((current) => ({ ...current, swaps: [...othersIn(current), area] }))
          : done(1, "", jobFailure(swapUnitOf(path))),
      stop: () => void change((current) => ({ ...current, swaps: othersIn(current) })),
      files: () => [],
    }
  }
  const target = bootUnit(swapTarget, "Swaps", "active", () => {
    for (const { name, start } of swapEntries(disk).map(swapUnit)) if (!maskOf(disk, name)) start()
  })
  return [...services, ...[...new Set([...swapEntries(disk), ...active])].map(swapUnit), target]
}
