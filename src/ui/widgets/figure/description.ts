import type { FigureText } from "./text.ts"

/** What stands in for a drawing. It says nothing that the drawing does not show. */
export interface FigureDescription {
  readonly sentences: readonly string[]
  readonly columns: readonly string[]
  /** The first cell of each is its heading. */
  readonly rows: readonly (readonly string[])[]
}

/** The first few items, and the number of the others. */
export function shortList(t: FigureText, items: readonly string[], max: number, separator = ", "): string {
  const shown = items.length > max + 1 ? [...items.slice(0, max), t("more", { count: items.length - max })] : items
  return shown.join(separator)
}
