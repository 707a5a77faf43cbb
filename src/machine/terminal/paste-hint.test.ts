import { expect, it } from "vitest"
import { LaptopScript } from "../../dev/testing/laptop-script.ts"

const laptop = new LaptopScript()

it.each([
  ["$ kubectl get pods", 'the leading "$" is a shell prompt'],
  ["kubectl\u00a0get pods", "a no-break space (U+00A0) at column 8"],
  ["\ufeffkubectl get pods", "byte order mark (U+FEFF) at column 1"],
  ["kubectl get pods -l “app=web”", "a curly quote (U+201C) at column 21"],
  ["kubectl get pods \\\n  –n default", "an en dash (U+2013) at line 2, column 3"],
])("explains why %j fails", (line, hint) => {
  expect(laptop.exec(line)).toContain(hint)
})

it("gives no hint when the command succeeds or the character is quoted", () => {
  expect(laptop.exec("echo “a”")).toBe("“a”\nexit 0")
  expect(laptop.exec("echo 'a – b'; false")).toBe("a – b\nexit 1")
})
