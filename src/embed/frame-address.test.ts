import { expect, onTestFinished, test, vi } from "vitest"
import { authorText } from "../core/base/author-text.ts"
import { textOf } from "./frame-address.ts"

function read(bytes: Buffer<ArrayBuffer>, decode = authorText): Promise<string> {
  vi.stubGlobal("fetch", () => Promise.resolve(new Response(bytes)))
  onTestFinished(() => void vi.unstubAllGlobals())
  return textOf("web.yaml", decode)
}

test("a file in UTF-8 needs no further script", async () => {
  const decode = vi.fn<typeof authorText>()
  expect(await read(Buffer.from("\uFEFFa: é\n"), decode)).toBe("a: é\n")
  expect(decode).not.toHaveBeenCalled()
})

test("a file in UTF-16 is read, and one in Windows-1252 is refused by name", async () => {
  expect(await read(Buffer.from("\uFEFFa: é\r\n", "utf16le"))).toBe("a: é\n")
  await expect(read(Buffer.from("a: é\n", "latin1"))).rejects.toThrow("web.yaml is not UTF-8")
})

test("a cached file is revalidated, so that its author sees an edit", async () => {
  const fetch = vi.spyOn(globalThis, "fetch").mockResolvedValue(new Response("a: 1"))
  onTestFinished(() => fetch.mockRestore())
  await textOf("web.yaml", authorText)
  expect(fetch).toHaveBeenCalledWith("web.yaml", { cache: "no-cache" })
})
