import { expect, test } from "vitest"
import { isDownloadFailure, isHarmless } from "./error-kinds.ts"

test.each([
  "Failed to fetch dynamically imported module: https://example.test/assets/help.js",
  "error loading dynamically imported module: https://example.test/assets/help.js",
  "Importing a module script failed.",
  "'text/html' is not a valid JavaScript MIME type.",
  "Unable to preload CSS for https://example.test/assets/chart.css",
  "Failed to fetch",
  "NetworkError when attempting to fetch resource.",
  "Load failed",
])("%s is a failed download, and is shown", (message) => {
  expect(isDownloadFailure(new TypeError(message))).toBe(true)
  expect(isHarmless(new TypeError(message))).toBe(false)
})

test.each([
  new RangeError("invalid language tag: C"),
  new TypeError("URL.parse is not a function"),
  new SyntaxError("Invalid regular expression: invalid group specifier name"),
  new Error("Failed to fetch the Pod's logs"),
  "a thrown string",
])("%s is shown, and is not blamed on the network", (error) => {
  expect(isDownloadFailure(error)).toBe(false)
  expect(isHarmless(error)).toBe(false)
})

test("cancelled requests, ResizeObserver loops and extensions' errors are harmless", () => {
  const thrownAt = (stack: string): Error => Object.assign(new Error("oops"), { stack })
  expect(isHarmless(AbortSignal.abort().reason)).toBe(true)
  expect(isHarmless(Object.assign(new Error("Canceled"), { name: "Canceled" }))).toBe(true)
  expect(isHarmless(null)).toBe(true)
  expect(isHarmless(new Error("ResizeObserver loop completed with undelivered notifications."))).toBe(true)
  expect(isHarmless(thrownAt("at run (chrome-extension://abc/content.js:1:1)"))).toBe(true)
  expect(isHarmless(thrownAt("run@webkit-masked-url://hidden/:1:1"))).toBe(true)
  expect(isHarmless("oops", "moz-extension://abc/content.js")).toBe(true)
})
