import { unreachable } from "../../../core/base/assert.ts"
import type { Key, KeyName } from "./keys.ts"
import { isOpen } from "./open-input.ts"
import { after, before } from "./width.ts"
import { endOfLine, lineAbove, lineBelow, startOfLine, startOfShellWord, wordLeft, wordRight } from "./line-moves.ts"
import { searchBack, type Search } from "./line-search.ts"

/** The line being edited. With an open quote or loop it has several lines, separated by "\n". */
export interface LineState {
  readonly text: string
  /** The insertion point, as an index into `text`. */
  readonly cursor: number
  /** Earlier lines, oldest first. */
  readonly history: readonly string[]
  /**
   * `historyIndex` is the index of the history entry shown, or `history.length` if none is. `unfinished` is the line
   * that the user was typing before moving into the history.
   */
  readonly historyIndex: number
  readonly unfinished: string
  /** The text that was last cut by a key such as Ctrl-K or Ctrl-W. Ctrl-Y inserts it. */
  readonly cut: string
  readonly search: Search | undefined
  /** Whether the last key was a Tab with several candidates, so that the next Tab lists them. */
  readonly listing: boolean
}

/** A key's effect outside the line. */
export type LineEffect =
  | { readonly type: "enter"; readonly text: string }
  | { readonly type: "complete"; readonly list: boolean }
  | { readonly type: "clear" }
  /** Ctrl-C: the text stays on the screen, and a new line starts. */
  | { readonly type: "interrupt" }
  /** Ctrl-D on an empty line. */
  | { readonly type: "end" }
  | { readonly type: "bell" }
  /** The input would exceed the line limit. */
  | { readonly type: "full" }

export interface KeyResult {
  readonly state: LineState
  readonly effects: readonly LineEffect[]
}

/**
 * The most characters that the engine accepts in a command. The limit is large because manifests are pasted as
 * here-documents.
 */
export const lineMax = 200_000

export const newLine = (history: readonly string[]): LineState => ({
  text: "",
  cursor: 0,
  history,
  historyIndex: history.length,
  unfinished: "",
  cut: "",
  search: undefined,
  listing: false,
})

/**
 * Applies a key to a line. `allowContinuation` lets an open quote or loop continue on the next line; input for a
 * running command never does.
 */
export function applyKey(state: LineState, key: Key, allowContinuation = true): KeyResult {
  if (state.search) return searched({ ...state, listing: false }, state.search, key, allowContinuation)
  const current = { ...state, listing: false }
  if (key.type !== "press") return inserted(current, clean(key.text))
  return pressed(current, key.name, state.listing, allowContinuation)
}

/** Applies completions: replaces the text between `from` and the cursor with the candidates' common prefix. */
export function applyCompletions(state: LineState, from: number, candidates: readonly string[]): KeyResult {
  const [first] = candidates
  const written = state.text.slice(from, state.cursor)
  const common = candidates.reduce(commonStart, first ?? "")
  if (first === undefined || from > state.cursor) return { state, effects: [{ type: "bell" }] }
  const whole = candidates.length === 1
  const text = whole && !/[/=,:]$/.test(first) && state.text[state.cursor] !== " " ? `${first} ` : common
  if (text.length <= written.length && !whole)
    return { state: { ...state, listing: true }, effects: [{ type: "bell" }] }
  const next = replaced(state, from, state.cursor, text)
  return { state: { ...next, listing: !whole }, effects: whole ? [] : [{ type: "bell" }] }
}

function commonStart(a: string, b: string): string {
  let i = 0
  while (i < a.length && a[i] === b[i]) i++
  return a.slice(0, i)
}

/**
 * Removes control characters other than line breaks, which become "\n". A pasted tab becomes a space, so that it does
 * not trigger completion.
 */
const clean = (text: string): string =>
  text
    .replaceAll("\r\n", "\n")
    .replaceAll("\r", "\n")
    .replaceAll("\t", " ")
    .replace(/[^\P{Cc}\n]/gu, "")

function inserted(state: LineState, text: string): KeyResult {
  if (state.text.length + text.length > lineMax) return { state, effects: [{ type: "full" }] }
  return { state: replaced(state, state.cursor, state.cursor, text), effects: [] }
}

const replaced = (state: LineState, from: number, to: number, text: string): LineState => ({
  ...state,
  text: state.text.slice(0, from) + text + state.text.slice(to),
  cursor: from + text.length,
})

/** Cuts a range of text, which Ctrl-Y can restore. */
function killed(state: LineState, from: number, to: number): KeyResult {
  if (from >= to) return { state, effects: [{ type: "bell" }] }
  return { state: { ...replaced(state, from, to, ""), cut: state.text.slice(from, to) }, effects: [] }
}

const moved = (state: LineState, cursor: number): KeyResult => ({
  state: { ...state, cursor },
  effects: cursor === state.cursor ? [{ type: "bell" }] : [],
})
const only = (state: LineState, ...effects: readonly LineEffect[]): KeyResult => ({ state, effects })

function pressed(state: LineState, name: KeyName, listing: boolean, allowContinuation: boolean): KeyResult {
  const { text, cursor } = state
  switch (name) {
    case "enter":
      return entered(state, allowContinuation)
    case "tab":
      return only({ ...state, listing }, { type: "complete", list: listing })
    case "backspace":
      return cursor > 0 ? only(replaced(state, before(text, cursor), cursor, "")) : only(state, { type: "bell" })
    case "delete":
      return cursor < text.length
        ? only(replaced(state, cursor, after(text, cursor), ""))
        : only(state, { type: "bell" })
    case "left":
      return moved(state, before(text, cursor))
    case "right":
      return moved(state, after(text, cursor))
    case "word-left":
      return moved(state, wordLeft(text, cursor))
    case "word-right":
      return moved(state, wordRight(text, cursor))
    case "home":
      return only({ ...state, cursor: startOfLine(text, cursor) })
    case "end":
      return only({ ...state, cursor: endOfLine(text, cursor) })
    case "up":
      return upwards(state)
    case "down":
      return downwards(state)
    case "kill-to-end":
      return killed(state, cursor, cursor === endOfLine(text, cursor) ? after(text, cursor) : endOfLine(text, cursor))
    case "kill-to-start":
      return killed(state, startOfLine(text, cursor), cursor)
    case "kill-word-back":
      return killed(state, wordLeft(text, cursor), cursor)
    case "kill-word-forward":
      return killed(state, cursor, wordRight(text, cursor))
    case "kill-word-of-shell":
      return killed(state, startOfShellWord(text, cursor), cursor)
    case "yank":
      return inserted(state, state.cut)
    case "swap":
      return swapped(state)
    case "search":
      return only({ ...state, search: { query: "", found: state.history.length, failed: false } })
    case "clear":
      return only(state, { type: "clear" })
    case "interrupt":
      return only(newLine(state.history), { type: "interrupt" })
    case "end-of-input":
      if (text === "") return only(state, { type: "end" })
      return cursor < text.length
        ? only(replaced(state, cursor, after(text, cursor), ""))
        : only(state, { type: "bell" })
    case "give-up":
    case "escape":
      return only(state)
    default:
      return unreachable(name)
  }
}

function entered(state: LineState, allowContinuation: boolean): KeyResult {
  if (!allowContinuation || !isOpen(state.text))
    return only(newLine(state.history), { type: "enter", text: state.text })
  return inserted({ ...state, cursor: state.text.length }, "\n")
}

function upwards(state: LineState): KeyResult {
  const above = lineAbove(state.text, state.cursor)
  return above === undefined ? shown(state, state.historyIndex - 1) : moved(state, above)
}

function downwards(state: LineState): KeyResult {
  const below = lineBelow(state.text, state.cursor)
  return below === undefined ? shown(state, state.historyIndex + 1) : moved(state, below)
}

/** Shows another history entry. After the newest comes the unfinished line. */
function shown(state: LineState, historyIndex: number): KeyResult {
  const { history, unfinished } = state
  if (historyIndex < 0 || historyIndex > history.length) return only(state, { type: "bell" })
  const text = history[historyIndex] ?? unfinished
  return only({
    ...state,
    historyIndex,
    text,
    cursor: text.length,
    unfinished: state.historyIndex === history.length ? state.text : unfinished,
  })
}

function swapped(state: LineState): KeyResult {
  const { text, cursor } = state
  const middle = cursor === text.length ? before(text, cursor) : cursor
  const from = before(text, middle)
  const to = after(text, middle)
  if (from === middle || to === middle) return only(state, { type: "bell" })
  return only(replaced(state, from, to, text.slice(middle, to) + text.slice(from, middle)))
}

/**
 * Handles a key during a history search. Text and Backspace edit the query, Ctrl-R finds an older match, and Ctrl-G and
 * Ctrl-C abandon the search. Any other key accepts the match and then has its usual effect.
 */
function searched(state: LineState, search: Search, key: Key, allowContinuation: boolean): KeyResult {
  const searchFor = (query: string, from: number): KeyResult => {
    const found = searchBack(state.history, query, from)
    return only(
      { ...state, search: { query, found: found ?? search.found, failed: found === undefined } },
      ...(found === undefined ? [{ type: "bell" } as const] : []),
    )
  }
  if (key.type !== "press") return searchFor(search.query + clean(key.text).replaceAll("\n", " "), search.found)
  switch (key.name) {
    case "search":
      return search.query === "" ? only(state) : searchFor(search.query, search.found - 1)
    case "backspace":
      return searchFor(search.query.slice(0, before(search.query, search.query.length)), state.history.length)
    case "give-up":
      return only({ ...state, search: undefined })
    case "interrupt":
      return only(newLine(state.history), { type: "interrupt" })
    default: {
      const taken = takeFound(state, search)
      return key.name === "escape" ? only(taken) : pressed(taken, key.name, false, allowContinuation)
    }
  }
}

/** The line that a search shows: its match, or the text from before the search. */
export const foundText = ({ text, history }: Pick<LineState, "text" | "history">, { query, found }: Search): string =>
  query === "" ? text : (history[found] ?? text)

function takeFound(state: LineState, search: Search): LineState {
  const text = foundText(state, search)
  const isNew = text !== state.text
  const historyIndex = isNew ? search.found : state.historyIndex
  const place = text.indexOf(search.query)
  return {
    ...state,
    search: undefined,
    text,
    historyIndex,
    unfinished: isNew && state.historyIndex === state.history.length ? state.text : state.unfinished,
    cursor: isNew ? Math.max(0, place) + (place < 0 ? text.length : 0) : state.cursor,
  }
}
