import { beforeEach, expect, test, vi } from "vitest"
import { FakeStorage } from "../../cluster/fixtures/fake-storage.ts"
import { StoredText, type EditorText } from "./stored-text.ts"

let local: FakeStorage

beforeEach(() => {
  local = new FakeStorage()
  vi.stubGlobal("localStorage", local)
  return () => vi.unstubAllGlobals()
})

/** A browser tab with its own sessionStorage. */
class BrowserTab {
  readonly #session = new FakeStorage()
  #stored = this.#load()

  get text(): EditorText {
    return this.#stored.initial
  }

  save(scratch: string, file?: string): boolean {
    vi.stubGlobal("sessionStorage", this.#session)
    return this.#stored.save({ scratch, tabs: file === undefined ? [] : [{ path: "/a.yaml", text: file, base: "" }] })
  }

  reload(): EditorText {
    this.#stored = this.#load()
    return this.text
  }

  #load(): StoredText {
    vi.stubGlobal("sessionStorage", this.#session)
    return new StoredText("sandbox", "sample")
  }
}

const texts = ({ scratch, tabs }: EditorText): readonly string[] => [scratch, ...tabs.map(({ text }) => text)]

test("two tabs keep their own scratch text, and a new tab gets the latest of both", () => {
  const [a, b] = [new BrowserTab(), new BrowserTab()]
  for (const turn of [1, 2, 3]) {
    a.save(`a${turn}`)
    b.save(`b${turn}`)
  }
  expect(new BrowserTab().text).toEqual({
    scratch: "b3",
    tabs: [{ path: "/home/learner/scratch-copy-1.yaml", text: "a3", base: "" }],
  })
  expect([a.reload().scratch, b.reload().scratch]).toEqual(["a3", "b3"])
  expect(a.text.tabs).toEqual([])
})

test("edits of one file in two tabs are both kept, and one tab alone makes no copies", () => {
  const [a, b] = [new BrowserTab(), new BrowserTab()]
  a.save("sample", "a1")
  a.save("mine", "a2")
  expect(texts(new BrowserTab().text)).toEqual(["mine", "a2"])
  b.save("sample", "b1")
  expect(new BrowserTab().text.tabs).toMatchObject([
    { path: "/a.yaml", text: "b1" },
    { path: "/a-copy-1.yaml", text: "a2" },
  ])
})

test("with full storage a save fails, the text survives a reload, and it is stored once there is room", () => {
  const tab = new BrowserTab()
  tab.save("old", "old file")
  local.isFull = true
  expect(tab.save("new", "new file")).toBe(false)
  expect(texts(tab.reload())).toEqual(["new", "new file"])
  expect(tab.save("new", "new file")).toBe(false)
  local.isFull = false
  expect(tab.save("new", "new file")).toBe(true)
  expect(texts(new BrowserTab().text)).toEqual(["new", "new file"])
})
