import { expect, test } from "vitest"
import { keysOf } from "./keys.ts"
import {
  applyCompletions,
  foundText,
  lineMax,
  newLine,
  applyKey,
  type LineEffect,
  type LineState,
} from "./line-editor.ts"

/**
 * The special keys that a test's input string can name in `<>`, in addition to `<ctrl-a>` to `<ctrl-z>`. Text outside
 * `<>` is entered literally.
 */
const keys: Readonly<Record<string, string>> = {
  left: "\x1b[D",
  right: "\x1b[C",
  up: "\x1b[A",
  down: "\x1b[B",
  home: "\x1b[H",
  end: "\x1b[F",
  del: "\x1b[3~",
  bs: "\x7f",
  enter: "\r",
  tab: "\t",
  esc: "\x1b",
  "alt-b": "\x1bb",
  "alt-f": "\x1bf",
  "alt-d": "\x1bd",
  "alt-bs": "\x1b\x7f",
  "ctrl-left": "\x1b[1;5D",
  "ctrl-right": "\x1b[1;5C",
}
const dataOf = (name: string): string => keys[name] ?? String.fromCharCode((name.codePointAt(5) ?? 0) - 96)

function press(
  state: LineState,
  script: string,
): { readonly state: LineState; readonly effects: readonly LineEffect[] } {
  const effects: LineEffect[] = []
  let now = state
  for (const [piece, name] of script.matchAll(/<([a-z]+-?[a-z]*)>|\p{Cc}\[200~[^]*\[201~|[^]/gu)) {
    for (const key of keysOf(name === undefined ? piece : dataOf(name))) {
      const step = applyKey(now, key)
      now = step.state
      effects.push(...step.effects)
    }
  }
  return { state: now, effects }
}

const shown = ({ text, cursor }: LineState): string => `${text.slice(0, cursor)}|${text.slice(cursor)}`

test.each([
  ["get<left><left>X", "gX|et"],
  ["kubectl get pods<home>>", ">|kubectl get pods"],
  ["kubectl get pods<ctrl-a><end>!", "kubectl get pods!|"],
  ["kubectl get pods<alt-b><alt-b>X", "kubectl X|get pods"],
  ["get pods/web-1<ctrl-left><ctrl-left>X", "get pods/X|web-1"],
  ["get pods<home><alt-f>X", "getX| pods"],
  ["get pods -o wide<ctrl-left><ctrl-right>!", "get pods -o wide!|"],
  ["one two three<alt-bs>", "one two |"],
  ["one pod/two<ctrl-w>", "one |"],
  ["one two<home><alt-d>", "| two"],
  ["one two<home><alt-d><end> <ctrl-y>", " two one|"],
  ["one two<alt-b><ctrl-k>", "one |"],
  ["one two<alt-b><ctrl-u>", "|two"],
  ["one two<alt-b><ctrl-u><ctrl-y>", "one |two"],
  ["ab<left><bs>", "|b"],
  ["ab<home><del>", "|b"],
  ["ab<ctrl-t>", "ba|"],
  ["a👩‍👧b<left><left>", "a|👩‍👧b"],
  ["a👩‍👧<bs>", "a|"],
  ["né<bs>", "n|"],
  ["ab<home><ctrl-d>", "|b"],
] as const)("%s gives %s", (script, line) => expect(shown(press(newLine([]), script).state)).toBe(line))

test("Enter submits the line and starts a new one", () => {
  const { state, effects } = press(newLine([]), "kubectl get pods<enter>")
  expect(effects).toEqual([{ type: "enter", text: "kubectl get pods" }])
  expect(state.text).toBe("")
})

test("an open quote, loop or here-document continues on the next line, and arrows move between its lines", () => {
  const { state, effects } = press(newLine([]), "for i in 1 2; do<enter>echo $i<up><end><left><left> <down><down>")
  expect(effects).toEqual([{ type: "bell" }])
  expect(shown(state)).toBe("for i in 1 2;  do\necho $i|")
  expect(press(state, "<enter>done<enter>").effects).toEqual([
    { type: "enter", text: "for i in 1 2;  do\necho $i\ndone" },
  ])
})

test("input for a running command is submitted even with an open quote", () => {
  expect(
    applyKey({ ...newLine([]), text: "it's", cursor: 4 }, { type: "press", name: "enter" }, false).effects,
  ).toEqual([{ type: "enter", text: "it's" }])
})

test("arrows move through the history and return to the unfinished line", () => {
  const history = ["first", "second"]
  expect(shown(press(newLine(history), "mine<up>").state)).toBe("second|")
  expect(shown(press(newLine(history), "mine<up><up><up>").state)).toBe("first|")
  expect(shown(press(newLine(history), "mine<up><up><down><down>").state)).toBe("mine|")
  expect(press(newLine(history), "<down>").effects).toEqual([{ type: "bell" }])
})

const past = ["kubectl get pods", "echo a", "kubectl get nodes", "echo b"]
const searched = (script: string): string => {
  const { state } = press(newLine(past), script)
  return state.search ? `${state.search.failed ? "no " : ""}${foundText(state, state.search)}` : shown(state)
}

test.each([
  ["<ctrl-r>get", "kubectl get nodes"],
  ["<ctrl-r>get<ctrl-r>", "kubectl get pods"],
  ["<ctrl-r>get<ctrl-r><ctrl-r>", "no kubectl get pods"],
  ["<ctrl-r>get<ctrl-r><bs>", "kubectl get nodes"],
  ["<ctrl-r>getx", "no kubectl get nodes"],
  ["mine<ctrl-r>get<ctrl-g>", "mine|"],
  ["mine<ctrl-r>get<esc>!", "kubectl !|get nodes"],
  ["<ctrl-r>get<end>!", "kubectl get nodes!|"],
  ["<ctrl-r>get<esc><up>", "echo a|"],
  ["<ctrl-r>get<ctrl-c>", "|"],
  ["<ctrl-r><esc>", "|"],
] as const)("in a history search, %s shows %s", (script, line) => expect(searched(script)).toBe(line))

test("Enter runs what a search has found", () => {
  expect(press(newLine(past), "<ctrl-r>pods<enter>").effects).toEqual([{ type: "enter", text: "kubectl get pods" }])
})

test("Tab requests completions, inserts their common prefix, and lists them on the second press", () => {
  const line = press(newLine([]), "kubectl get p").state
  expect(press(line, "<tab>").effects).toEqual([{ type: "complete", list: false }])
  const several = applyCompletions(line, 12, ["persistentvolumes", "pods", "podtemplates"])
  expect(several.state.listing).toBe(true)
  expect(press(several.state, "<tab>").effects).toEqual([{ type: "complete", list: true }])
  expect(press(several.state, "x<tab>").effects).toEqual([{ type: "complete", list: false }])
  expect(shown(applyCompletions(press(newLine([]), "kubectl get po").state, 12, ["pods", "podtemplates"]).state)).toBe(
    "kubectl get pod|",
  )
  expect(shown(applyCompletions(press(newLine([]), "kubectl get pod").state, 12, ["pods"]).state)).toBe(
    "kubectl get pods |",
  )
  expect(shown(applyCompletions(press(newLine([]), "cat /et").state, 4, ["/etc/"]).state)).toBe("cat /etc/|")
  expect(
    shown(applyCompletions(press(newLine([]), "get po -n x<ctrl-a><alt-f><alt-f>").state, 4, ["pods"]).state),
  ).toBe("get pods| -n x")
  expect(applyCompletions(line, 12, []).effects).toEqual([{ type: "bell" }])
})

test("Ctrl-C, Ctrl-D and Ctrl-L are reported as effects", () => {
  expect(press(newLine([]), "half<ctrl-c>")).toMatchObject({ state: { text: "" }, effects: [{ type: "interrupt" }] })
  expect(press(newLine([]), "<ctrl-d>").effects).toEqual([{ type: "end" }])
  expect(press(newLine([]), "half<ctrl-d>").effects).toEqual([{ type: "bell" }])
  expect(press(newLine([]), "half<ctrl-l>")).toMatchObject({ state: { text: "half" }, effects: [{ type: "clear" }] })
})

test("a paste is plain text: tabs do not complete, control characters are removed, and oversized text is refused", () => {
  const { state, effects } = press(newLine([]), "\x1b[200~a\tb\x1b[Dc\x03\r\nd\x1b[201~!")
  expect([state.text, effects]).toEqual(["a b[Dc\nd!", []])
  expect(applyKey(newLine([]), { type: "text", text: "x".repeat(lineMax + 1) })).toMatchObject({
    state: { text: "" },
    effects: [{ type: "full" }],
  })
})

test("unknown key sequences insert no text", () => {
  expect(keysOf("a\x1b[15~\x1b[1;2Pb")).toEqual([
    { type: "text", text: "a" },
    { type: "text", text: "b" },
  ])
})
