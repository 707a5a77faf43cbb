import { expect, test } from "@playwright/test"
import { sampleCases } from "../../src/dev/testing/sample-cases.ts"
import { timeout } from "../support/timeout.ts"
import { course } from "./lessons.ts"
import { sizes, tour } from "./tour.ts"

// The tour's own screenshots show more than a trace.
test.use({ trace: "off" })

// The third lesson is the first with both the terminal and a manifest.
const tours = sizes.flatMap((size) =>
  course.map((entry, index) => ({ size, entry, translated: size === "laptop" && index === 2 })),
)
const slowTours = tours.filter(({ translated }) => translated)
const longTours = tours.filter(({ translated }) => !translated)

for (const { size, entry, translated } of [...slowTours, ...sampleCases(longTours, 3)]) {
  const title = `the tour of ${entry.id} on a ${size}${translated ? ", translated" : " @long"}`
  test(`${title} @slow`, async ({ browser, baseURL }) => {
    test.setTimeout(timeout(900))
    const { folder, violations } = await tour(browser, entry, { baseURL: baseURL ?? "", size, translated })
    expect(violations, `see ${folder}/index.html`).toEqual([])
  })
}
