/**
 * A key press or text, decoded from terminal input. Most key names follow readline. "kill-word-of-shell" is Ctrl-W,
 * "swap" is Ctrl-T (transpose characters), and "give-up" is Ctrl-G (abort a search).
 */
export type Key =
  | { readonly type: "text"; readonly text: string }
  /** Pasted text, which may contain anything. */
  | { readonly type: "paste"; readonly text: string }
  | { readonly type: "press"; readonly name: KeyName }

export type KeyName =
  | "enter"
  | "tab"
  | "escape"
  | "backspace"
  | "delete"
  | "left"
  | "right"
  | "up"
  | "down"
  | "home"
  | "end"
  | "word-left"
  | "word-right"
  | "kill-to-end"
  | "kill-to-start"
  | "kill-word-back"
  | "kill-word-forward"
  | "kill-word-of-shell"
  | "yank"
  | "swap"
  | "search"
  | "give-up"
  | "clear"
  | "interrupt"
  | "end-of-input"

const names: Readonly<Record<string, KeyName>> = {
  "\r": "enter",
  "\n": "enter",
  "\t": "tab",
  "\x1b": "escape",
  "\x7f": "backspace",
  "\b": "backspace",
  "\x1b[3~": "delete",
  "\x1b[D": "left",
  "\x1b[C": "right",
  "\x1b[A": "up",
  "\x1b[B": "down",
  "\x1bOD": "left",
  "\x1bOC": "right",
  "\x1bOA": "up",
  "\x1bOB": "down",
  "\x1b[H": "home",
  "\x1b[F": "end",
  "\x1bOH": "home",
  "\x1bOF": "end",
  "\x1b[1~": "home",
  "\x1b[4~": "end",
  "\x1b[1;5D": "word-left",
  "\x1b[1;5C": "word-right",
  "\x1b[1;3D": "word-left",
  "\x1b[1;3C": "word-right",
  "\x1bb": "word-left",
  "\x1bf": "word-right",
  "\x01": "home",
  "\x05": "end",
  "\x02": "left",
  "\x06": "right",
  "\x10": "up",
  "\x0e": "down",
  "\x0b": "kill-to-end",
  "\x15": "kill-to-start",
  "\x17": "kill-word-of-shell",
  "\x1b\x7f": "kill-word-back",
  "\x1b\b": "kill-word-back",
  "\x1bd": "kill-word-forward",
  "\x1b[3;5~": "kill-word-forward",
  "\x19": "yank",
  "\x14": "swap",
  "\x12": "search",
  "\x07": "give-up",
  "\x0c": "clear",
  "\x03": "interrupt",
  "\x04": "end-of-input",
}

const pasteBegins = "\x1b[200~"
const pasteEnds = "\x1b[201~"
const escape = "\x1b"
/** What may follow an escape character: a keyboard sequence, or a key pressed with Alt. */
const afterEscape = /^(?:\[[0-9;?]*[A-Za-z~]|O[A-Za-z]|[^[O])/u
const letters = /^\P{Cc}+/u

/** Splits terminal input into keys. Unknown sequences are dropped. */
export function keysOf(data: string): readonly Key[] {
  const begin = data.indexOf(pasteBegins)
  if (begin >= 0) {
    const end = data.indexOf(pasteEnds, begin)
    const text = data.slice(begin + pasteBegins.length, end < 0 ? undefined : end)
    return [
      ...keysOf(data.slice(0, begin)),
      { type: "paste", text },
      ...(end < 0 ? [] : keysOf(data.slice(end + pasteEnds.length))),
    ]
  }
  const keys: Key[] = []
  for (let at = 0; at < data.length;) {
    const piece = pieceAt(data, at)
    at += piece.length
    const name = Object.hasOwn(names, piece) ? names[piece] : undefined
    if (name) keys.push({ type: "press", name })
    else if (letters.test(piece)) keys.push({ type: "text", text: piece })
  }
  return keys
}

/** The next token: an escape sequence, a run of printable characters, or one control character. */
function pieceAt(data: string, at: number): string {
  const rest = data.slice(at)
  if (!rest.startsWith(escape)) return letters.exec(rest)?.[0] ?? rest.slice(0, 1)
  const after = rest[1] === escape ? "" : (afterEscape.exec(rest.slice(1))?.[0] ?? "")
  return escape + after
}
