import { parseDuration } from "../../../../core/base/duration.ts"
import { parseQuantity, wholeValue, type Quantity } from "../../../../core/base/quantity.ts"
import { seconds } from "../../../../core/base/time.ts"
import { done, failed } from "../../../shell/commands/contract.ts"
import type { Command, ContainerCommandResult } from "./contract.ts"

const usage = `\`stress' imposes certain types of compute stress on your system

Usage: stress [OPTION [ARG]] ...
 -q, --quiet        be quiet
 -t, --timeout N    timeout after N seconds
 -c, --cpu N        spawn N workers spinning on sqrt()
 -m, --vm N         spawn N workers spinning on malloc()/free()
     --vm-bytes B   malloc B bytes per vm worker (default is 256MB)
     --vm-hang N    sleep N secs before free (default none, 0 is inf)
     --vm-keep      redirty memory instead of freeing and reallocating
`

const longNames: Readonly<Record<string, string>> = { "-c": "--cpu", "-m": "--vm", "-t": "--timeout", "-q": "--quiet" }
const byteUnits = { b: 1, k: 1_024, m: 1_048_576, g: 1_073_741_824 }
/** The options that take a number, with the suffixes that it may have. */
const numberOptions: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  "--cpu": byteUnits,
  "--vm": byteUnits,
  "--vm-bytes": byteUnits,
  "--vm-stride": byteUnits,
  "--vm-hang": byteUnits,
  "--timeout": { s: 1, m: 60, h: 3_600, d: 86_400 },
}
const unsimulated = /^(-[idn]|--(io|hdd|hdd-bytes|backoff|dry-run|version))$/
const defaultVmBytes = 256 * byteUnits.m
/** How fast a memory worker dirties its pages. */
const touchedBytesPerSecond = 2 * byteUnits.g

const fail = (words: string): ContainerCommandResult => done(1, "", `stress: FAIL: [1] ${words}\n`)

/** The classic `stress`. Memory workers hold their memory throughout, instead of freeing and allocating it again. */
export const stress: Command = (args) => {
  const values = new Map<string, number>()
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? ""
    const option = Object.hasOwn(longNames, word) ? (longNames[word] ?? "") : word
    const units = option.startsWith("--") ? numberOptions[option] : undefined
    if (units) {
      const [, digits, unit = ""] = /^(\d{1,12})([a-z]?)[a-z]*$/.exec((args[++i] ?? "").toLowerCase()) ?? []
      if (digits === undefined) return fail(`missing or invalid argument to option '${word}'`)
      if (unit !== "" && units[unit] === undefined) return fail(`unrecognized suffix: ${unit}`)
      values.set(option, Number(digits) * (units[unit] ?? 1))
    } else if (/^(--quiet|--vm-keep|-v|--verbose)$/.test(option)) values.set(option, 1)
    else if (option === "--help" || option === "-?") return done(0, usage)
    else if (unsimulated.test(option)) return failed("stress", `option ${option} is not simulated`)
    else return fail(`unrecognized option: ${option}`)
  }
  const [cpu = 0, vm = 0, hang, timeout] = ["--cpu", "--vm", "--vm-hang", "--timeout"].map((name) => values.get(name))
  if (cpu + vm === 0) return done(0, usage)
  const vmBytes = values.get("--vm-bytes") ?? defaultVmBytes
  const touchSeconds = vmBytes / touchedBytesPerSecond
  const vmActivity = hang === undefined ? 1 : hang === 0 ? 0 : touchSeconds / (touchSeconds + hang)
  const info = (words: string): string => (values.has("--quiet") ? "" : `stress: info: [1] ${words}\n`)
  const finish = ["printf", "%s", info(`successful run completed in ${timeout}s`)]
  return {
    type: "load",
    load: { threads: cpu + vm * vmActivity, bytes: vm * vmBytes, processes: cpu + vm },
    output: info(`dispatching hogs: ${cpu} cpu, 0 io, ${vm} vm, 0 hdd`),
    forkError: "stress: FAIL: [1] fork failed: Resource temporarily unavailable\n",
    ...(timeout ? { until: { micros: seconds(timeout), argv: finish } } : {}),
  }
}

const goDefaults = { cpus: "0", "mem-total": "0", "mem-alloc-size": "4Ki", "mem-alloc-sleep": "1ms" }

/** The program of the image vish/stress, which has Go's flags and allocates step by step. */
export const goStress: Command = (args) => {
  const flags: Record<string, string> = { ...goDefaults }
  for (let i = 0; i < args.length; i++) {
    const [, name = "", value] = /^--?([^=]+)(?:=(.*))?$/.exec(args[i] ?? "") ?? []
    if (name === "logtostderr") continue
    if (!Object.hasOwn(goDefaults, name)) return done(2, "", `flag provided but not defined: ${args[i]}\n`)
    flags[name] = value ?? args[++i] ?? ""
  }
  const { cpus, "mem-total": total, "mem-alloc-size": step, "mem-alloc-sleep": sleep } = flags as typeof goDefaults
  const [totalSize, stepSize, sleepMicros] = [parseQuantity(total), parseQuantity(step), parseDuration(sleep)]
  if (!totalSize || !stepSize || sleepMicros === undefined || !/^\d{1,6}$/.test(cpus))
    return done(2, "", `invalid value in: ${args.join(" ")}\n`)
  const bytesOf = (size: Quantity): number => Math.min(Number.MAX_SAFE_INTEGER, Math.max(0, wholeValue(size)))
  const [maxBytes, stepBytes] = [bytesOf(totalSize), bytesOf(stepSize)]
  return {
    type: "load",
    load: {
      threads: Number(cpus),
      bytes: stepBytes,
      bytesPerSecond: (stepBytes * seconds(1)) / Math.max(1, sleepMicros),
      maxBytes,
    },
    output:
      `Allocating "${total}" memory, in "${step}" chunks, with a ${sleep} sleep between allocations\n` +
      (cpus === "0" ? "" : `Spawning ${cpus} threads to consume CPU\n`),
  }
}
