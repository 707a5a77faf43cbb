import { expect, test } from "vitest"
import { isIncomplete } from "./lines.ts"

test.each([
  ["echo a |", true],
  ["cat <<EOF", true],
  ["echo a >", false],
  ["kubectl logs <pod>", false],
])("%j needs another line: %s", (line, expected) => expect(isIncomplete(line)).toBe(expected))
