import { expect, test } from "vitest"
import { commandsIn, isIncomplete } from "./lines.ts"

test.each([
  ["echo a |", true],
  ["cat <<EOF", true],
  ["echo a >", false],
  ["kubectl logs <pod>", false],
])("%j needs another line: %s", (line, expected) => expect(isIncomplete(line)).toBe(expected))

test("each line of a block is a command, unless it is continued", () => {
  expect(commandsIn("kubectl get pods \\\n  -o wide\n\necho what to do")).toEqual([
    "kubectl get pods \\\n  -o wide",
    "echo what to do",
  ])
})

test.each([
  "for n in 1 2; do\n  echo $n\ndone",
  "for n in 1 2;do echo $n # each\ndone",
  "if true\nthen\n  ls\nfi",
  "cat <<END\na\nEND",
  "kubectl patch pod web -p '\nspec: {}'",
  "ls |\n  wc",
])("%j is one command", (text) => {
  expect(commandsIn(text)).toEqual([text])
})
