import { describe, expect, test } from "vitest"
import { openCatalogue } from "../../../../messages/catalogue.ts"
import { dialogueOf } from "./exchanges.ts"
import { blocksOf } from "./tables.ts"

openCatalogue()
const { newLines, spokenLinesOf, summaryOf } = await import("./output-speech.ts")

/** A text that starts with ">" is a line that the user entered. */
const entries = (...texts: string[]) =>
  texts.map((text, i) => ({
    id: i + 1,
    text: text.replace(/^>/, ""),
    branch: 1,
    at: undefined,
    after: text.startsWith(">") ? 0 : -1,
  })) as never

const pairs = (...texts: string[]) =>
  dialogueOf(entries(...texts), false).exchanges.map(({ command, output }) => [command, output])

describe("the transcript", () => {
  test("is divided at each command, without prompts and colours", () => {
    expect(pairs(">learner@laptop:~$ ls\n", "\x1b[34ma\x1b[0m", " b\n", ">learner@laptop:~/a$ echo '$ '\n")).toEqual([
      ["ls", "a b\n"],
      ["echo '$ '", ""],
    ])
  })

  test("has a command of its own for each line that is entered over ssh", () => {
    const session = [">learner@laptop:~$ ssh node-1\n", "root@node-1:~# ", ">cat f\n", "no newline", "root@node-1:~# "]
    const { exchanges, prompt } = dialogueOf(entries(...session), true)
    expect(exchanges.map(({ command, output }) => [command, output])).toEqual([
      ["ssh node-1", ""],
      ["cat f", "no newline"],
    ])
    expect(prompt).toBe("root@node-1:~#")
  })

  test("keeps output that only looks like a prompt", () => {
    expect(pairs(">learner@laptop:~$ printf 'a: '\n", "a: ", ">learner@laptop:~$ true\n")[0]?.[1]).toBe("a: ")
  })

  test("shows what is left after a redraw", () => {
    expect(pairs(">learner@laptop:~$ watch x\n", "old\n", "\x1b[H\x1b[J", "10%\r100%\n")).toEqual([
      ["watch x", "100%\n"],
    ])
  })
})

const pods = `NAME    READY   STATUS    RESTARTS      NOMINATED NODE
web-0   1/1     Running   2 (5s ago)    <none>
web-1   0/1     Pending                 node-1
`

describe("tables", () => {
  test("keep cells with spaces, and empty cells", () => {
    expect(blocksOf(`${pods}Done.\n`)).toEqual([
      {
        header: ["NAME", "READY", "STATUS", "RESTARTS", "NOMINATED NODE"],
        rows: [
          ["web-0", "1/1", "Running", "2 (5s ago)", "<none>"],
          ["web-1", "0/1", "Pending", "", "node-1"],
        ],
      },
      "Done.",
    ])
  })

  test("include the rows of a watch, which are not aligned", () => {
    expect(blocksOf("NAME   STATUS\nweb    Running\nweb-longer   Error\n")).toMatchObject([{ rows: { length: 2 } }])
  })

  test("include the Events of describe, and Helm's tables with tabs", () => {
    const events =
      "Name:  web\nEvents:\n  Type    Reason   Message\n  ----    ------   -------\n  Normal  Pulled   Got it\n"
    expect(blocksOf(events)).toEqual([
      "Name:  web\nEvents:",
      { header: ["Type", "Reason", "Message"], rows: [["Normal", "Pulled", "Got it"]] },
    ])
    expect(blocksOf("NAME\tAPP VERSION\nshop \t1.0\n")).toMatchObject([{ rows: [["shop", "1.0"]] }])
  })

  test("end where the next one starts, even with as many columns", () => {
    expect(blocksOf("NAME   READY\npod    1/1\nNAME   AGE\nweb    5m\n")).toMatchObject([
      { rows: [["pod", "1/1"]] },
      { header: ["NAME", "AGE"], rows: [["web", "5m"]] },
    ])
  })

  test("leave YAML and logs as text", () => {
    const text = "spec:\n  replicas:  3\nINFO  GET /\nWARN  slow query"
    expect(blocksOf(text)).toEqual([text])
  })
})

describe("speech", () => {
  test("names the columns of a row, and leaves out empty ones", () => {
    expect(spokenLinesOf(pods)[0]).toBe("web-0, ready 1/1, status Running, restarts 2 (5s ago).")
  })

  test("says that a Service has no endpoints", () => {
    expect(spokenLinesOf("NAME   ENDPOINTS\nweb    <none>\n")).toEqual(["web, endpoints none."])
  })

  test("says how much of a long output is left", () => {
    expect(summaryOf(Array.from({ length: 30 }, (_, i) => `line ${i}`))).toMatch(
      /line 7\. 21 more lines\. Press .* Last line: line 29\.$/,
    )
    expect(summaryOf(Array.from({ length: 11 }, (_, i) => `line ${i}`))).toMatch(/line 8\. line 9\. line 10\.$/)
  })

  test("repeats a line that is printed again, but not one in which only an age has changed", () => {
    expect(newLines(["ok", "web, age 5s"], ["ok", "web, age 1m7s", "ok"])).toEqual(["ok"])
    expect(newLines(["web, cpu 5m"], ["web, cpu 900m"])).toEqual(["web, cpu 900m"])
  })
})
