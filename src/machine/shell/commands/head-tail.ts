import { byteLength, sliceBytes } from "../../../core/base/binary-text.ts"
import { generatedBytesMax, largeFile, parseSize } from "../large-files.ts"
import { never, seconds } from "../../../core/base/time.ts"
import { failed, type Command } from "./contract.ts"
import { allLines, commandOfFilter, filter, linesOf, type FilterCommand, type FilterSetup } from "./filter.ts"
import { parseOptions, type Options, type OptionSpec } from "./options.ts"

const headline = (output: string, file: string, index: number): string =>
  `${index > 0 ? "\n" : ""}==> ${file} <==\n${output}`

const titles = (has: Options["has"]): Pick<FilterSetup, "each"> => ({ each: has("q") ? (output) => output : headline })

const headSpec: OptionSpec = { flags: "q", valued: "nc", numeric: "n", long: { lines: "n", bytes: "c", quiet: "q" } }
const tailSpec: OptionSpec = { ...headSpec, flags: "qfF", long: { ...headSpec.long, follow: "f" } }

/** `head`: the first lines or bytes. `-n -2` prints all but the last two. */
export const head: FilterCommand = (args, { dialect }) => {
  const options = parseOptions("head", args, headSpec)
  if ("type" in options) return options
  const { has, value, rest } = options
  const countText = String(parseSize(value("c") ?? "") ?? value("c") ?? value("n") ?? "10")
  if (!/^-?\d+$/.test(countText))
    return failed(
      "head",
      dialect === "sh"
        ? `invalid number '${countText}'`
        : `invalid number of ${!has("c") ? "lines" : "bytes"}: ‘${countText}’`,
    )
  const count = Number(countText)
  if (count < 0)
    return {
      filter: allLines((lines) => (has("c") ? sliceBytes(lines.join(""), 0, count) : lines.slice(0, count).join(""))),
      files: rest,
      ...titles(has),
    }
  const unit = (line: string, left: number): string => (!has("c") ? line : sliceBytes(line, 0, left))
  const own = filter(count, (left, line) => {
    if (left <= 0) return { state: left, output: "", over: 0 }
    const output = unit(line, left)
    const next = left - (!has("c") ? 1 : byteLength(output))
    return next <= 0 ? { state: next, output, over: 0 } : { state: next, output }
  })
  const ofDevice = has("c") && count > generatedBytesMax ? { ofDevice: largeFile(count) } : {}
  return { filter: own, files: rest, bytewise: has("c"), ...ofDevice, ...titles(has) }
}

/** `tail`: the last lines or bytes. `-n +2` starts at the second. */
export const tail: FilterCommand = (args, { dialect }) => {
  const options = parseOptions("tail", args, tailSpec)
  if ("type" in options) return options
  const { has, value, rest } = options
  const countText = value("c") ?? value("n") ?? "10"
  if (!/^[-+]?\d+$/.test(countText))
    return failed(
      "tail",
      dialect === "sh"
        ? `invalid number '${countText}'`
        : `invalid number of ${!has("c") ? "lines" : "bytes"}: ‘${countText}’`,
    )
  const count = Math.abs(Number(countText))
  const fromStart = countText.startsWith("+")
  const skip = Math.max(0, count - 1)
  if (has("c"))
    return {
      filter: allLines((lines) =>
        fromStart ? sliceBytes(lines.join(""), skip) : count === 0 ? "" : sliceBytes(lines.join(""), -count),
      ),
      files: rest,
      ...titles(has),
    }
  if (fromStart)
    return {
      filter: filter(skip, (left, line) => ({ state: Math.max(0, left - 1), output: left > 0 ? "" : line })),
      files: rest,
      ...titles(has),
    }
  const lastLines = (text: string): string => (count === 0 ? "" : linesOf(text).slice(-count).join(""))
  // Dropping old lines only now and then keeps a large count from making this quadratic.
  const own = filter(
    { text: "", lines: 0 },
    ({ text, lines }, line) => ({
      state:
        lines < 2 * count ? { text: text + line, lines: lines + 1 } : { text: lastLines(text + line), lines: count },
      output: "",
    }),
    ({ text }) => ({ output: lastLines(text), code: 0 }),
  )
  return { filter: own, files: rest, ...titles(has) }
}

/** `tail` as a command on files. With -f or -F, it polls the file once a second and prints what was appended. */
export const tailCommand: Command = (args, ctx) => {
  const options = parseOptions("tail", args, tailSpec)
  const printed = commandOfFilter("tail", tail)(args, ctx)
  if ("type" in options || printed.type !== "done" || !(options.has("f") || options.has("F"))) return printed
  const [file, ...others] = options.rest
  if (file === undefined) return printed
  if (others.length > 0) return failed("tail", "following several files is not simulated")
  if (file === "/dev/null") return { type: "sleep", micros: never }
  const text = ctx.files.read(file)
  if (text === undefined && !options.has("F")) return printed
  const argv = ["tail", "-F", "-c", `+${byteLength(text ?? "") + 1}`, file]
  return { type: "later", micros: seconds(1), output: printed.output, argv }
}
