import { expect, test } from "vitest"
import { builtinLessons, filesIn } from "../../src/cli/lesson-folders.ts"

const causes = Object.entries(filesIn(`${builtinLessons}/practice/incidents/causes`))

test.each(causes.filter(([, text]) => text.includes("~/.bash_history")))("%s is not last in the history", (_, text) => {
  const [, later = ""] = /\.bash_history[^]*?\n {2}exit\n([^]*?) {2}END\n/.exec(text) ?? []
  expect(later.split("\n").length).toBeGreaterThan(6)
})
