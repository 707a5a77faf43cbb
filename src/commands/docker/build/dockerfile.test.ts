import { describe, expect, it } from "vitest"
import { execFormOf, parseDockerfile } from "./dockerfile.ts"
import { withoutIgnored } from "./tree.ts"
import { expand, splitWords } from "./words.ts"

const instructionsOf = (text: string) => parseDockerfile(`FROM a\n${text}`).stages[0]?.instructions ?? []

describe("a Dockerfile", () => {
  it("joins continued lines across comments, with either line ending and a byte order mark", () => {
    const [run] = parseDockerfile("\uFEFFfrom a\r\nrun b \\ \r\n  # c\r\n\r\n  && d\r\n").stages[0]?.instructions ?? []
    expect(run).toMatchObject({ keyword: "RUN", args: "b   && d", lines: [2, 5] })
  })

  it("reads options and here-documents", () => {
    const [copy, user] = instructionsOf("COPY --chmod=755 <<-'END' /a\n\tFROM $x\n\tEND\nUSER 1")
    expect(copy).toMatchObject({ options: [["chmod", "755"]], heredocs: [{ text: "FROM $x\n", expands: false }] })
    expect(user?.keyword).toBe("USER")
  })

  it("takes an array with single quotes for the shell form", () => {
    expect(instructionsOf(`CMD ["a", "b"]\nCMD ['a', 'b']`).map(execFormOf)).toEqual([["a", "b"], undefined])
  })

  it.each([
    ["", "the Dockerfile cannot be empty"],
    ["RUN a", "no build stage in current context"],
    ["FROM a b", "line 1: FROM requires either one or three arguments"],
    ["FROM a\nCOPPY a b", "line 2: unknown instruction: COPPY"],
    ["FROM a\nCOPY --form=b a b", "unknown flag: --form"],
    ["FROM a\nRUN <<EOF\nb", "unterminated heredoc"],
    [`FROM a\n${"RUN b\n".repeat(200)}`, "more than 200 instructions"],
  ])("is refused with a reason (%#)", (text, message) => {
    expect(() => parseDockerfile(text)).toThrow(message)
  })
})

describe("an instruction's words", () => {
  it.each([
    ["$A/${A}x", "1/1x"],
    [`"$A b" '$A' \\$A`, "1 b $A $A"],
    ["${B:-${A}} ${EMPTY:-x} ${EMPTY-x} ${A:+y} ${B:+y}", "1 x  y "],
    ["$constructor", ""],
  ])("expands %s", (word, value) => {
    expect(expand(word, { A: "1", EMPTY: "" })).toBe(value)
  })

  it("keeps quoted spaces in one word", () => {
    expect(splitWords(`A="b c" D=e\\ f`)).toEqual([`A="b c"`, "D=e\\ f"])
  })

  it("refuses an open quote and a value that grows without bound", () => {
    expect(() => expand('"a', {})).toThrow("matching double-quote")
    expect(() => expand("$A$A", { A: "x".repeat(60_000) })).toThrow("more than 100000 characters")
  })
})

it.each([
  ["*.md", "/a /a/b.md /a/c /a/c/d.js"],
  ["**/*.md", "/a /a/c /a/c/d.js"],
  ["# comment\n./a/\n!a/c/d.js", "/a /a/c /a/c/d.js /e.md"],
  ["*\n!e.md", "/e.md"],
])("the .dockerignore rules %j keep %s", (rules, kept) => {
  const owner = { uid: 0, gid: 0, mode: 0o644 }
  const tree = Object.fromEntries(["/a", "/a/b.md", "/a/c", "/a/c/d.js", "/e.md"].map((path) => [path, { owner }]))
  expect(Object.keys(withoutIgnored(tree, rules)).join(" ")).toBe(kept)
})
