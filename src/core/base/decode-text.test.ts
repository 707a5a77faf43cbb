import { expect, test } from "vitest"
import { isDecodable } from "./decode-text.ts"

test.each([
  ["UTF-8", [0x67, 0xc3, 0xb6], true],
  ["UTF-16 with a byte order mark", [0xff, 0xfe, 0xf6, 0x00], true],
  ["a replacement character in UTF-8", [0xef, 0xbf, 0xbd], true],
  ["Latin-1", [0x67, 0xf6, 0xdf], false],
])("isDecodable of %s", (_, bytes, expected) => {
  expect(isDecodable(Uint8Array.from(bytes))).toBe(expected)
})
