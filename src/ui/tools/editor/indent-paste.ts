import { world } from "../../cluster/engine/world.ts"
import type { Draft } from "./draft.ts"
import { isManifest } from "./draft-kind.ts"
import { isUnaided } from "./validate-draft.ts"

export const indentsPastes = (state: Draft): boolean => isManifest(state) && !isUnaided(world.getState())

/** The indentation of a field on the line after this one. */
export const indentAfter = (line: string): string =>
  " ".repeat(line.search(/[^ -]|$/) + (line.trimEnd().endsWith(":") ? 2 : 0))

/** The indentation of a list item after this line. As in kubectl's output, a dash stands directly under its key. */
const itemIndentAfter = (line: string): string => indentAfter(line).slice(2)

/**
 * What to insert for unindented YAML fields that are pasted between `before` and `after` on a line. Undefined if the
 * text is to be pasted as it is.
 */
export function indentPaste(pasted: string, before: string, after: string): string | undefined {
  const [first = "", ...rest] = pasted.trimEnd().split(/\r?\n/)
  if (!/^(- )?[\w./-]+:( |$)/.test(first) || before === "" || /^apiVersion:/m.test(pasted)) return undefined
  // Text that was copied from the middle of a line has its indentation on the other lines.
  const secondIndentMax = indentAfter(first.replace(/ [|>][-+]?$/, "")).length
  if ((rest[0]?.search(/\S/) ?? 0) > secondIndentMax) return undefined
  const startsLine = /^[ -]*$/.test(before)
  const endsLine = after.trim() === ""
  const isWithinLine = rest.length === 0 && (!endsLine || /[:,{] *$/.test(before))
  if (isWithinLine || !(startsLine || endsLine)) return undefined
  const lineBreak = `\n${first.startsWith("- ") && !startsLine ? itemIndentAfter(before) : indentAfter(before)}`
  return (startsLine ? "" : lineBreak) + [first, ...rest].join(lineBreak) + (endsLine ? "" : lineBreak)
}
