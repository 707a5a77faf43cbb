// A service's settings and commands, from its unit file and drop-ins. https://man7.org/linux/man-pages/man5/systemd.service.5.html
import { linkTarget } from "../../core/base/link-text.ts"
import { memoised } from "../../core/base/memo.ts"
import { refusal, success, type Result } from "../../core/base/result.ts"
import { prefixEnd } from "../../core/base/table.ts"
import { readThroughLinks } from "../shell/links.ts"
import type { Context, Disk } from "../../core/sim/types.ts"
import { localUnitDirectory, runtimeUnitDirectory } from "../../core/sim/unit-masks.ts"

type Machine = Pick<Context, "boots" | "hostName"> & { readonly disk: Pick<Disk, "read" | "entries" | "write"> }

export interface UnitFile {
  readonly path: string
  readonly text: string
}

interface Loaded {
  readonly boots: number
  readonly files: readonly UnitFile[]
}

export const vendorUnitDirectory = "/usr/lib/systemd/system"

/** A file in a later directory replaces the file of the same name in an earlier one. */
const unitDirectories = [vendorUnitDirectory, runtimeUnitDirectory, localUnitDirectory]
const loadedRoot = "systemd/"

/** The unit file and then its drop-ins, as they are on the disk now. */
export function unitFilesOnDisk({ disk }: Machine, unit: string): readonly UnitFile[] {
  const byName = new Map<string, UnitFile>()
  const readEntry = (path: string): string | undefined => {
    const entry = disk.read(path)
    return typeof entry === "string" ? entry : undefined
  }
  // A link to /dev/null hides the files that it replaces.
  const fileAt = (path: string): UnitFile => ({ path, text: readThroughLinks(readEntry, path) ?? "" })
  for (const directory of unitDirectories) {
    const path = `${directory}/${unit}.service`
    if (readEntry(path) !== undefined) byName.set("", fileAt(path))
    const dropIns = `${path}.d/`
    for (const [file, content] of disk.entries(dropIns, prefixEnd(dropIns)))
      if (typeof content === "string" && file.endsWith(".conf")) byName.set(file.slice(dropIns.length), fileAt(file))
  }
  return [...byName].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, file]) => file)
}

/** The names of the services that have a unit file. */
export function servicesOnDisk({ disk }: Machine): readonly string[] {
  const names = unitDirectories.flatMap((directory) =>
    Array.from(disk.entries(`${directory}/`, prefixEnd(`${directory}/`))).flatMap(([path, entry]) => {
      const name = /^\/([^/]+)\.service$/.exec(path.slice(directory.length))?.[1]
      return name !== undefined && typeof entry === "string" && linkTarget(entry) !== "/dev/null" ? name : []
    }),
  )
  return [...new Set(names)].toSorted()
}

/**
 * The unit files as systemd has loaded them. It reads them once after a boot, and again on `systemctl daemon-reload`.
 */
export function loadedUnitFiles(machine: Machine, unit: string): readonly UnitFile[] {
  const loaded = machine.disk.read(loadedRoot + unit) as Loaded | undefined
  return loaded?.boots === machine.boots ? loaded.files : load(machine, unit)
}

function load(machine: Machine, unit: string): readonly UnitFile[] {
  const loaded: Loaded = { boots: machine.boots, files: unitFilesOnDisk(machine, unit) }
  machine.disk.write(loadedRoot + unit, loaded)
  return loaded.files
}

export function daemonReload(machine: Machine & Pick<Context, "changed">): void {
  machine.changed()
  const keys = Array.from(machine.disk.entries(loadedRoot, prefixEnd(loadedRoot)), ([key]) => key)
  for (const key of keys) load(machine, key.slice(loadedRoot.length))
}

/** Whether systemctl should warn that the unit changed on disk. */
export const needsDaemonReload = (machine: Machine, unit: string): boolean =>
  JSON.stringify(loadedUnitFiles(machine, unit)) !== JSON.stringify(unitFilesOnDisk(machine, unit))

export interface UnitSetting {
  readonly key: string
  readonly value: string
  /** Why systemd ignores it. */
  readonly problem?: string
}

/** The section of each simulated setting that is not in [Service]. */
const sections: ReadonlyMap<string, string> = new Map([
  ["Description", "Unit"],
  ["Documentation", "Unit"],
  ["WantedBy", "Install"],
])

const cachedFilesMax = 100
const cachedLengthMax = 10_000

/** Cached, because a goal's `preserve` reads each kubelet's unit ten times a second. */
export const settingsIn: (text: string) => readonly UnitSetting[] = memoised(
  parseSettings,
  cachedFilesMax,
  cachedLengthMax,
)

function parseSettings(text: string): readonly UnitSetting[] {
  let section: string | undefined
  return linesIn(text).flatMap((line) => {
    section = /^\s*\[(.*)\]\s*$/.exec(line)?.[1] ?? section
    return assignmentsIn(line).map(([key, value]): UnitSetting => {
      if (section === undefined) return { key, value, problem: "Assignment outside of section. Ignoring." }
      const expected = /^(Exec|Environment)/.test(key) ? "Service" : (sections.get(key) ?? section)
      if (section === expected) return { key, value }
      return { key, value, problem: `Unknown key '${key}' in section [${section}], ignoring.` }
    })
  })
}

/** "%%", or "%" and a letter or digit. Any other "%" stands for itself. */
const specifierPattern = /%([%a-zA-Z\d])/g

/** What the simulated specifiers stand for in a system service. */
const specifiersOf = ({ hostName }: Machine, unit: string): Readonly<Record<string, string>> => ({
  "%": "%",
  H: hostName,
  l: hostName,
  n: `${unit}.service`,
  N: unit,
  p: unit,
  u: "root",
  h: "/root",
  t: "/run",
  E: "/etc",
  L: "/var/log",
  S: "/var/lib",
})

export const unsimulatedSpecifiers = (machine: Machine, unit: string, value: string): readonly string[] =>
  (value.match(specifierPattern) ?? []).filter((specifier) => !(specifier.charAt(1) in specifiersOf(machine, unit)))

/** The values of a setting in the loaded files, with specifiers expanded. An empty assignment resets the list. */
export function valuesOf(machine: Machine, unit: string, key: string): readonly string[] {
  const values = loadedUnitFiles(machine, unit)
    .flatMap(({ text }) => settingsIn(text))
    .filter((setting) => setting.key === key && setting.problem === undefined)
    .map(({ value }) =>
      value.replace(specifierPattern, (all, name: string) => specifiersOf(machine, unit)[name] ?? all),
    )
  return values.slice(values.lastIndexOf("") + 1)
}

export interface UnitCommand {
  readonly argv: readonly string[]
  /** The prefix "-". */
  readonly mayFail: boolean
}

/** The commands of a setting such as ExecStart, with variables expanded. Environment files are read at every start. */
export function commandsOf(machine: Machine, unit: string, key: string): Result<readonly UnitCommand[]> {
  const variables = new Map(valuesOf(machine, unit, "Environment").flatMap(wordsIn).flatMap(assignmentsIn))
  for (const path of valuesOf(machine, unit, "EnvironmentFile")) {
    const text = machine.disk.read(path.replace(/^-/, ""))
    if (typeof text === "string")
      for (const [name, value] of assignmentsIn(text)) variables.set(name, value.replace(/^(["'])(.*)\1$/, "$2"))
    else if (!path.startsWith("-")) return refusal("Failed to load environment files: No such file or directory")
  }
  const expand = (word: string): string | readonly string[] =>
    /^\$\w+$/.test(word)
      ? wordsIn(variables.get(word.slice(1)) ?? "")
      : word.replace(/\$\$|\$\{(\w+)\}/g, (_, name?: string) => (name ? (variables.get(name) ?? "") : "$"))
  const commandOf = ([first = "", ...rest]: readonly string[]): UnitCommand => {
    const [, prefixes = "", program = ""] = /^([-+!:@]*)(.*)$/.exec(first) ?? []
    // After "@", the second word is the name that the process gets. ":" turns the expansion of variables off.
    const words = program === "" ? [] : [program, ...rest.slice(prefixes.includes("@") ? 1 : 0)]
    return { argv: prefixes.includes(":") ? words : words.flatMap(expand), mayFail: prefixes.includes("-") }
  }
  return success(valuesOf(machine, unit, key).flatMap(splitCommands).map(commandOf))
}

/** The words of each command in a line. Only a semicolon that is a word of its own, unquoted, separates commands. */
function splitCommands(line: string): readonly (readonly string[])[] {
  const commands: string[][] = [[]]
  for (const word of quotedWordsIn(line))
    if (word === ";") commands.push([])
    else commands.at(-1)?.push(word === "\\;" ? ";" : unquoted(word))
  return commands.filter((words) => words.length > 0)
}

/** The words of a daemon's ExecStart. */
export function commandLine(machine: Machine, unit: string): Result<readonly string[]> {
  const commands = commandsOf(machine, unit, "ExecStart")
  if (!commands.ok) return commands
  const [command, another] = commands.value
  if (command === undefined) return refusal("Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.")
  if (another !== undefined)
    return refusal(
      "Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.",
    )
  return success(command.argv)
}

const linesIn = (text: string): readonly string[] => text.replaceAll("\\\n", " ").split("\n")

const assignmentsIn = (text: string): (readonly [string, string])[] =>
  linesIn(text).flatMap((line) => {
    const [, name, value = ""] = /^\s*(\w+)\s*=(.*)$/.exec(line) ?? []
    return name === undefined ? [] : [[name, value.trim()] as const]
  })

const quotedWordsIn = (text: string): readonly string[] => text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []

const unquoted = (word: string): string => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2")

const wordsIn = (text: string): readonly string[] => quotedWordsIn(text).map(unquoted)
