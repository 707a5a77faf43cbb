import { expect, test } from "vitest"
import { readLesson } from "./lesson.ts"

const read = (body: string): ReturnType<typeof readLesson> =>
  readLesson({
    "lesson.md": `---
id: page
title: Page
minutes: 5
goal: {id: done, expect: "true"}
---
${body}

:::predict{#guess answer="a"}
Which?
- a: This
- b: That
:::
::run{until="true"}
:::explain{for="guess"}
Because.
:::
::check{goal="done"}
:::debrief
Done.
:::
`,
  })

test("::browser belongs to the next step", () => {
  const result = read('::browser{url="node-1:30080" auto-refresh}\n\nSee [the cart](browser:http://node-1:30080/cart).')
  const [first] = "problems" in result ? result.problems : result.steps
  expect(first).toMatchObject({ type: "words", browser: { url: ["node-1:30080"], autoRefresh: true } })
})

test.each([
  ['::browser{url="two words"}', "must be an address"],
  ['::browser{url="node-1" refresh}', "browser takes url, auto-refresh, close"],
  ["[x](browser:javascript:x)", "invalid link"],
])("rejects %s", (body, message) => {
  expect(JSON.stringify(read(body))).toContain(message)
})

test("::browser{close} needs no address", () => {
  const result = read("::browser{close}\n\nBack to the cluster.")
  const [first] = "problems" in result ? result.problems : result.steps
  expect(first).toMatchObject({ type: "words", browser: { url: [], autoRefresh: false } })
})
