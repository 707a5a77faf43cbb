import { gzipSync } from "node:zlib"
import { expect, onTestFinished, test, vi } from "vitest"
import { en } from "../../messages/en.ts"
import { experimentCatalogue } from "../../messages/experiment-catalogue.ts"
import { bundleFigure } from "./experiment.ts"

test("an experiment's frame is small, and has the messages that its code uses @slow", async () => {
  vi.stubEnv("NODE_ENV", "production")
  onTestFinished(() => void vi.unstubAllEnvs())
  const { script, style } = await bundleFigure("frame.ts", [])
  expect(gzipSync(script + style).length).toBeLessThan(220_000)
  const missing = Object.keys(en).filter((group) => script.includes(`\`${group}>`) && !(group in experimentCatalogue))
  // These two word what a user does in the page, which no run of an experiment has.
  expect(missing.toSorted()).toEqual(["line", "noticed"])
})
