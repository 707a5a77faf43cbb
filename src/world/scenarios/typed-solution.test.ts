import { expect, test } from "vitest"
import { typedSolution } from "./typed-solution.ts"

test("a solution logs in where each command runs, and ends on the base machine", () => {
  const commands = [
    { line: "a\n" },
    { line: "b" },
    { line: "c", node: "main" },
    { line: "d", node: "node-1" },
    { line: "(scp x node-1:)" },
    { line: "myssh e" },
  ]
  expect(typedSolution(commands, "main").split("\n").join("; ")).toBe(
    "ssh main; a; b; sudo -i; c; exit; exit; ssh node-1; sudo -i; d; exit; exit; (scp x node-1:); ssh main; myssh e; exit",
  )
})
