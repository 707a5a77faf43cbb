import { expect, test } from "vitest"
import { parseInstant } from "../../core/base/instant.ts"
import type { Job } from "../../core/api/kinds/batch/job-types.ts"
import { casesOf, describeTable } from "../../dev/testing/tables.ts"
import { expiresAt } from "./ttl-after-finished.ts"

interface TimeLeft {
  readonly ttl?: number
  readonly completionTime?: string
  readonly failedTime?: string
  readonly expectedExpireAt?: string
}

/** Drops fractional seconds, which upstream's test table has only in its expected times. */
const wholeSecond = (time: string): string => time.replace(/\.\d+/, "")

describeTable("garbage-collection", (cases) => {
  test.each(casesOf(cases, "TestTimeLeft").map(({ id, value }) => [id, value as unknown as TimeLeft] as const))(
    "%s",
    (_id, { ttl, completionTime, failedTime, expectedExpireAt }) => {
      const lastTransitionTime = completionTime ?? failedTime
      const conditions =
        lastTransitionTime === undefined
          ? []
          : [{ type: completionTime ? "Complete" : "Failed", status: "True", lastTransitionTime }]
      const job = {
        metadata: { name: "done" },
        spec: ttl === undefined ? {} : { ttlSecondsAfterFinished: ttl },
        status: { conditions },
      } as unknown as Job
      expect(expiresAt(job)).toBe(expectedExpireAt && parseInstant(wholeSecond(expectedExpireAt)))
    },
  )
})
