// @long
import { test } from "vitest"
import { answerCases } from "./check-answers.ts"

test.each(answerCases)("%s", (_, run) => run())
