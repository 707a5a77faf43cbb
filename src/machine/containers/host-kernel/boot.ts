// What systemd does at every boot: it loads modules, sets parameters and turns on swap, each from its own files.
// https://man7.org/linux/man-pages/man5/sysctl.d.5.html
import { prefixEnd } from "../../../core/base/table.ts"
import { readThroughLinks } from "../../shell/links.ts"
import type { Disk } from "../../../core/sim/types.ts"
import { maskOf } from "../../../core/sim/unit-masks.ts"
import { moduleName, newKernel, withModule, withParameter, type HostKernel, type SwapArea } from "./settings.ts"

type Reader = Pick<Disk, "read" | "entries">

export interface ConfigFile {
  readonly path: string
  readonly text: string
}

export const fstabPath = "/etc/fstab"

/** The disk entry with the size of a partition or file that mkswap has formatted. */
export const swapSignatureKey = (path: string): string => `linux/swap${path}`

/** The file at a path, with links followed, or nothing. */
function fileAt(disk: Reader, path: string): readonly ConfigFile[] {
  const text = readThroughLinks((each) => {
    const value = disk.read(each)
    return typeof value === "string" ? value : undefined
  }, path)
  return text === undefined ? [] : [{ path, text }]
}

/** The files NAME.conf in order of their names. A file in a later root hides one of the same name. */
function configFiles(disk: Reader, folder: string): readonly ConfigFile[] {
  const byName = new Map<string, string>()
  for (const prefix of ["/usr/lib", "/usr/local/lib", "/run", "/etc"].map((root) => `${root}/${folder}/`))
    for (const [path] of disk.entries(prefix, prefixEnd(prefix)))
      if (/^[^/]+\.conf$/.test(path.slice(prefix.length))) byName.set(path.slice(prefix.length), path)
  return [...byName].toSorted(([a], [b]) => (a < b ? -1 : 1)).flatMap(([, path]) => fileAt(disk, path))
}

/** What `sysctl --system` reads. Unlike systemd-sysctl, it ends with /etc/sysctl.conf. */
export const sysctlFiles = (disk: Reader): readonly ConfigFile[] => [
  ...configFiles(disk, "sysctl.d"),
  ...fileAt(disk, "/etc/sysctl.conf"),
]

/** The lines that are neither empty nor comments, with their numbers. */
export const linesOf = (text: string): readonly (readonly [line: string, number: number])[] =>
  text.split("\n").flatMap((line, i) => (/^\s*([#;]|$)/.test(line) ? [] : [[line.trim(), i + 1] as const]))

/** Reads "NAME = VALUE". A name may be written with slashes. */
export function assignmentIn(line: string): readonly [name: string, value: string] | undefined {
  const at = line.indexOf("=")
  const name = line.slice(0, at).trim().replace(/^-/, "").replaceAll("/", ".")
  return at > 0 ? [name, line.slice(at + 1).trim()] : undefined
}

/** The swap devices in /etc/fstab that are turned on at boot. */
export function swapEntries(disk: Reader): readonly string[] {
  const text = disk.read(fstabPath)
  return linesOf(typeof text === "string" ? text : "").flatMap(([line]) => {
    const [path = "", , type, options = ""] = line.split(/\s+/)
    return type === "swap" && !options.split(",").includes("noauto") ? [path] : []
  })
}

/** Undefined unless it exists and mkswap has formatted it. */
export function swapAreaAt(disk: Reader, path: string): SwapArea | undefined {
  const bytes = disk.read(swapSignatureKey(path))
  const exists = path.startsWith("/dev/") || typeof disk.read(path) === "string"
  return exists && typeof bytes === "number" ? { path, bytes } : undefined
}

/** systemd-modules-load.service. It skips what it cannot load. */
const withConfiguredModules = (kernel: HostKernel, disk: Reader): HostKernel =>
  [...configFiles(disk, "modules-load.d"), ...fileAt(disk, "/etc/modules")]
    .flatMap(({ text }) => linesOf(text))
    .reduce((current, [name]) => withModule(current, moduleName(name)) ?? current, kernel)

/** systemd-sysctl.service. It skips what it cannot set. */
const withConfiguredParameters = (kernel: HostKernel, disk: Reader): HostKernel =>
  configFiles(disk, "sysctl.d")
    .flatMap(({ text }) => linesOf(text))
    .reduce((current, [line]) => {
      const assignment = assignmentIn(line)
      const next = assignment && withParameter(current, ...assignment)
      return typeof next === "object" ? next : current
    }, kernel)

/** In the order in which they run. */
export const bootServices = [
  { name: "systemd-modules-load.service", description: "Load Kernel Modules", apply: withConfiguredModules },
  { name: "systemd-sysctl.service", description: "Apply Kernel Variables", apply: withConfiguredParameters },
] as const

/** The unit that pulls in the swap entries of /etc/fstab. */
export const swapTarget = "swap.target"

/** "dev-vda2.swap" for /dev/vda2. */
export const swapUnitOf = (path: string): string =>
  `${path.slice(1).replaceAll("-", "\\x2d").replaceAll("/", "-")}.swap`

export function bootKernel(disk: Reader): HostKernel {
  const runs = (unit: string): boolean => !maskOf(disk, unit)
  const configured = bootServices
    .filter(({ name }) => runs(name))
    .reduce((kernel, { apply }) => apply(kernel, disk), newKernel)
  const paths = [...new Set(swapEntries(disk))].filter((path) => runs(swapTarget) && runs(swapUnitOf(path)))
  const inactiveUnits = [...bootServices.map(({ name }) => name), swapTarget].filter((name) => !runs(name))
  return { ...configured, swaps: paths.flatMap((path) => swapAreaAt(disk, path) ?? []), inactiveUnits }
}
