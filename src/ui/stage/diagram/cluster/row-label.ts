import { phrase, row, text, type Card } from "../layout/content.ts"
import type { Sheet } from "../layout/sheet.ts"

/** A few muted words among the cards of a row. */
export const label = ({ density }: Sheet, id: string, words: string): Card => ({
  id,
  frame: "none",
  rows: [row(phrase(text(words, "muted", density.small)))],
})
