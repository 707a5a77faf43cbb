// Tells which settings of a service's unit files have no effect.
import {
  commandsOf,
  loadedUnitFiles,
  settingsIn,
  unsimulatedSpecifiers,
  type UnitSetting,
} from "../../../machine/config/systemd.ts"
import type { Context } from "../../../core/sim/types.ts"
import { isBootUnit, oneshotSettings } from "./oneshots.ts"
import { isSimulated } from "./unit-commands.ts"

const forAll = ["Description", "Documentation", "ExecStartPre"]
const ofCommandLine = ["ExecStart", "Environment", "EnvironmentFile"]
/** They run before every other service, which satisfies the usual `Before=` and `After=`. */
const ofOneshots = [...oneshotSettings, ...ofCommandLine, "RemainAfterExit", "Before", "After"]
/** The other daemons do not read their command lines. */
const readsCommandLine = ["kubelet", "etcd"]

/** One line for each setting that a user has added or changed in vain. */
export function ignoredUnitSettings(context: Context, service: string): string {
  const spec = context.machines[context.host - 1]?.spec
  const isDaemon = spec?.units.some(({ name }) => name === service)
  const simulated = [...forAll, ...(!isDaemon ? ofOneshots : readsCommandLine.includes(service) ? ofCommandLine : [])]
  const files = loadedUnitFiles(context, service)
  // The engine behaves as the files that a machine starts with describe.
  const original = Object.entries(spec?.disk ?? {}).flatMap(([path, text]) =>
    path.endsWith(`/${service}.service`) && typeof text === "string" ? settingsIn(text) : [],
  )
  const isOriginal = ({ key, value }: UnitSetting): boolean =>
    original.some((each) => each.key === key && each.value === value)
  const implied = isDaemon ? ["Restart=always"] : ["Restart=no", "Type=oneshot"]
  const settings = files.flatMap(({ path, text }) =>
    settingsIn(text).flatMap((setting) => {
      if (setting.problem !== undefined) return `${path}: ${setting.problem}`
      const { key, value } = setting
      if (key === "WantedBy")
        return value === "" || isBootUnit(value)
          ? []
          : `${path}: WantedBy=${value} names no simulated unit that starts at boot`
      if (simulated.includes(key))
        return unsimulatedSpecifiers(context, service, value).map(
          (specifier) => `${path}: the specifier ${specifier} in ${key}= is not simulated, and is not expanded`,
        )
      if (implied.includes(`${key}=${value}`) || isOriginal(setting)) return []
      return `${path}: ${key}= is not simulated and has no effect`
    }),
  )
  const commands = (isDaemon ? ["ExecStartPre"] : oneshotSettings).flatMap((key) => {
    const read = commandsOf(context, service, key)
    const others = read.ok ? read.value.filter((command) => !isSimulated(command)) : []
    return others.map(({ argv }) => `${service}.service: ${key}=${argv[0] ?? ""} is not simulated and has no effect`)
  })
  return [...new Set([...settings, ...commands])].map((line) => `systemctl: ${line}\n`).join("")
}
