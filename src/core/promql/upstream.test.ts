// Prometheus's own tests of PromQL. docs/tools/promql.md reports these counts.
import { readdirSync } from "node:fs"
import { expect, test } from "vitest"
import { runScript } from "../../dev/testing/promql-script.ts"
import { sharedFolder, sharedText } from "../../dev/testing/tables.ts"
import { groupBy } from "../base/group.ts"

const folder = sharedFolder("promql")

test.skipIf(!folder)("no case of promqltest gets a wrong result (needs promql/ in ORRERY_SHARED) @medium", () => {
  const files = readdirSync(folder ?? "").filter((file) => file.endsWith(".test"))
  const verdicts = files.flatMap((file) => runScript(sharedText(`promql/${file}`) ?? ""))
  const byOutcome = groupBy(verdicts, ({ outcome }) => outcome)
  expect(byOutcome.get("wrong")).toBeUndefined()
  expect(byOutcome.get("refused")?.map(({ detail }) => detail)).toEqual([expect.stringContaining("not valid UTF-8")])
  expect(Object.fromEntries(Array.from(byOutcome, ([outcome, { length }]) => [outcome, length])))
    .toMatchInlineSnapshot(`
    {
      "agrees": 763,
      "experimental": 103,
      "native histograms": 292,
      "refused": 1,
    }
  `)
})
