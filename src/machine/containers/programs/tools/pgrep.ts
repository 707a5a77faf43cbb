// `pgrep` and `pidof` in a container.
import { baseName } from "../../../../core/base/base-name.ts"
import { parseOptions } from "../../../shell/commands/options.ts"
import { compilePosixRegex } from "../../../shell/commands/patterns.ts"
import { fail, print, processes, type Invocation, type Process, type Running, type Tool } from "./tool.ts"

const nameOf = ({ argv }: Process): string => baseName(argv[0] ?? "")

function* otherProcesses({ file, args }: Invocation): Running<readonly Process[]> {
  const own = [file, ...args].join("\0")
  return (yield* processes()).filter(({ argv }) => argv.join("\0") !== own)
}

export const pgrep: Tool = function* (invocation) {
  const options = parseOptions("pgrep", invocation.args, { flags: "aflx" })
  if ("type" in options) return yield* fail(options.errors.trimEnd(), 2)
  const { has, rest } = options
  const expression = compilePosixRegex(rest[0] ?? "", true, false, (source) => (has("x") ? `^(?:${source})$` : source))
  if (rest.length !== 1 || typeof expression !== "object") return yield* fail("pgrep: one valid pattern is required", 2)
  const found = (yield* otherProcesses(invocation)).filter((each) =>
    expression.test(has("f") ? each.argv.join(" ") : nameOf(each)),
  )
  const detailsOf = (each: Process): readonly string[] => (has("a") ? each.argv : has("l") ? [nameOf(each)] : [])
  yield* print(found.map((each) => `${[each.pid, ...detailsOf(each)].join(" ")}\n`).join(""))
  return found.length > 0 ? 0 : 1
}

export const pidof: Tool = function* (invocation) {
  const options = parseOptions("pidof", invocation.args, { flags: "s" })
  if ("type" in options) return yield* fail(options.errors.trimEnd())
  const names = options.rest.map(baseName)
  const pids = (yield* otherProcesses(invocation)).flatMap((each) => (names.includes(nameOf(each)) ? each.pid : []))
  if (pids.length === 0) return 1
  const newestFirst = pids.toReversed()
  yield* print(`${options.has("s") ? newestFirst[0] : newestFirst.join(" ")}\n`)
  return 0
}
