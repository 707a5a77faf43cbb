// The name rules of the `rewrite` plugin.
import { compiled } from "../../../machine/shell/commands/patterns.ts"
import { argumentError, CorefileError, type Directive } from "./syntax.ts"
import { normalName } from "./zones.ts"

export interface Rewrite {
  readonly match: string
  readonly from: string
  readonly to: string
  /** Whether later rules apply to the result. */
  readonly continues: boolean
}

const matchTypes = ["exact", "prefix", "suffix", "substring", "regex"]
const otherRules = ["class", "type", "edns0", "ttl", "cname", "rcode"]

/** `note` is called for each setting that is not simulated. */
export function readRewrite(directive: Directive, note: (what: string) => void): readonly Rewrite[] {
  const words = [...directive.args, ...directive.options.flatMap(({ name, args }) => [name, ...args])]
  if (words.length === 0) throw argumentError(directive)
  const continues = words[0] === "continue"
  const [type = "", ...args] = words.slice(continues || words[0] === "stop" ? 1 : 0)
  if (otherRules.includes(type)) {
    note(`rewrite ${type}`)
    return []
  }
  if (type !== "name") throw new CorefileError(`invalid rule type "${type}"`)
  if (args.length < 2) throw new CorefileError("too few arguments for a name rule")
  const [match = "", from = "", to = "", ...answerRules] = args.length === 2 ? ["exact", ...args] : args
  if (!matchTypes.includes(match))
    throw new CorefileError(
      `name rule supports only exact, prefix, suffix, substring, and regex name matching, received: ${match}`,
    )
  if (match === "regex" && !compiled(from, 0)) throw new CorefileError(`invalid regex matching pattern: ${from}`)
  if (match !== "exact" && answerRules.join(" ") !== "answer auto") note('rewrite answers other than "answer auto"')
  return [{ match, from, to, continues }]
}

export function rewritten(name: string, rules: readonly Rewrite[]): string {
  let result = name
  for (const rule of rules) {
    const next = apply(`${result}.`, rule)
    if (next === undefined) continue
    result = normalName(next)
    if (!rule.continues) break
  }
  return result
}

/** `name` has its final dot, which patterns may rely on. */
function apply(name: string, { match, from, to }: Rewrite): string | undefined {
  const absolute = `${normalName(from)}.`
  if (match === "exact") return name === absolute ? to : undefined
  if (match === "prefix") return name.startsWith(from) ? to + name.slice(from.length) : undefined
  if (match === "suffix") return name.endsWith(absolute) ? name.slice(0, -absolute.length) + to : undefined
  if (match === "substring") return name.includes(from) ? name.split(from).join(to) : undefined
  const groups = compiled(from, 0)?.exec(name)
  return groups ? to.replace(/\{(\d)\}/g, (_, group: string) => groups[Number(group)] ?? "") : undefined
}
