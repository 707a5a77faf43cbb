import * as fc from "fast-check"
import headless from "@xterm/headless"
import { expect, test } from "vitest"
import { newLine, type LineState } from "./line-editor.ts"
import { drawLine, eraseLine, leaveLine, notDrawn, type Drawn } from "./line-view.ts"
import { before, graphemes } from "./width.ts"
import { widths } from "./width-of-screen.ts"

const { Terminal } = headless

class Screen {
  readonly terminal: InstanceType<typeof Terminal>
  constructor(columns: number, rows: number) {
    this.terminal = new Terminal({ cols: columns, rows, allowProposedApi: true, scrollback: 1_000 })
    this.terminal.unicode.register(widths)
    this.terminal.unicode.activeVersion = widths.version
  }

  write = (data: string): Promise<void> => new Promise((resolve) => this.terminal.write(data, resolve))

  /** The screen's text, with wrapped lines rejoined and "|" at the cursor. */
  text(): string {
    const { active } = this.terminal.buffer
    const lines: string[] = []
    for (let i = 0; i < active.length; i++) {
      const line = active.getLine(i)
      let text = line?.translateToString(true) ?? ""
      if (i === active.baseY + active.cursorY)
        text = `${line?.translateToString(false, 0, active.cursorX)}|${line?.translateToString(true, active.cursorX)}`
      if (line?.isWrapped) lines.push((lines.pop() ?? "") + text)
      else lines.push(text)
    }
    return lines.join("\n").trimEnd()
  }
}

const lineOf = (text: string, cursor: number): LineState => ({ ...newLine([]), text, cursor })

test("redraws a line in place, in one row or several", async () => {
  const screen = new Screen(20, 6)
  let drawn: Drawn = notDrawn
  const draw = async (text: string, cursor = text.length): Promise<string> => {
    const next = drawLine(drawn, "you:~$ ", lineOf(text, cursor), 20, 6)
    drawn = next.drawn
    await screen.write(next.data)
    return screen.text()
  }
  await screen.write("hello\r\n")
  expect(await draw("ab")).toBe("hello\nyou:~$ ab|")
  expect(await draw("0123456789012")).toBe("hello\nyou:~$ 0123456789012|")
  expect(await draw("0123456789012 345 789", 2)).toBe("hello\nyou:~$ 01|23456789012 345 789")
  expect(await draw("for\ndo", 3)).toBe("hello\nyou:~$ for|\n> do")
  expect(await draw("x")).toBe("hello\nyou:~$ x|")
  await screen.write(leaveLine(drawn))
  expect(screen.text()).toBe("hello\nyou:~$ x\n|")
})

test("draws any edited line correctly, including wide characters, and erases it completely @slow", async () => {
  const word = fc.array(fc.constantFrom("a", "bc", " ", "\n", "é", "漢", "👩‍👧", "🙂", "longer-word"), { maxLength: 30 })
  const edit = fc.record({ words: word, share: fc.double({ min: 0, max: 1, noNaN: true }) })
  await fc.assert(
    fc.asyncProperty(
      fc.integer({ min: 12, max: 40 }),
      fc.array(edit, { minLength: 1, maxLength: 5 }),
      async (columns, edits) => {
        const screen = new Screen(columns, 40)
        await screen.write("above\r\n")
        let drawn: Drawn = notDrawn
        for (const { words, share } of edits) {
          const text = words.join("")
          const cursor = before(text, Math.ceil(share * text.length))
          const next = drawLine(drawn, "$ ", lineOf(text, cursor), columns, 40)
          drawn = next.drawn
          await screen.write(next.data)
          const expected = `$ ${text.slice(0, cursor)}|${text.slice(cursor)}`
            .split("\n")
            .map((line, i) => (i === 0 ? line : `> ${line}`))
          const bare = (lines: string): string =>
            lines.replaceAll(/ +$/gm, "").replaceAll(" |", "|").replaceAll("| ", "|")
          // Compare without spaces, because a wide character that does not fit at the end of a row leaves a gap.
          expect(bare(screen.text()).replaceAll(" ", "")).toBe(
            bare(`above\n${expected.join("\n")}`).replaceAll(" ", ""),
          )
        }
        await screen.write(eraseLine(drawn))
        expect(screen.text()).toBe("above\n|")
      },
    ),
    { numRuns: 150 },
  )
})

test("shows the rows around the cursor if the text is taller than the screen", async () => {
  const screen = new Screen(20, 4)
  const text = Array.from({ length: 9 }, (_, i) => `line ${i}`).join("\n")
  const first = drawLine(notDrawn, "$ ", lineOf(text, text.length), 20, 4)
  await screen.write(first.data)
  expect(screen.text()).toBe("> line 5\n> line 6\n> line 7\n> line 8|")
  await screen.write(drawLine(first.drawn, "$ ", lineOf(text, 0), 20, 4).data)
  expect(screen.text()).toBe("$ |line 0\n> line 1\n> line 2\n> line 3")
})

test("shows the query of a search", () => {
  const state: LineState = { ...newLine(["kubectl get pods"]), search: { query: "get", found: 0, failed: false } }
  expect(drawLine(notDrawn, "$ ", state, 80, 10).data).toContain("(reverse-i-search)`get': kubectl get pods")
})

test("splits text into grapheme clusters", () => expect(graphemes("a👩‍👧é漢")).toEqual(["a", "👩‍👧", "é", "漢"]))
