import { fileBytesOf } from "../../../core/base/binary-text.ts"
import { hasLargeFile, unknownContents } from "../large-files.ts"
import { done, failed, noFile, type Command, type CommandContext } from "./contract.ts"
import { withOptions, type OptionSpec } from "./options.ts"
import { readOperand } from "./paths.ts"

const spec: OptionSpec = { flags: "s", long: { silent: "s", quiet: "s" } }

/** `cmp`: finds the first byte at which two files differ. */
export const cmp: Command = withOptions("cmp", spec, ({ has, rest }, ctx: CommandContext) => {
  const [first, second = "-", offset] = rest
  if (first === undefined) return failed("cmp", "missing operand after 'cmp'", 2)
  if (offset !== undefined) return failed("cmp", "skipping bytes is not simulated", 2)
  const [one, other] = [readOperand(first, ctx), readOperand(second, ctx)]
  if (one === undefined || other === undefined)
    return done(2, "", has("s") ? "" : noFile("cmp", one === undefined ? first : second, ctx))
  if (hasLargeFile(one + other)) return failed("cmp", unknownContents, 2)
  if (one === other) return done(0)
  if (has("s")) return done(1)
  const [a, b] = [fileBytesOf(one), fileBytesOf(other)]
  let [at, line] = [0, 1]
  for (; at < a.length && a[at] === b[at]; at++) if (a[at] === "\n") line++
  if (at < a.length && at < b.length) return done(1, `${first} ${second} differ: byte ${at + 1}, line ${line}\n`)
  const where = `after byte ${at}, ${a[at - 1] === "\n" ? `line ${line - 1}` : `in line ${line}`}`
  return failed("cmp", `EOF on ${at === a.length ? first : second} ${at === 0 ? "which is empty" : where}`)
})
