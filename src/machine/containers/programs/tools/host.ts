// `host`, for A records.
import { fail, lookUp, print, type Tool } from "./tool.ts"

const unreachable = ";; no servers could be reached"

export const host: Tool = function* ({ args }) {
  const [name, server] = args
  if (name === undefined || /^[\d.]+$/.test(name) || args.some((word) => word.startsWith("-")))
    return yield* fail("host: anything but `host NAME [SERVER]` is not simulated")
  const answer = (yield* lookUp(name, server, "A"))?.answer
  if (!answer) return yield* fail(unreachable)
  if (answer.code !== "NOERROR")
    return yield* fail(`Host ${name} not found: ${answer.code === "NXDOMAIN" ? 3 : 2}(${answer.code})`)
  const names = [answer.name, ...(answer.leads ?? [])]
  for (const [index, alias] of names.slice(1).entries()) yield* print(`${names[index]} is an alias for ${alias}.\n`)
  for (const address of answer.addresses) yield* print(`${names.at(-1)} has address ${address}\n`)
  return 0
}
