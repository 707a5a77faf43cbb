import { sliceBytes } from "../../../core/base/binary-text.ts"
import { endlessDeviceOf } from "../devices.ts"
import { generatedBytesMax, hasLargeFile, largeFile, parseSize, sizeOfText, unknownContents } from "../large-files.ts"
import { statusOf, whyUnreadable } from "../permissions.ts"
import { done, failed, type Command, type CommandExit } from "./contract.ts"
import { errnoText, readOperand } from "./paths.ts"

/** More than any disk holds. */
export const endlessBytes = 1e15

export interface Copy {
  readonly input: string
  readonly output: string | undefined
  readonly blockBytes: number
  /** Infinity without `count=`. */
  readonly bytesMax: number
  /** The statistics for standard error. */
  readonly report: (bytes: number) => string
}

export function parseCopy(args: readonly string[]): Copy | CommandExit {
  const other = args.find((arg) => !/^((if|of|bs|count)=.|status=(none|progress)$|conv=f(data)?sync$)/.test(arg))
  if (other !== undefined) return failed("dd", `operand ${other} is not simulated`)
  const operands = new Map(args.map((arg) => [arg.slice(0, arg.indexOf("=")), arg.slice(arg.indexOf("=") + 1)]))
  const [input = "-", output, bs = "512", count] = ["if", "of", "bs", "count"].map((name) => operands.get(name))
  const blockBytes = parseSize(bs)
  const blocks = count === undefined ? Infinity : parseSize(count)
  if (!blockBytes || blocks === undefined) return failed("dd", `invalid number '${blockBytes ? count : bs}'`)
  const report = (bytes: number): string => {
    const records = `${Math.floor(bytes / blockBytes)}+${bytes % blockBytes === 0 ? 0 : 1} records`
    return operands.get("status") === "none" ? "" : `${records} in\n${records} out\n${bytes} bytes copied\n`
  }
  return { input, output, blockBytes, bytesMax: blocks * blockBytes, report }
}

/** `dd`. A large copy from an endless device gives a file that only has a size. */
export const dd: Command = (args, ctx) => {
  const copy = parseCopy(args)
  if ("type" in copy) return copy
  const { input, output, bytesMax, report } = copy
  const { files } = ctx
  const source = readOperand(input, ctx)
  if (source === undefined) return failed("dd", `can't open '${input}': ${whyUnreadable(files, input)}`)
  const device = endlessDeviceOf(source)
  const isPart = !device && bytesMax < sizeOfText(source)
  if (isPart && hasLargeFile(source)) return failed("dd", unknownContents)
  const generated =
    device &&
    (bytesMax > generatedBytesMax ? largeFile(Math.min(endlessBytes, bytesMax)) : ctx.readDevice(device, bytesMax))
  const text = generated ?? (isPart ? sliceBytes(source, 0, bytesMax) : source)
  if (output === undefined || output === "/dev/null")
    return done(0, output === undefined ? text : "", report(sizeOfText(text)))
  const refused = files.write(output, "")
  if (refused !== undefined) return failed("dd", `can't open '${output}': ${errnoText(refused)}`)
  const problem = files.write(output, text)
  const written = report(statusOf(files, output)?.sizeBytes ?? 0)
  return problem === undefined
    ? done(0, "", written)
    : done(1, "", `dd: error writing '${output}': ${problem}\n${written}`)
}
