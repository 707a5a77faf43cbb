import { done, failed, optionsOf } from "../../../shell/commands/contract.ts"
import type { FileSystem, Usage } from "../../files/filesystem.ts"
import type { Command } from "./contract.ts"

const kibibyte = 1024
const units = ["", "K", "M", "G", "T"]

function humanSize(bytes: number): string {
  let [amount, unit] = [bytes, 0]
  for (; amount >= kibibyte && unit < units.length - 1; unit++) amount /= kibibyte
  return unit === 0 ? String(amount) : amount.toFixed(1) + units[unit]
}

const line = (device: string, size: string, used: string, free: string, percent: string, path: string): string =>
  `${device.padEnd(20)} ${size.padStart(9)} ${used.padStart(9)} ${free.padStart(9)} ${percent.padStart(4)} ${path}\n`

/** df in BusyBox's format. File systems here have no metadata or reserved blocks, so a real one shows a little less space. */
export const df: Command = (args, around) => {
  const files = around.files as FileSystem
  const { flags, rest } = optionsOf(args)
  const table = files.read("/proc/mounts")
  if (table === undefined || !files.usage) return failed("df", "not simulated here", 127)
  if (/[^hkP]/.test(flags)) return failed("df", "only -h, -k and -P are simulated")
  const mounts = table
    .trimEnd()
    .split("\n")
    .map((entry) => entry.split(" ").map((field) => field.replaceAll("\\040", " ")))
  const isHuman = flags.includes("h")
  const amount = (bytes: number): string => (isHuman ? humanSize(bytes) : String(Math.ceil(bytes / kibibyte)))
  const row = ({ path, sizeBytes, usedBytes }: Usage): string => {
    const [device = ""] = mounts.findLast(([, mountPoint]) => mountPoint === path) ?? []
    const percent = `${Math.round((100 * usedBytes) / sizeBytes)}%`
    return line(device, amount(sizeBytes), amount(usedBytes), amount(Math.max(0, sizeBytes - usedBytes)), percent, path)
  }
  let output = line("Filesystem", isHuman ? "Size" : "1K-blocks", "Used", "Available", "Use%", "Mounted on")
  let errors = ""
  for (const [, path = ""] of rest.length === 0 ? mounts : []) {
    const usage = files.usage(path)
    if (usage?.path === path) output += row(usage)
  }
  for (const path of rest) {
    const exists = files.isDirectory(path) || files.size(path) !== undefined
    const usage = exists ? files.usage(path) : undefined
    if (usage) output += row(usage)
    else
      errors += `df: ${path}: ${exists ? "the size of this file system is not simulated" : "can't find mount point"}\n`
  }
  return done(errors === "" ? 0 : 1, output, errors)
}
