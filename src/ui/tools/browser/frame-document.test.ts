import { createHash } from "node:crypto"
import { readFileSync } from "node:fs"
import { expect, it } from "vitest"
import { frameScript, frameScriptHash } from "./frame-document.ts"

it("states the hash of the frame's script", () => {
  expect(frameScriptHash).toBe(`sha256-${createHash("sha256").update(frameScript).digest("base64")}`)
})

it.each(["index.html", "frame.html"])("allows the frame's script in the policy of %s", (file) => {
  expect(readFileSync(new URL(`../../../../${file}`, import.meta.url), "utf8")).toContain(`'${frameScriptHash}'`)
})
