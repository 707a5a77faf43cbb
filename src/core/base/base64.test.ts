import { expect, test } from "vitest"
import { base64, base64Url, fromBase64, fromBase64Url } from "./base64.ts"

test("encodes the RFC 4648 examples and uses the URL-safe alphabet", () => {
  expect(["", "f", "fo", "foo", "foob", "fooba", "foobar"].map(base64Url)).toEqual([
    "",
    "Zg",
    "Zm8",
    "Zm9v",
    "Zm9vYg",
    "Zm9vYmE",
    "Zm9vYmFy",
  ])
  expect(base64Url("~~~???")).toBe("fn5-Pz8_")
})

test("decodes its own output and rejects invalid input", () => {
  for (const text of ["", "f", "fo", "foo", "foob", "~~~???"]) expect(fromBase64Url(base64Url(text))).toBe(text)
  expect(["Zg==", "Z", "a+b/"].map(fromBase64Url)).toEqual([undefined, undefined, undefined])
})

test("encodes non-ASCII text as UTF-8, with padding", () => {
  expect(["f", "fo", "foo", "é€😀", "~~~???", "\ud800"].map(base64)).toEqual([
    "Zg==",
    "Zm8=",
    "Zm9v",
    "w6nigqzwn5iA",
    "fn5+Pz8/",
    "77+9",
  ])
  expect(["", "Zg==", "w6nigqzwn5iA", "fn5+Pz8/", "/w=="].map(fromBase64)).toEqual([
    "",
    "f",
    "é€😀",
    "~~~???",
    "\u00ff",
  ])
})
