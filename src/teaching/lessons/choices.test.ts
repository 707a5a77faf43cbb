import { assert, expect, test } from "vitest"
import { choiceWarnings, shownChoices } from "./choices.ts"
import type { Lesson, Prediction } from "./contract.ts"
import { readLesson } from "./read/lesson.ts"

/** A lesson with one prediction, whose right choice is the last. */
function asking(
  choices: readonly string[],
  { id = "q", attributes = "", explanation = "Yes." } = {},
): [Lesson, Prediction] {
  const list = choices.map((words, i) => `- ${"abcd"[i]}: ${words}`).join("\n")
  const question = `:::predict{#${id} answer="${"abcd"[choices.length - 1]}" ${attributes}}\nWhich?\n${list}\n:::`
  const lesson = readLesson({
    "lesson.md": `---\nid: a\ntitle: A\nminutes: 1\n---\n${question}\n:::explain{for="${id}"}\n${explanation}\n:::\n`,
  })
  assert("steps" in lesson && lesson.steps[0]?.type === "predict", JSON.stringify(lesson))
  return [lesson, lesson.steps[0]]
}

const orderOf = (...args: Parameters<typeof asking>): string =>
  shownChoices(...asking(...args))
    .map(({ id }) => id)
    .join("")

const ids = Array.from({ length: 90 }, (_, i) => `q${i}`)

test("shows the right choice in every position, and in the same one whatever its words @medium", () => {
  const orders = ids.map((id) => orderOf(["One", "Two", "Three"], { id }))
  for (const position of [0, 1, 2]) expect(orders.filter((order) => order[position] === "c").length).toBeGreaterThan(18)
  expect(ids.slice(0, 9).map((id) => orderOf(["Eins", "Zwei", "Drei"], { id }))).toEqual(orders.slice(0, 9))
})

test.each([
  [["One", "Two", "Three"], { attributes: 'order="fixed"' }],
  [["One", "Two", "All of the above"], {}],
  [["One", "Two", "Both a and b"], {}],
  [["One", "Two", "Three"], { explanation: "The last answer is right." }],
  [["One", "Two", "Three"], { explanation: "Option B is tempting." }],
])("keeps the written order of %j with %j", (choices, options) => {
  expect(new Set(ids.slice(0, 5).map((id) => orderOf(choices, { ...options, id })))).toEqual(new Set(["abc"]))
})

test.each([
  [["It stops", "It restarts", "It keeps running"], []],
  [["It stops", "It restarts", "It keeps running until its grace period ends"], ["much longer"]],
  [["The kubelet stops it at once", "The kubelet restarts it later", "Nothing"], ["much shorter"]],
  [["Yes, because it is ready", "Yes, since it runs", "No, it does not"], ["lacks a reason"]],
  [["It waits", "It fails", "It is `Ready`"], ["has code"]],
  [["The first", "The second", "None of the above"], ["not shuffled"]],
])("the choices %j get the warnings %j", (choices, warnings) => {
  const [lesson, prediction] = asking(choices)
  expect(choiceWarnings(prediction, lesson.steps)).toEqual(warnings.map((words) => expect.stringContaining(words)))
})
