import { globSync, readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { pathLines } from "./path.ts"

const source = globSync([
  "src/teaching/{diagnosis,path}/**/*.ts",
  "src/worker/paths/*.ts",
  "src/worker/session/start-test/*.ts",
])
  .filter((file) => !file.endsWith(".test.ts"))
  .map((file) => readFileSync(file, "utf8"))
  .join("")
const keys = new Set(Object.keys(pathLines).map((key) => key.replace(/^path\/|_.*/g, "")))

test("the catalogue has each line that a path uses, and no other", () => {
  const used = [...source.matchAll(/\b(?:words|on)\(\s*"([\w-]+)"/g)].map(([, key = ""]) => key)
  expect(used.filter((key) => !keys.has(key))).toEqual([])
  expect([...keys].filter((key) => !source.includes(`"${key}"`))).toEqual([])
})
