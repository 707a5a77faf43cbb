import { draft, type DraftStore } from "./draft.ts"
import { findLines } from "./field-lines.ts"

type Reveal = (line: number, column: number) => void

const listeners = new Map<Reveal, DraftStore>()

/** Subscribes the open editor to requests to show a position in the text. */
export function onReveal(listener: Reveal, store: DraftStore): () => void {
  listeners.set(listener, store)
  return () => listeners.delete(listener)
}

/** Moves the cursor to a position in the text and scrolls it into view. */
export function reveal(line: number, column: number, store = draft): void {
  for (const [listener, shown] of listeners) if (shown === store) listener(line, column)
}

/**
 * Focuses the editor once it has rendered, with the cursor at the start or at the draft's field. Does nothing on
 * touch screens, where a keyboard would cover the text.
 */
export function focusEditor(): void {
  if (!matchMedia("(pointer: fine)").matches) return
  const { text, at } = draft.getState()
  void findLines(text, at).then((lines) => requestAnimationFrame(() => reveal(lines?.[0] ?? 1, 1)))
}
