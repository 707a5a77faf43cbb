// Opens YAML at the lines of one field.
import { useEffect, useState, type RefObject } from "react"
import type { LineRange } from "./field-locator.ts"

/** The height of a text that is opened at a field: twelve lines and their padding. */
export const excerptPixels = 232

export const tintClass = "field-tint"
export const errorTintClass = "error-tint"

export const findLines = async (text: string, at: readonly string[] | undefined): Promise<LineRange | undefined> =>
  at?.length ? (await import("./field-locator.ts")).linesOfField(text, at) : undefined

/** Undefined while the parser loads, and if the text has no such field. */
export function useFieldLines(text: string, at: readonly string[] | undefined): LineRange | undefined {
  const [lines, setLines] = useState<LineRange>()
  useEffect(() => {
    let isCurrent = true
    void findLines(text, at).then((found) => isCurrent && setLines(found))
    return () => {
      isCurrent = false
    }
  }, [text, at])
  return at && lines
}

export const isAmong = (line: number, lines: LineRange | undefined): boolean =>
  lines !== undefined && line >= lines[0] && line <= lines[1]

/** Scrolls a pane, whose lines have `data-code-line`, so that the line before `first` is at its top. */
export function useScrollToLine(pane: RefObject<HTMLElement | null>, first: number | undefined): void {
  useEffect(() => {
    const element = pane.current
    // Nothing moves under someone who is typing here.
    if (!element || first === undefined || element.contains(document.activeElement)) return
    element.scrollTo({ top: element.querySelectorAll<HTMLElement>("[data-code-line]")[first - 2]?.offsetTop ?? 0 })
  }, [pane, first])
}
