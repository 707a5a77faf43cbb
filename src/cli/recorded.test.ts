import { expect, it } from "vitest"
import { readRecorded } from "./recorded.ts"

it("reads a link that was saved in a file @medium", async () => {
  expect(await readRecorded("e2e/compat/ab32519/link-delete-pod.txt")).toMatchObject({ ok: true })
})
