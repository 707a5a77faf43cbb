import { createPublicKey, verify } from "node:crypto"
import { describe, expect, it } from "vitest"
import { decodeToken, encodeToken, isSignedWith } from "./service-account-token.ts"
import { webKeyOf } from "./token-signature.ts"

describe("a ServiceAccount token", () => {
  it.each(["a", "b", "c", "d"])("has an RS256 signature that OpenSSL verifies with the published key %s", (seed) => {
    const key = createPublicKey({ key: { ...webKeyOf(seed) }, format: "jwk" })
    expect(key.asymmetricKeyDetails?.modulusLength).toBe(2048)
    for (let i = 0; i < 25; i++) {
      const [header, payload, signature = ""] = encodeToken({ jti: i }, seed).split(".")
      expect(verify("sha256", Buffer.from(`${header}.${payload}`), key, Buffer.from(signature, "base64url"))).toBe(true)
    }
  })

  it("is not valid for another key, with other claims or without its signature", () => {
    const token = encodeToken({ sub: "a" }, "key")
    const [header, , signature] = token.split(".")
    const forged = `${header}.${encodeToken({ sub: "b" }, "key").split(".")[1]}.${signature}`
    expect(decodeToken(forged)).toEqual({ sub: "b" })
    expect(isSignedWith(token, webKeyOf("key"))).toBe(true)
    expect(isSignedWith(token, webKeyOf("other"))).toBe(false)
    expect(isSignedWith(forged, webKeyOf("key"))).toBe(false)
    expect(isSignedWith(token.replace(/[^.]+$/, ""), webKeyOf("key"))).toBe(false)
  })
})
