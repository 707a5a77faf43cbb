// The services that an administrator adds to run a few commands, such as one that turns swap off at boot.
import {
  commandsOf,
  servicesOnDisk,
  unitFilesOnDisk,
  valuesOf,
  type UnitCommand,
} from "../../../machine/config/systemd.ts"
import { unitsOf } from "../../../machine/containers/host/units.ts"
import { done, failed, type CommandExit } from "../../../machine/shell/commands/contract.ts"
import type { Context } from "../../../core/sim/types.ts"
import { localUnitDirectory, maskOf } from "../../../core/sim/unit-masks.ts"
import { isLinked, setLinked } from "./links.ts"
import { isSimulated, runUnitCommands } from "./unit-commands.ts"
import { dead, jobFailure, serviceName, type Unit, type UnitState } from "./unit.ts"

/** Both entries count only in the boot in which they were written. */
const stateKey = (service: string): string => `systemd-state/${service}`
const bootKey = "systemd-boot"

interface Recorded {
  readonly boots: number
  readonly state: UnitState
}

export function oneshotUnits(context: Context): readonly Unit[] {
  const { machines, host } = context
  const daemons = [...(machines[host - 1]?.spec.units ?? []), ...unitsOf(context)].map(({ name }) => name)
  return servicesOnDisk(context)
    .filter((service) => !daemons.includes(service))
    .map((service) => oneshotUnit(context, service))
}

export const oneshotSettings = ["ExecStartPre", "ExecStart", "ExecStartPost"]

/** Whether the value of a `WantedBy` names a service, or a target that every boot reaches. */
export const isBootUnit = (units: string): boolean =>
  /(^|\s)((sysinit|basic|multi-user|graphical|default)\.target|\S+\.service)(\s|$)/.test(units)

function oneshotUnit(context: Context, service: string): Unit {
  const { disk, boots } = context
  const name = `${service}.service`
  const recorded = disk.read(stateKey(service)) as Recorded | undefined
  const record = (state: UnitState): void => disk.write(stateKey(service), { boots, state } satisfies Recorded)
  const isInstallable = valuesOf(context, service, "WantedBy").length > 0
  function start(): CommandExit {
    const type = valuesOf(context, service, "Type").at(-1)
    const commands: UnitCommand[] = []
    for (const setting of oneshotSettings) {
      const read = commandsOf(context, service, setting)
      if (!read.ok) return done(1, "", `Failed to start ${name}: ${read.error}\n`)
      const isCountWrong = read.value.length === 0 || (read.value.length > 1 && type !== "oneshot")
      if ((setting === "ExecStart" && isCountWrong) || read.value.some(({ argv }) => argv.length === 0))
        return done(1, "", `Failed to start ${name}: Unit ${name} has a bad unit file setting.\n`)
      commands.push(...read.value)
    }
    const other = commands.find((command) => !isSimulated(command))
    if (other) return failed("systemctl", `${name}: running ${other.argv[0]} in a service is not simulated`)
    const failure = runUnitCommands(context, service, commands)
    const remains = /^(yes|true|on|1)$/.test(valuesOf(context, service, "RemainAfterExit").at(-1) ?? "")
    record(failure ? { active: "failed", sub: "failed" } : remains ? { active: "active", sub: "exited" } : dead)
    return failure ? done(1, "", jobFailure(name)) : done(0)
  }
  return {
    name,
    description: valuesOf(context, service, "Description").at(-1) ?? name,
    state: recorded?.boots === boots ? recorded.state : dead,
    enablement: isLinked(context, localUnitDirectory, name) ? "enabled" : isInstallable ? "disabled" : "static",
    ...(isInstallable && { setEnabled: (isEnabled) => setLinked(context, localUnitDirectory, name, isEnabled) }),
    start,
    stop: () => record(dead),
    files: () => unitFilesOnDisk(context, service),
  }
}

/** Runs the enabled ones in order of their names, unless that has happened since the machine booted. */
export function startOneshots(context: Context): void {
  const { disk, boots } = context
  if (disk.read(bootKey) === boots) return
  disk.write(bootKey, boots)
  for (const { name, enablement, start } of oneshotUnits(context)) {
    const dependents = valuesOf(context, serviceName(name), "WantedBy")
    const startsAtBoot = dependents.length === 0 || dependents.some(isBootUnit)
    // This is part of the boot, even if a command is the first to need it.
    if (enablement === "enabled" && startsAtBoot && !maskOf(disk, name)) context.bookkeeping(start)
  }
}
