import { expect, test } from "vitest"
import { micros } from "../../../core/base/time.ts"
import type { TerminalRecord } from "../../../worker/protocol/lecture.ts"
import { scriptOf } from "./transcript.ts"

const records: readonly TerminalRecord[] = [
  { type: "line", at: micros(1), run: "1", shell: "a", line: "cd /tmp; printf x" },
  { type: "text", at: micros(2), run: "1", text: "x" },
  { type: "end", at: micros(2), run: "1", directory: "/tmp" },
  { type: "line", at: micros(3), run: "2", shell: "b", host: "node-1", line: "true" },
  { type: "end", at: micros(4), run: "2", directory: "/root" },
  { type: "line", at: micros(5), run: "3", shell: "a", line: "sleep 9" },
]

test("each command gets the prompt of its own shell, on a line of its own", () => {
  const text = scriptOf(records, 1, micros(9))
    .entries.map((entry) => entry.text)
    .join("")
  expect(text.replaceAll("\x1b[1m", "").replaceAll("\x1b[22m", "")).toBe(
    "learner@laptop:~$ cd /tmp; printf x\nx\nroot@node-1:~# true\nlearner@laptop:/tmp$ sleep 9\n",
  )
})

test("the lecturer continues in the laptop's last shell, or at home in a new one while that is busy", () => {
  const stateAt = (time: number) => {
    const { shell, entries } = scriptOf(records, 1, micros(time))
    return [shell, entries.findLast(({ directory }) => directory)?.directory]
  }
  expect(stateAt(4)).toEqual(["a", "/tmp"])
  expect(stateAt(5)).toEqual([undefined, "/home/learner"])
})
