import { world } from "../../cluster/engine/world.ts"
import type { Draft } from "./draft.ts"
import { roleOf } from "./draft-kind.ts"
import { isUnaided } from "./validate-draft.ts"

export const isIndentedByEditor = (state: Draft): boolean =>
  ["manifest", "data"].includes(roleOf(state)) && !isUnaided(world.getState())

/** The indentation of a field on the line after this one. */
export const indentAfter = (line: string): string =>
  " ".repeat(line.search(/[^ -]|$/) + (line.trimEnd().endsWith(":") ? 2 : 0))

/** The indentation of a list item after this line. As in kubectl's output, a dash stands directly under its key. */
const itemIndentAfter = (line: string): string => indentAfter(line).slice(2)

/**
 * What to insert for unindented YAML fields that are pasted between the `preceding` text and the rest of the line. Undefined if the
 * text is to be pasted as it is.
 */
export function indentPaste(pasted: string, preceding: string, after: string): string | undefined {
  const [before = "", above = ""] = preceding.split(/\r?\n/).slice(-2).toReversed()
  const [first = "", ...rest] = pasted.trimEnd().split(/\r?\n/)
  if (!/^(- )?[\w./-]+:( |$)/.test(first) || before === "" || /^apiVersion:/m.test(pasted)) return undefined
  // Text that was copied from the middle of a line has its indentation on the other lines.
  const secondIndentMax = indentAfter(first.replace(/ [|>][-+]?$/, "")).length
  if ((rest[0]?.search(/\S/) ?? 0) > secondIndentMax) return undefined
  const startsLine = /^[ -]*$/.test(before)
  const endsLine = after.trim() === ""
  const isWithinLine = rest.length === 0 && (!endsLine || /[:,{] *$/.test(before))
  if (isWithinLine || !(startsLine || endsLine)) return undefined
  const isItem = first.startsWith("- ")
  // Enter keeps the indentation of an item's last field, which is too deep for the next item.
  const isTooDeep = isItem && before === indentAfter(above) && /: \S/.test(above)
  const staysOnLine = startsLine && !isTooDeep
  const lineBreak = `\n${isItem && !staysOnLine ? itemIndentAfter(before) : indentAfter(before)}`
  return (staysOnLine ? "" : lineBreak) + [first, ...rest].join(lineBreak) + (endsLine ? "" : lineBreak)
}
