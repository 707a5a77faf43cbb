import { globSync, readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { causeTexts } from "./cause-texts.ts"

test("every cause and every text for a card can be translated", () => {
  const sources = globSync("src/teaching/{diagnosis,why}/**/*.ts").filter((path) => !path.endsWith(".test.ts"))
  const definition = /\b(?:defineCause|defineError|cardText)(?:<\w+>)?\(\s*"([^"]+)"/g
  const defined = sources.flatMap((path) => [...readFileSync(path, "utf8").matchAll(definition)].map(([, key]) => key))
  const listed = new Set(
    causeTexts()
      .keys()
      .map((key) => key.replaceAll(/^.*>|_.*/g, "")),
  )
  expect(listed).toEqual(new Set(defined))
})
