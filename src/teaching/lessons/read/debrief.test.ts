import { expect, test } from "vitest"
import { readDebrief } from "./debrief.ts"

test("a debrief is Markdown, in which HTML and braces stay text", () => {
  expect(readDebrief("**Cause** {{ .name }}\n\nEndpoints: <none>")).toEqual([
    { type: "paragraph", words: [{ type: "strong", words: ["Cause"] }, " {{ .name }}"] },
    { type: "paragraph", words: ["Endpoints: <none>"] },
  ])
})
