import { expect, test, vi } from "vitest"
import { deploy } from "./deploy.ts"
import { notRun } from "./report.ts"
import { testManifest } from "./test-manifest.ts"

vi.mock("./deploy.ts", async (original) => ({ ...(await original<object>()), deploy: vi.fn() }))

const secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: db, uid: a}\nstringData: {password: open-sesame}\n"

test("a refusal does not quote the value of a Secret", () => {
  vi.mocked(deploy).mockReturnValue(notRun("stopped", "cannot log in with open-sesame"))
  expect(testManifest(secret, { seeds: 2 })).toEqual(notRun("stopped", "cannot log in with [hidden]"))
})

test("objects are deployed without what their cluster has assigned, and with the reader's choices", () => {
  vi.mocked(deploy).mockReturnValue(notRun("stopped", ""))
  testManifest(secret, { seeds: 2, choices: { a: false } })
  expect(deploy).toHaveBeenLastCalledWith([expect.objectContaining({ metadata: { name: "db" } })], {
    seed: 1,
    choices: { a: false },
  })
})
