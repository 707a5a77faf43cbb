import { expect, test } from "vitest"
import { syntaxMarks } from "./javascript-syntax.ts"

test.each(['#!/usr/bin/env node\nconst fs = require("fs")\nreturn', 'import fs from "fs"\nawait fs.promises.rm("a")'])(
  "accepts %j",
  (text) => expect(syntaxMarks(text)).toEqual([]),
)

test("marks the first error of a module, not its import", () => {
  expect(syntaxMarks('import fs from "fs"\nconst a = (1;')).toEqual([
    { line: 2, column: 13, endColumn: 14, severity: "error", message: "Unexpected token" },
  ])
})
