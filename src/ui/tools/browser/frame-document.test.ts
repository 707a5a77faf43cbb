import { createHash } from "node:crypto"
import { expect, it } from "vitest"
import { browserPaneScripts } from "../../../worker/protocol/content-policy.ts"
import { frameScript, keyScript, refreshScript } from "./frame-document.ts"

it("has the scripts whose hashes the policies allow", () => {
  const hashes = [frameScript, keyScript, refreshScript].map((script) =>
    createHash("sha256").update(script).digest("base64"),
  )
  expect(browserPaneScripts).toEqual(hashes.map((hash) => `'sha256-${hash}'`))
})
