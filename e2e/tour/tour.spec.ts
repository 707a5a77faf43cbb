// @slow
import { expect, test } from "@playwright/test"
import { timeout } from "../support/timeout.ts"
import { course } from "./lessons.ts"
import { sizes, tour } from "./tour.ts"

// The tour's own screenshots show more than a trace.
test.use({ trace: "off" })

for (const size of sizes)
  for (const [index, entry] of course.entries()) {
    const isLong = size !== "laptop" || index !== 2
    // The third lesson is the first with both the terminal and a manifest.
    const translated = size === "laptop" && index === 2
    const title = `the tour of ${entry.id} on a ${size}${translated ? ", translated" : ""}${isLong ? " @long" : ""}`
    test(title, async ({ browser, baseURL }) => {
      test.setTimeout(timeout(900))
      const { folder, violations } = await tour(browser, entry, { baseURL: baseURL ?? "", size, translated })
      expect(violations, `see ${folder}/index.html`).toEqual([])
    })
  }
