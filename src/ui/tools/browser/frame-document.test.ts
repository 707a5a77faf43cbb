import { createHash } from "node:crypto"
import { readFileSync } from "node:fs"
import { expect, it } from "vitest"
import { frameScript, frameScriptHash, keyScript, keyScriptHash } from "./frame-document.ts"

it("states the hashes of the frame's scripts", () => {
  expect(frameScriptHash).toBe(`sha256-${createHash("sha256").update(frameScript).digest("base64")}`)
  expect(keyScriptHash).toBe(`sha256-${createHash("sha256").update(keyScript).digest("base64")}`)
})

it.each(["index.html", "frame.html"])("allows the frame's scripts in the policy of %s", (file) => {
  expect(readFileSync(new URL(`../../../../${file}`, import.meta.url), "utf8")).toContain(
    `'${frameScriptHash}' '${keyScriptHash}'`,
  )
})
