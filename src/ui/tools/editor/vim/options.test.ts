import { expect, it } from "vitest"
import { defaultOptions, readVimrc, setOptions } from "./options.ts"

const plain = defaultOptions("notes")

it("reads the usual settings of a vimrc, and lists what it ignores", () => {
  const vimrc =
    '" YAML | set paste\r\nset et ts=2 sw=2 " two\r\nsyntax on\n:set nu | set ai hlsearch\nif 0\nset paste\nendif\n'
  expect(readVimrc(plain, vimrc)).toEqual({
    options: { expandtab: true, tabstop: 2, shiftwidth: 2, number: true, autoindent: true, paste: false },
    ignored: ["hlsearch", "if 0", "set paste", "endif"],
    shown: [],
  })
})

it("negates, toggles and shows options, and ignores invalid values", () => {
  expect(setOptions(defaultOptions("a.yaml"), "noet nu! ts=0 sw=x ai=1 ts? paste?")).toMatchObject({
    options: { expandtab: false, number: true, tabstop: 8, shiftwidth: 2 },
    ignored: ["ts=0", "sw=x", "ai=1"],
    shown: ["tabstop=8", "nopaste"],
  })
})
