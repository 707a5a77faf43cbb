import { gzipSync } from "node:zlib"
import { expect, test } from "vitest"
import { embedScript } from "../tooling/site/scripts.ts"

test("the embed script is at most 5 kB gzipped, and pure ASCII so that the page's encoding does not matter @medium", async () => {
  const script = await embedScript()
  expect(gzipSync(script).length).toBeLessThanOrEqual(5_000)
  expect(script).toMatch(/^[\n\x20-\x7e]*$/)
})
