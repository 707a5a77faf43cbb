import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { readPreview } from "../../../worker/protocol/experiment.ts"
import { runReadings } from "./readings.ts"

openCatalogue()

test.each([
  [0, /^\d+ failures in 3 bursts, each when an old Pod stops: (\d+ failures? [^,]+(, |$)){3}/],
  [5, /^no failures$/],
])("the requests of the essay's rollout with a sleep of %d s are read as %s", (sleep, pattern) => {
  const run = readPreview(readFileSync("public/rollout/shutdown.json", "utf8"))?.runs[sleep]
  expect(run && runReadings(run, { from: 0, until: 35 }).find(({ name }) => name === "Requests")?.summary).toMatch(
    pattern,
  )
})
