// What systemctl prints about units.
import { tabulate } from "../../../machine/command-kit/tabwriter.ts"
import { loadedUnitFiles } from "../../../machine/config/systemd.ts"
import type { Context } from "../../../core/sim/types.ts"
import { maskOf, runtimeUnitDirectory } from "../../../core/sim/unit-masks.ts"
import { isLinked } from "./links.ts"
import { serviceName, type Unit } from "./unit.ts"

/** What `systemctl is-enabled` prints. */
export function enablementOf(context: Context, { name, enablement }: Unit): string {
  const isForThisBoot = enablement === "disabled" && isLinked(context, runtimeUnitDirectory, name)
  return maskOf(context.disk, name) ?? (isForThisBoot ? "enabled-runtime" : enablement)
}

const symbols = { active: "●", activating: "●", inactive: "○", failed: "×" }

export function statusText(context: Context, unit: Unit): string {
  const { name, description, state } = unit
  const isMasked = maskOf(context.disk, name) !== undefined
  const loaded = loadedUnitFiles(context, serviceName(name)).map(({ path }) => path)
  const file = loaded.find((path) => path.endsWith(name)) ?? unit.files()[0]?.path
  const dropIns = loaded.filter((path) => path.endsWith(".conf"))
  const source = file === undefined ? unit.enablement : `${file}; ${enablementOf(context, unit)}; preset: enabled`
  const [since = "", ...details] = unit.details?.() ?? []
  const lines = [
    `${symbols[state.active]} ${name}${isMasked ? "" : ` - ${description}`}`,
    `     Loaded: ${isMasked ? `masked (Reason: Unit ${name} is masked.)` : `loaded (${source})`}`,
    ...dropIns.map(
      (path, i) => `${i === 0 ? "    Drop-In: " : " ".repeat(13)}${path.replace(/\/(?=[^/]*$)/, "\n             └─")}`,
    ),
    `     Active: ${state.active} (${state.active === "failed" ? "Result: exit-code" : state.sub})${since}`,
    ...details,
  ]
  return lines.map((line) => `${line}\n`).join("")
}

const table = (rows: readonly (readonly string[])[]): string =>
  tabulate(
    rows.map((cells) => cells.join("\t")),
    { minWidth: 0, padding: 1 },
  )

export function unitList({ disk }: Context, units: readonly Unit[]): string {
  const rows = units.map(({ name, state, description }) => [
    `  ${name}`,
    maskOf(disk, name) ? "masked" : "loaded",
    state.active,
    state.sub,
    description,
  ])
  return `${table([["  UNIT", "LOAD", "ACTIVE", "SUB", "DESCRIPTION"], ...rows])}\n${rows.length} loaded units listed.\n`
}

export function unitFileList(context: Context, units: readonly Unit[]): string {
  const rows = units.map((unit) => [unit.name, enablementOf(context, unit), unit.setEnabled ? "enabled" : "-"])
  return `${table([["UNIT FILE", "STATE", "PRESET"], ...rows])}\n${rows.length} unit files listed.\n`
}
